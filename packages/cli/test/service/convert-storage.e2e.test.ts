// The conversion of a data directory to another storage, also when it stops at any change of the
// directory.

import fs, { cpSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { filesOfStorage, type StorageType, storesIn } from "../../src/offline/storages.ts";
import { convertStorage } from "../../src/service/convert-storage.ts";

/**
 * The conversion flushes the directory after each change. It stops at the flush that finds
 * `remaining` at 0.
 */
const flushes = { remaining: Infinity };
const { fsyncSync } = fs;
vi.spyOn(fs, "fsyncSync").mockImplementation((file) => {
  fsyncSync(file);
  flushes.remaining -= 1;
  if (flushes.remaining < 0) throw new Error("stopped");
});
syncBuiltinESMExports();

function temporary(): string {
  const directory = mkdtempSync(join(tmpdir(), "quorate-convert-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

/** Returns a directory with a vote, metadata, a snapshot at index 3, and a log from 3 to 5. */
async function used(type: StorageType): Promise<string> {
  const data = temporary();
  await using stores = storesIn(type, data);
  const { storage, snapshots } = stores;
  const configuration = { voters: ["n1", "n2"], learners: [] };
  await Promise.all([storage.load(), snapshots.load()]);
  await storage.initialise({
    clusterName: "demo",
    nodeId: "n1",
    incarnation: "first",
  });
  const entries = [1, 2, 3, 4, 5].map(
    (index) => ({ index, term: 2, kind: "command", data: Uint8Array.of(index) }) as const,
  );
  await storage.write({ hardState: { term: 7, votedFor: "n2" }, entries });
  const writer = await snapshots.create({ clusterId: "c1", index: 3, term: 2, configuration });
  await writer.write(Uint8Array.of(1, 2, 3));
  await writer.commit();
  await storage.compact({ index: 2, term: 2 });
  await storage.writeMetadata(JSON.stringify({ clusterId: "c1", incarnation: "first" }));
  return data;
}

async function contentOf(type: StorageType, data: string): Promise<unknown> {
  await using stores = storesIn(type, data);
  const [stored, snapshot] = [await stores.storage.load(), await stores.snapshots.load()];
  const entries = await stores.storage.read({ firstIndex: 3, lastIndex: 5, maxBytes: 1000 });
  const reader = await stores.snapshots.openLatest();
  const bytes = [...((await reader?.read(0, 100)) ?? [])];
  return {
    stored,
    snapshot,
    entries: entries.map((entry) => ({ ...entry, data: [...entry.data] })),
    bytes,
  };
}

function convert(data: string, type: StorageType, isWanted = true): Promise<void> {
  return convertStorage(
    { data, storage: { type, convert: isWanted, onCorruption: "halt" } },
    () => {},
    { signal: AbortSignal.abort() },
  );
}

test.each([
  ["file", "sqlite"],
  ["sqlite", "file"],
] as const)(
  "wherever a conversion from %s to %s stops, nothing is lost and the next start ends it",
  async (from, to) => {
    const original = await used(from);
    const content = await contentOf(from, original);
    for (let [stopAt, isStopped] = [0, true]; isStopped; stopAt += 1) {
      const data = temporary();
      cpSync(original, data, { recursive: true });
      flushes.remaining = stopAt;
      isStopped = await convert(data, to).then(() => false, Boolean);
      flushes.remaining = Infinity;
      expect(isStopped || stopAt > 3, "each of the first flushes stops it").toBe(true);
      // A storage that opens the directory now must find everything.
      for (const type of [from, to]) {
        const found = await contentOf(type, data).catch((error: unknown) => error);
        expect([
          content,
          expect.objectContaining({ code: "QUORATE_STORAGE_MISMATCH" }),
        ]).toContainEqual(found);
      }
      await convert(data, to);
      expect(await contentOf(to, data)).toEqual(content);
      expect(readdirSync(data).filter((name) => filesOfStorage[from].names.test(name))).toEqual([]);
    }
  },
);

test("a directory stays as it is without storage.convert, and while a node uses it", async () => {
  const data = await used("file");
  await convert(data, "sqlite", false);
  await using stores = storesIn("file", data);
  await stores.storage.load();
  const names = readdirSync(data);
  await expect(convert(data, "sqlite")).rejects.toMatchObject({ code: "QUORATE_DATA_LOCKED" });
  expect(
    readdirSync(data).filter((name) => !names.includes(name) && !name.startsWith("segment")),
  ).toEqual([]);
});
