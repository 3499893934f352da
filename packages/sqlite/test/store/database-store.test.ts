// Generations, readers, the cost in file operations, and the lifecycle of the store.

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { fileSnapshotStore } from "@quorate/storage-file";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { HEADER_BYTES, RECORD_BYTES } from "../../src/pages/page-stream.ts";
import { databaseStore } from "../../src/store/database-store.ts";
import {
  checkpoint,
  commit,
  digest,
  digestLatest,
  digestOf,
  digestRead,
  filesOf,
  filled,
  Machine,
  NEW,
  numbersUpTo,
  positionAt,
  received,
  written,
} from "./databases.ts";

const stale = { code: "QUORATE_SNAPSHOT_STALE" };
const closed = { code: "QUORATE_CLOSED" };
const receivedAt = (index: number) => received({ index, pageCount: 2 });

function onRealDisk(root: string) {
  const store = fileSnapshotStore({ directory: root });
  return databaseStore({ directory: join(root, "database"), store });
}

/** Holds the next read of a file whose path includes `part`. */
function holdRead(machine: Machine, part: string) {
  const reached = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  machine.beforeRead = async (path) => {
    if (!path.includes(part)) return;
    machine.beforeRead = () => {};
    reached.resolve();
    await released.promise;
  };
  return { reached: reached.promise, release: released.resolve };
}

describe("on a real disk", () => {
  test("a new store has a private directory with a database that SQLite opens", async () => {
    const root = temporaryDirectory();
    const store = onRealDisk(root);
    expect(await store.load()).toBeUndefined();
    await store.close();
    expect(statSync(join(root, "database")).mode & 0o777).toBe(0o700);
    const database = new DatabaseSync(join(root, "database", "database-0.sqlite"));
    expect(database.prepare("PRAGMA integrity_check").get()).toEqual({ integrity_check: "ok" });
    database.close();
  });

  test("streams of several batches are received, changed in place and read", async () => {
    const root = temporaryDirectory();
    const path = join(root, "database", "database-3.sqlite");
    const store = onRealDisk(root);
    await store.load();
    const before = await commit(store, received({ index: 3, pageCount: 600 }));
    const { ino } = statSync(path);
    const reader = await store.openLatest();
    const changed = numbersUpTo(800).filter((page) => page % 290 !== 0);
    const grown = await commit(store, checkpoint(before, { pageCount: 801, changed }));
    expect(await digestLatest(store)).toEqual(digestOf(grown));
    const shrunk = await commit(store, checkpoint(grown, { pageCount: 2, changed: [1] }));
    expect(await digestRead(reader)).toEqual(digestOf(before));
    await store.close();
    expect(readdirSync(join(root, "database")).toSorted()).toEqual(filesOf(3));
    expect(statSync(path).ino).toBe(ino);
    const again = onRealDisk(root);
    expect(await again.load()).toEqual({
      ...positionAt(5),
      sizeBytes: digestOf(shrunk)?.sizeBytes,
    });
    await again.close();
  });

  test("a rejected start releases the lock of the wrapped store", async () => {
    const root = temporaryDirectory();
    const plain = fileSnapshotStore({ directory: root });
    await plain.load();
    await commit(plain, { ...receivedAt(3), stream: Buffer.from("QSQLMAN2".padEnd(40)) });
    await expect(onRealDisk(root).load()).rejects.toMatchObject({ code: "QUORATE_DATA_LOCKED" });
    await plain.close();
    const rejection = { code: "QUORATE_VERSION_MISMATCH", details: { reason: "files" } };
    await expect(onRealDisk(root).load()).rejects.toMatchObject(rejection);
    await expect(onRealDisk(root).load()).rejects.toMatchObject(rejection);
  });
});

