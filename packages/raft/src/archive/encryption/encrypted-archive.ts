// Encrypts segments and snapshots in the age format (https://age-encryption.org/v1) on their way to
// the archive, and decrypts them on the way back. Markers aren't encrypted, because only their
// names are ever used.
//
// age detects objects that have been modified or truncated. It doesn't know an object's name, but
// the header inside the encrypted payload does, so renamed objects are detected too (see
// format/object.ts).

import type { Archive, Clock } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import { isDataKey } from "../format/keys.ts";
import { corruptObject, looksLikeObject } from "../format/object.ts";
import { NO_KEY } from "../../start/archive-key-option.ts";
import { KEY_ID_STANZA, type Keyring } from "./keyring.ts";
import { wrongKey } from "./wrong-key.ts";

type Parts = { readonly archive: Archive; readonly keyring: Keyring; readonly clock: Clock };
type Chunks = AsyncIterable<Uint8Array>;

const AGE_START = "age-encryption.org/v1\n";
const KEY_ID = new RegExp(`^-> ${KEY_ID_STANZA} (\\w+)$`, "m");
const HEADER_END = /\n--- \S{43}\n/;
/** Enough for our largest age header, which takes less than 2 KiB with a post-quantum key. */
const START_BYTES = 4096;
/** How much to encrypt or decrypt in one turn of the event loop. It takes a few milliseconds. */
const SLICE_BYTES = 256 * 1024;

/**
 * Every archive is wrapped, even if there's no key, so that an encrypted object is reported as
 * needing a key rather than as being corrupted.
 */
export function encryptedArchive(parts: Parts): Archive {
  const { archive, keyring, clock } = parts;
  const { encrypt } = keyring;
  return {
    name: archive.name,
    async put(key, chunks, options) {
      if (encrypt === undefined || !isDataKey(key)) return archive.put(key, chunks, options);
      const encrypted = await encrypt(inSlices(chunks, clock));
      const sizeBytes = encrypted.size(options.sizeBytes);
      return archive.put(key, encrypted, { ...options, sizeBytes });
    },
    async *get(key, options) {
      const download = archive.get(key, options)[Symbol.asyncIterator]();
      try {
        yield* contentOf(parts, key, download);
      } finally {
        // Don't wait, because this is queued behind the library's read-ahead, which could hang.
        download.return?.().catch(() => {});
      }
    },
    list: (folder, options) => archive.list(folder, options),
    delete: (key, options) => archive.delete(key, options),
  };
}

async function* contentOf(parts: Parts, key: string, download: AsyncIterator<Uint8Array>): Chunks {
  const { archive, keyring } = parts;
  const { start, chunks } = await peek(download);
  const text = new TextDecoder().decode(start);
  // The library parses the header before authenticating it, and doesn't limit its size. A huge one
  // could block the event loop or use up all the memory.
  if (text.startsWith(AGE_START) && HEADER_END.test(text)) {
    yield* decrypt(parts, { key, keyId: KEY_ID.exec(text)?.[1] }, chunks);
  } else if (keyring.ids.includes(NO_KEY)) {
    yield* chunks;
  } else if (looksLikeObject(start)) {
    throw wrongKey({ archive: archive.name, key, neededId: NO_KEY, ownIds: keyring.ids });
  } else {
    throw corruptObject(archive, key, "it doesn't start with a valid age header");
  }
}

async function* decrypt(
  { archive, keyring, clock }: Parts,
  { key, keyId }: { readonly key: string; readonly keyId: string | undefined },
  chunks: Chunks,
): Chunks {
  // Download errors come out of the library too, and mustn't be mistaken for corruption.
  let downloadFailure: { readonly error: unknown } | undefined;
  async function* downloaded(): Chunks {
    try {
      yield* inSlices(chunks, clock);
    } catch (error) {
      downloadFailure = { error };
      throw error;
    }
  }
  const corrupted = () => corruptObject(archive, key, "it was modified or truncated");
  try {
    const decrypted = await keyring.decrypt(downloaded());
    if (decrypted !== undefined) return yield* decrypted;
  } catch {
    throw downloadFailure === undefined ? corrupted() : downloadFailure.error;
  }
  // If the object names one of our keys but that key doesn't fit, its header has been damaged.
  if (keyId === undefined || keyring.ids.includes(keyId)) throw corrupted();
  throw wrongKey({ archive: archive.name, key, neededId: keyId, ownIds: keyring.ids });
}

/** Reads the first bytes of a download. `chunks` then yields all of it, including those bytes. */
async function peek(download: AsyncIterator<Uint8Array>) {
  const first: Uint8Array[] = [];
  for (let bytes = 0; bytes < START_BYTES;) {
    const { done, value } = await download.next();
    if (done === true) break;
    first.push(value);
    bytes += value.length;
  }
  const start = concatBytes(first.map((chunk) => chunk.subarray(0, START_BYTES)));
  async function* chunks(): Chunks {
    yield* first.splice(0);
    yield* { [Symbol.asyncIterator]: () => download };
  }
  return { start, chunks: chunks() };
}

/**
 * Splits large chunks and regularly yields to the event loop. The cipher runs on this thread, so a
 * large object would otherwise delay heartbeats and cause an election.
 */
async function* inSlices(chunks: Chunks, clock: Clock): Chunks {
  let bytesInTurn = 0;
  for await (const chunk of chunks) {
    for (let offset = 0; offset < chunk.length; offset += SLICE_BYTES) {
      if (bytesInTurn >= SLICE_BYTES) {
        await new Promise<void>((resolve) => clock.defer(resolve));
        bytesInTurn = 0;
      }
      const slice = chunk.subarray(offset, offset + SLICE_BYTES);
      bytesInTurn += slice.length;
      yield slice;
    }
  }
}
