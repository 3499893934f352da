// Turns the `archiveKey` option into keys that can encrypt and decrypt. This is the only file that
// uses the `age-encryption` package, which isn't loaded unless there's a real key in the list.

import { codeOf, messageOf } from "@quorate/contracts";
import type * as Age from "age-encryption";
import { type ArchiveKey, invalidKey, NO_KEY, parseKeys } from "../../start/archive-key-option.ts";

/** The type of the age stanza (a header field) in which each object records its key's ID. */
export const KEY_ID_STANZA = "quorate-key";

type Chunks = AsyncIterable<Uint8Array>;

export type Keyring = {
  /** The ID of each key in the list, which is `none` for unencrypted objects. Safe to print. */
  readonly ids: readonly string[];
  /** The ID of the key that new objects are written with. */
  readonly writingId: string;
  /**
   * Undefined if new objects aren't encrypted. The result's `size` method converts the size of the
   * plain text to the size of the encrypted object.
   */
  readonly encrypt?: (chunks: Chunks) => Promise<Chunks & { size(plainBytes: number): number }>;
  /** Resolves with undefined if none of the keys fit. Damage causes an error without a code. */
  readonly decrypt: (chunks: Chunks) => Promise<Chunks | undefined>;
};

type Key = { readonly id: string; readonly identity: string; readonly recipient: string };

const ID_BYTES = 8;

export const noKeys: Keyring = { ids: [NO_KEY], writingId: NO_KEY, decrypt: async () => undefined };

/** Rejects with `QUORATE_OPTIONS_INVALID` if a key is invalid or the library can't be loaded. */
export async function loadKeyring(option: ArchiveKey = NO_KEY): Promise<Keyring> {
  const texts = parseKeys(option);
  if (texts.every((text) => text === NO_KEY)) return noKeys;
  const age = await importAge("age-encryption");
  const keys: (Key | undefined)[] = [];
  for (const [position, text] of texts.entries()) {
    keys.push(text === NO_KEY ? undefined : await keyOf(age, text, position));
  }
  const [writing] = keys;
  const realKeys = keys.filter((key) => key !== undefined);
  return {
    ids: keys.map((key) => key?.id ?? NO_KEY),
    writingId: writing?.id ?? NO_KEY,
    ...(writing && { encrypt: (chunks) => encrypt(age, writing, chunks) }),
    decrypt: (chunks) => decrypt(age, realKeys, chunks),
  };
}

async function keyOf(age: typeof Age, identity: string, position: number): Promise<Key> {
  const recipient = await age.identityToRecipient(identity).catch(() => {
    // Don't keep the library's error as the cause, because its message quotes the key.
    const message = `key ${position + 1} in \`archiveKey\` has an invalid checksum`;
    throw invalidKey("archiveKey", message, "check that you copied the whole key correctly");
  });
  return { id: await idOf(identity), identity, recipient };
}

/**
 * Identifies a key by a hash. The recipient (the public key) would be the obvious ID, but anyone
 * who knew it could forge objects.
 */
async function idOf(identity: string): Promise<string> {
  const input = new TextEncoder().encode(`quorate-key-id:${identity}`);
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", input), 0, ID_BYTES);
  return hash.toHex();
}

/**
 * Records the key's ID in the first stanza, so that a reader can tell a missing key from a damaged
 * header. Other age implementations skip stanzas that they don't recognize.
 */
function encrypt(age: typeof Age, { id, recipient }: Key, chunks: Chunks) {
  const label = new age.Stanza([KEY_ID_STANZA, id], new Uint8Array(0));
  const parsed = parseRecipient(age, recipient);
  const encrypter = new age.Encrypter();
  // Both stanzas have to come from one recipient. The library would assume that a label on its own
  // is post-quantum, and refuse to combine it with an X25519 key.
  encrypter.addRecipient({
    wrapFileKey: async (fileKey) => [label, ...(await parsed.wrapFileKey(fileKey))],
  });
  return encrypter.encrypt(ReadableStream.from(chunks));
}

/** The library doesn't export its recipient classes, so this reads one from a private field. */
function parseRecipient(age: typeof Age, recipient: string): Age.Recipient {
  const parser = new age.Encrypter();
  parser.addRecipient(recipient);
  return parser["recipients"][0];
}

async function decrypt(age: typeof Age, keys: readonly Key[], chunks: Chunks) {
  const decrypter = new age.Decrypter();
  for (const { identity } of keys) decrypter.addIdentity(identity);
  // The library's errors don't have codes. It tries identities in order, so it only gets to this
  // one if none of the real keys fit.
  let hasNoMatch = false;
  decrypter.addIdentity({
    unwrapFileKey() {
      hasNoMatch = true;
      return null;
    },
  });
  try {
    return await decrypter.decrypt(ReadableStream.from(chunks));
  } catch (error) {
    if (hasNoMatch) return undefined;
    throw error;
  }
}

/**
 * The name is passed as a parameter because bundlers fail on a literal import of a package that
 * isn't installed.
 */
async function importAge(name: string): Promise<typeof Age> {
  try {
    return await import(/* @vite-ignore */ /* webpackIgnore: true */ name);
  } catch (error) {
    const isAbsent = codeOf(error)?.endsWith("MODULE_NOT_FOUND") === true;
    const problem = isAbsent ? "isn't installed" : `couldn't be loaded: ${messageOf(error)}`;
    const message = `\`archiveKey\` requires the ${name} package, which ${problem}`;
    const hint =
      `run \`npm install ${name}\`. If your program is bundled, install the package next to the ` +
      "bundle, because it's loaded at run time and bundlers leave it out";
    throw invalidKey("archiveKey", message, hint);
  }
}
