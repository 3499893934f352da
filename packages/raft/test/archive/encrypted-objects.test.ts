// Tests how keys are parsed, and how individual archive objects are encrypted and rejected.

import { inspect } from "node:util";
import { type Archive, type Clock, fullCodeOf, systemClock } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { Decrypter, generateHybridIdentity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { encryptedArchive } from "../../src/archive/encryption/encrypted-archive.ts";
import { type ArchiveKey, parseKeys } from "../../src/start/archive-key-option.ts";
import { loadKeyring } from "../../src/archive/encryption/keyring.ts";
import { joinChunks, putObject, readBody } from "../../src/archive/format/object.ts";
import { listArchive } from "../../src/index.ts";
import { newKey, oldKey } from "../support/archive-keys.ts";

const KEY = "c1/log/first";
const CORRUPT = "QUORATE_ARCHIVE_FAILED/corrupt";
const DENIED = "QUORATE_ARCHIVE_FAILED/denied";
/** The size of a chunk in the age format. */
const CHUNK_BYTES = 65_536;
const secret = new TextEncoder().encode("the secret ingredient");
const recipient = await identityToRecipient(newKey);

async function open(archive: Archive, archiveKey: ArchiveKey, clock: Clock = systemClock) {
  return encryptedArchive({ archive, keyring: await loadKeyring(archiveKey), clock });
}

function put(archive: Archive, body: Uint8Array): Promise<void> {
  const configuration = { voters: ["n1"], learners: [] };
  const names = { key: KEY, cluster: "shop", node: "n1" };
  const header = { ...names, term: 1, configuration, times: [], bodyBytes: body.length };
  return putObject(archive, header, [body]);
}

async function stored(archiveKey: ArchiveKey, body: Uint8Array = secret): Promise<Uint8Array> {
  const objects = new Map<string, Uint8Array>();
  await put(await open(memoryArchive(objects), archiveKey), body);
  return objects.get(KEY) ?? new Uint8Array();
}

async function read(content: Uint8Array, archiveKey: ArchiveKey, key = KEY): Promise<Uint8Array> {
  const archive = await open(memoryArchive(new Map([[key, content]])), archiveKey);
  return joinChunks(readBody(archive, key));
}

async function failuresOf(contents: readonly Uint8Array[]): Promise<Set<string>> {
  const failures = new Set<string>();
  for (const content of contents) {
    failures.add(await read(content, newKey).then(() => "accepted", fullCodeOf));
  }
  return failures;
}

test("keys can be listed in a string, an array or a file from age-keygen", () => {
  const file = `# created: today, at noon\r\n# public key: ${recipient}\r\n${newKey}\r\n\r\n`;
  const lists = [`${newKey}, ${oldKey},none`, [file, oldKey, "none"], `${file + file}none\n`];
  expect(lists.map((list) => parseKeys(list))).toEqual([
    [newKey, oldKey, "none"],
    [newKey, oldKey, "none"],
    [newKey, newKey, "none"],
  ]);
});

test.each([
  { mistake: "an empty string", value: "", problem: "doesn't contain a key" },
  { mistake: "an empty array", value: [], problem: "doesn't contain a key" },
  { mistake: "an unset variable in a list", value: ",none", problem: "is empty" },
  { mistake: "a public key", value: recipient, problem: "is a public key" },
  { mistake: "a quoted key", value: `${oldKey},"${newKey}"`, problem: "key 2 in" },
  { mistake: "a truncated key", value: newKey.slice(0, -1), problem: "invalid checksum" },
  { mistake: "a buffer", value: Buffer.from(newKey), problem: "must be a string" },
])("$mistake is rejected without revealing the key", async ({ value, problem }) => {
  const options = { archiveKey: value as string };
  const error = await listArchive(memoryArchive(), options).catch((thrown: unknown) => thrown);

  const message = expect.stringContaining(problem);
  expect(error).toMatchObject({ code: "QUORATE_OPTIONS_INVALID", message });
  const printed = inspect(error, { depth: null, showHidden: true }).toUpperCase();
  expect(printed).not.toContain(newKey.slice(20, 40));
  expect(printed).not.toContain(recipient.slice(10, 30).toUpperCase());
});

test("an encrypted object is the plain object in the age format", async () => {
  const encrypted = await stored([newKey, oldKey]);

  const decrypter = new Decrypter();
  decrypter.addIdentity(newKey);
  expect(await decrypter.decrypt(encrypted)).toEqual(await stored("none"));
  expect(Buffer.from(encrypted).toString()).not.toMatch(new RegExp(`secret|shop|${recipient}`));
});

test("post-quantum keys work too", async () => {
  const key = await generateHybridIdentity();
  const encrypted = await stored(key);

  expect(await read(encrypted, [oldKey, key])).toEqual(secret);
  expect(await failuresOf([encrypted])).toEqual(new Set([DENIED]));
});

test("an adapter is told the exact size, and may return chunks of any size", async () => {
  const objects = new Map<string, Uint8Array>();
  const inner = memoryArchive(objects);
  const adapter: Archive = {
    ...inner,
    async put(key, chunks, options) {
      await inner.put(key, chunks, options);
      expect(options.sizeBytes).toBe(objects.get(key)?.length);
    },
    async *get(key) {
      const content = await joinChunks(inner.get(key));
      yield new Uint8Array();
      for (let offset = 0; offset < 100; offset += 1) yield content.subarray(offset, offset + 1);
      yield content.subarray(100);
    },
  };
  const archive = await open(adapter, newKey);
  const overheadBytes = (await stored("none", new Uint8Array(60_000))).length - 60_000;

  for (const extraBytes of [-1, 0, 1]) {
    const body = Buffer.alloc(CHUNK_BYTES - overheadBytes + extraBytes, 7);
    await put(archive, body);
    expect(body.equals(await joinChunks(readBody(archive, KEY)))).toBe(true);
  }
});

test("a missing key is reported by its ID, and never as corruption", async () => {
  const { writingId: keyId } = await loadKeyring(newKey);
  const encrypted = await stored(newKey);

  for (const archiveKey of ["none", oldKey, [oldKey, "none"]]) {
    const denied = { details: { reason: "denied" }, message: expect.stringContaining(keyId) };
    await expect(read(encrypted, archiveKey)).rejects.toMatchObject(denied);
  }
});

test("a plain object is only accepted if the key list includes none", async () => {
  const plain = await stored(["none", newKey]);

  expect(await read(plain, [newKey, "none"])).toEqual(secret);
  const denied = { details: { reason: "denied" }, hint: expect.stringContaining("KEY,none") };
  await expect(read(plain, newKey)).rejects.toMatchObject(denied);
});

test("modified, truncated, extended and renamed objects are reported as corrupted", async () => {
  const small = await stored(newKey);
  const large = await stored(newKey, new Uint8Array(CHUNK_BYTES + 100));
  const offsets = [0, 21, 26, 40, 53, 60, 80, 130, 170, 210, 260, small.length - 1];
  const lastChunkBytes =
    (await stored("none", new Uint8Array(CHUNK_BYTES + 100))).length % CHUNK_BYTES;

  const failures = await failuresOf([
    ...offsets.map((offset) => small.with(offset, (small[offset] ?? 0) ^ 1)),
    ...offsets.map((offset) => small.subarray(0, offset)),
    Buffer.concat([small, secret]),
    large.subarray(0, -(lastChunkBytes + 16)),
  ]);

  expect(failures).toEqual(new Set([CORRUPT]));
  await expect(read(small, newKey, "c1/log/second")).rejects.toThrow("originally uploaded as");
});

test.each([10, 300, 5000])("a download that fails after %i bytes isn't corruption", async (end) => {
  const encrypted = await stored(newKey, new Uint8Array(10_000));
  const reset = new Error("connection reset");
  async function* get() {
    yield encrypted.subarray(0, end);
    throw reset;
  }
  const archive = await open({ ...memoryArchive(), get }, newKey);

  await expect(joinChunks(archive.get(KEY))).rejects.toBe(reset);
});

test.each([
  { when: "the reader stops early", archiveKey: newKey },
  { when: "the key is wrong", archiveKey: oldKey },
  { when: "there's no key", archiveKey: "none" },
])("a download is closed if $when", async ({ archiveKey }) => {
  const encrypted = await stored(newKey, new Uint8Array(CHUNK_BYTES));
  const closed = Promise.withResolvers<string>();
  async function* get() {
    try {
      for (;;) yield encrypted;
    } finally {
      closed.resolve("closed");
    }
  }
  const archive = await open({ ...memoryArchive(), get }, archiveKey);
  const content = archive.get(KEY)[Symbol.asyncIterator]();

  await Promise.allSettled([content.next(), content.return?.()]);

  expect(await closed.promise).toBe("closed");
});

test("nothing is stored if the source of an upload fails", async () => {
  const objects = new Map<string, Uint8Array>();
  const archive = await open(memoryArchive(objects), newKey);
  const failure = new Error("the snapshot is corrupted");
  async function* chunks() {
    yield secret;
    throw failure;
  }

  await expect(archive.put(KEY, chunks(), { sizeBytes: 100 })).rejects.toBe(failure);
  expect(objects.size).toBe(0);
});

test("a large chunk is spread over several turns of the event loop", async () => {
  let turns = 0;
  const defer = (task: () => void) => {
    turns += 1;
    systemClock.defer(task);
  };
  const archive = await open(memoryArchive(), newKey, { ...systemClock, defer });

  await put(archive, new Uint8Array(2 ** 20));
  expect(turns).toBeGreaterThanOrEqual(3);
  turns = 0;
  await joinChunks(archive.get(KEY));
  expect(turns).toBeGreaterThanOrEqual(3);
});

test("an oversized age header is rejected without being downloaded", async () => {
  let stanzas = 0;
  async function* get() {
    yield Buffer.from("age-encryption.org/v1\n");
    for (; stanzas < 5000; stanzas += 1) yield Buffer.from("-> a\n\n");
  }
  const archive = await open({ ...memoryArchive(), get }, newKey);

  expect(await joinChunks(archive.get(KEY)).catch(fullCodeOf)).toBe(CORRUPT);
  expect(stanzas).toBeLessThan(1000);
});