describe("generations", () => {
  test("that were never installed do not pile up, and the engine's generation stays", async () => {
    const { machine, store } = await filled(2);
    for (const index of [2, 3, 4, 5]) await commit(store, receivedAt(index));
    expect(machine.fileNames).toEqual(filesOf(0, 4, 5));
    machine.removeGeneration(0);
    machine.removeGeneration(4);
    for (const index of [6, 7, 8]) await commit(store, receivedAt(index));
    expect(machine.fileNames).toEqual(filesOf(5, 7, 8));
  });

  test("that the engine has removed make a checkpoint stale", async () => {
    const { machine, store, state } = await filled(2);
    const step = checkpoint(state, { index: 9, pageCount: 3, changed: [1, 3] });
    const writer = await written(store, step);
    const latest = await commit(store, receivedAt(5));
    machine.removeGeneration(0);
    await expect(writer.commit()).rejects.toMatchObject(stale);
    await expect(commit(store, step)).rejects.toMatchObject(stale);
    expect(machine.fileNames).toEqual(filesOf(5));
    expect(await digestLatest(store)).toEqual(digestOf(latest));
  });

  test("are not replaced by a second writer with the same index", async () => {
    const { machine, store } = await filled(2);
    const winner = await written(store, receivedAt(5));
    const loser = await written(store, received({ index: 5, pageCount: 3 }));
    const results = await Promise.allSettled([winner.commit(), loser.commit()]);
    expect(results).toMatchObject([{ status: "fulfilled" }, { reason: stale }]);
    expect(machine.fileNames).toEqual(filesOf(0, 5));
    expect(machine.hasPagesOf(receivedAt(5).state)).toBe(true);
  });

  test("do not get the journal of an interrupted checkpoint with the same index", async () => {
    const { machine, store, state } = await filled(2);
    await written(store, checkpoint(state, { index: 5, changed: [2] }));
    const latest = await commit(store, receivedAt(5));
    expect(await digestLatest(await machine.start())).toEqual(digestOf(latest));
    expect(machine.fileNames).toEqual(filesOf(5));
  });

  test("take one checkpoint at a time", async () => {
    const { store, state } = await filled(2);
    const step = checkpoint(state, { pageCount: 3, changed: [1, 3] });
    const writer = await written(store, step);
    await expect(written(store, step)).rejects.toMatchObject({
      code: "QUORATE_STORAGE_REJECTED",
      details: { reason: "invalidWrite" },
    });
    await writer.commit();
    expect(await digestLatest(store)).toEqual(digestOf(step.state));
  });
});

describe("a snapshot without a database", () => {
  test.each([0, 5, HEADER_BYTES, 6000])(
    "of %i bytes is stored and returned unchanged",
    async (size) => {
      const machine = new Machine();
      const stream = Buffer.alloc(size, "tables");
      await commit(await machine.start(), { stream, state: { ...NEW, index: 4 } });
      const plain = machine.plainStore();
      await plain.load();
      expect(await digestLatest(plain)).toEqual(digest(stream));
      expect(await digestLatest(await machine.start())).toEqual(digest(stream));
    },
  );

  test("from a cluster that used only tables is followed by checkpoints", async () => {
    const machine = new Machine();
    const plain = machine.plainStore();
    const state = { ...NEW, index: 4 };
    await plain.load();
    await commit(plain, { stream: Buffer.from("tables"), state });
    const store = await machine.start();
    const next = await commit(store, checkpoint(state, { pageCount: 2, changed: [2] }));
    expect(await digestLatest(store)).toEqual(digestOf(next));
  });
});

describe("a reader", () => {
  test("whose read is in flight delays no checkpoint, and gets the old pages", async () => {
    const { machine, store, state } = await filled(4);
    const reader = await store.openLatest();
    const held = holdRead(machine, ".sqlite");
    const reading = digestRead(reader);
    await held.reached;
    await commit(store, checkpoint(state, { pageCount: 3, changed: [2] }));
    held.release();
    expect(await reading).toEqual(digestOf(state));
  });

  test("that is opened during the copy of a checkpoint gets the new pages", async () => {
    const { machine, store, state } = await filled(4);
    const step = checkpoint(state, { changed: [1, 3] });
    const held = holdRead(machine, "journal");
    const committing = commit(store, step);
    await held.reached;
    const reading = digestLatest(store);
    // All operations of the test disk end within one turn of the event loop.
    await new Promise((resolve) => setImmediate(resolve));
    held.release();
    await committing;
    expect(await reading).toEqual(digestOf(step.state));
  });

  test("that is closed while its pages are saved leaves no file", async () => {
    const { machine, store, state } = await filled(4);
    const reader = await store.openLatest();
    const held = holdRead(machine, ".sqlite");
    const committing = commit(store, checkpoint(state, { changed: [1, 3] }));
    await held.reached;
    const closing = reader?.close();
    held.release();
    await Promise.all([committing, closing]);
    expect(machine.fileNames).toEqual(filesOf(0));
  });

  test("saves each page only once", async () => {
    const { machine, store, state } = await filled(4);
    await store.openLatest();
    const { usedBytes } = machine.database;
    const next = await commit(store, checkpoint(state, { changed: [1, 2] }));
    await commit(store, checkpoint(next, { changed: [1, 2, 3] }));
    expect(machine.database.usedBytes - usedBytes).toBe(3 * RECORD_BYTES);
  });
});

describe("the cost", () => {
  test("of a start, and of reading the header and the rest, includes no page", async () => {
    const { machine } = await filled(4);
    const reads: string[] = [];
    machine.beforeRead = (path) => void reads.push(path);
    const store = await machine.start();
    const reader = await store.openLatest();
    await reader?.read(0, HEADER_BYTES);
    const rest = await reader?.read(HEADER_BYTES + 4 * RECORD_BYTES, 1000);
    expect(new TextDecoder().decode(rest)).toBe("tables at 1");
    expect(reads).toEqual([]);
  });

  test.each([
    { changed: [], pageCount: 5, syncs: 0, pageWrites: 0 },
    { changed: [1, 2, 3, 5], pageCount: 5, syncs: 4, pageWrites: 2 },
    { changed: [6, 7], pageCount: 7, syncs: 2, pageWrites: 1 },
    { changed: [1, 6, 7], pageCount: 7, syncs: 6, pageWrites: 2 },
  ])("of changing $changed of 5 pages is $syncs syncs and $pageWrites writes", async (row) => {
    const { machine, store, state } = await filled(5);
    const operations: string[] = [];
    machine.database.onOperation = (operation, name) => operations.push(`${operation} ${name}`);
    await commit(store, checkpoint(state, row));
    expect(operations.filter((each) => each.startsWith("sync"))).toHaveLength(row.syncs);
    expect(operations.filter((each) => each === "write database-0.sqlite")).toHaveLength(
      row.pageWrites,
    );
  });
});

describe("the store", () => {
  test("never touches the scratch files of the engine", async () => {
    const machine = new Machine();
    const names = ["open.sqlite", "open.tmp", "scratch-journal-1", "scratch-saved-1.tmp"];
    for (const name of names) machine.database.replace(name, new Uint8Array(1));
    const state = await commit(await machine.start(), receivedAt(3));
    await commit(await machine.start(), checkpoint(state, { changed: [1] }));
    expect(machine.fileNames).toEqual([...filesOf(3), ...names]);
  });

  test("ends its writers and readers when it is closed", async () => {
    const { machine, store, state } = await filled(2);
    const reader = await store.openLatest();
    const latest = await commit(store, checkpoint(state, { changed: [1] }));
    const writer = await written(store, checkpoint(latest, { pageCount: 3, changed: [1, 3] }));
    await written(store, receivedAt(5));
    await Promise.all([store.close(), store.close()]);
    expect(machine.openFiles).toBe(0);
    expect(machine.fileNames).toEqual(filesOf(0));
    expect(machine.hasPagesOf(latest)).toBe(true);
    await expect(reader?.read(0, 1)).rejects.toMatchObject(closed);
    await expect(writer.commit()).rejects.toMatchObject(closed);
    await expect(store.openLatest()).rejects.toMatchObject(closed);
  });

  test("finishes a checkpoint that is being copied before it closes", async () => {
    const { machine, store, state } = await filled(2);
    const held = holdRead(machine, "journal");
    const committing = commit(store, checkpoint(state, { changed: [1] }));
    await held.reached;
    const closing = store.close();
    held.release();
    await closing;
    expect(machine.openFiles).toBe(0);
    expect(machine.hasPagesOf(await committing)).toBe(true);
  });
});
