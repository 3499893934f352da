// Corrupted streams, corrupted files, and directories that do not belong to their snapshots.

import { describe, expect, test } from "vitest";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { HEADER_BYTES, RECORD_BYTES } from "../../src/pages/page-stream.ts";
import { encodeManifest, NO_JOURNAL } from "../../src/store/manifest.ts";
import {
  checkpoint,
  commit,
  digest,
  digestLatest,
  digestOf,
  filesOf,
  filled,
  Machine,
  NEW,
  received,
  type Step,
  written,
} from "./databases.ts";

const corrupt = { code: "QUORATE_SNAPSHOT_CORRUPT" };
const secondRecord = HEADER_BYTES + RECORD_BYTES;

function flip(bytes: Uint8Array, at: number): Uint8Array {
  return bytes.fill((bytes[at] ?? 0) ^ 1, at, at + 1);
}

function contentOf({ database }: Machine) {
  return database.fileNames.map((name) => [name, digest(database.bytesOf(name))]);
}

function loseSnapshots({ snapshots }: Machine): void {
  for (const name of snapshots.fileNames) snapshots.replace(name, undefined);
}

/** Returns a machine that stopped between the commit of a checkpoint and its copy. */
async function stoppedBeforeCopy() {
  const { machine, store, state } = await filled(3);
  machine.database.onOperation = (operation, name) => {
    if (operation === "write" && name.startsWith("database")) throw new Error("broken");
  };
  await commit(store, checkpoint(state, { changed: [1, 3] })).catch(() => undefined);
  machine.restart({ losesPower: false });
  return machine;
}

describe("a written stream", () => {
  const manifest = encodeManifest({ generation: 0, pageCount: 1, journal: NO_JOURNAL });
  test.each<[string, (stream: Uint8Array) => Uint8Array]>([
    ["a corrupted page", (stream) => flip(stream, secondRecord + 100)],
    ["a corrupted checksum", (stream) => flip(stream, secondRecord + 4)],
    ["a repeated page number", (stream) => flip(stream, secondRecord)],
    ["a page beyond the end", (stream) => flip(stream, secondRecord + RECORD_BYTES + 1)],
    ["a corrupted header", (stream) => flip(stream, 12)],
    ["a missing end", (stream) => stream.subarray(0, secondRecord + 100)],
    ["a manifest in place of pages", () => manifest],
  ])("with %s is rejected, and leaves nothing behind", async (_, tamper) => {
    const { machine, store, state } = await filled(2);
    const step = received({ index: 7, pageCount: 3 });
    await expect(commit(store, { ...step, stream: tamper(step.stream) })).rejects.toMatchObject(
      corrupt,
    );
    expect(machine.fileNames).toEqual(filesOf(0));
    expect(await digestLatest(store)).toEqual(digestOf(state));
  });

  test.each(["sizeBytes", "checksum"] as const)(
    "with another %s than expected is rejected",
    async (key) => {
      const { machine, store } = await filled(2);
      const step = received({ index: 7, pageCount: 3 });
      const writer = await written(store, step);
      await expect(writer.commit({ ...digest(step.stream), [key]: 1 })).rejects.toMatchObject(
        corrupt,
      );
      expect(machine.fileNames).toEqual(filesOf(0));
    },
  );

  test("of changes may have a corrupted page, which is readable after its repair", async () => {
    const { machine, store, state } = await filled(3);
    const step: Step = checkpoint(state, { changed: [1, 2] });
    flip(step.stream, secondRecord + 8);
    await commit(store, step);
    await expect(digestLatest(store)).rejects.toMatchObject(corrupt);
    flip(machine.database.bytesOf("database-0.sqlite"), PAGE_BYTES);
    expect(await digestLatest(store)).toEqual(digestOf(step.state));
  });
});

describe("corruption on the disk", () => {
  test.each([
    ["database-0.sqlite", PAGE_BYTES + 9],
    ["database-0.checksums", 5],
  ])("in %s fails only the reads of that page", async (name, offset) => {
    const { machine, store } = await filled(3);
    flip(machine.database.bytesOf(name), offset);
    const reader = await store.openLatest();
    await expect(reader?.read(secondRecord, 1)).rejects.toMatchObject(corrupt);
    await expect(reader?.read(secondRecord, 1)).rejects.toThrow(/database-0\.sqlite.*page 2 /);
    expect(await reader?.read(0, secondRecord)).toHaveLength(secondRecord);
  });

  test("that cuts both open files is not read as pages of zeros", async () => {
    const { machine, store } = await filled(3);
    for (const name of filesOf(0)) {
      const file = await machine.database.fileSystem.open(name, "write");
      await file.truncate(0);
    }
    await expect(digestLatest(store)).rejects.toMatchObject(corrupt);
  });

  test.each([[["database-0.sqlite"]], [filesOf(0)]])(
    "that cuts %j is not hidden by a checkpoint",
    async (names) => {
      const { machine, store, state } = await filled(3);
      for (const name of names) {
        const file = await machine.database.fileSystem.open(name, "write");
        await file.truncate(0);
      }
      await expect(commit(store, checkpoint(state, { changed: [1] }))).rejects.toMatchObject(
        corrupt,
      );
    },
  );

  test.each<[string, (bytes: Uint8Array) => Uint8Array]>([
    ["a changed bit", (bytes) => flip(bytes, RECORD_BYTES + 50)],
    ["a missing record", (bytes) => bytes.slice(0, RECORD_BYTES)],
  ])("in the journal, %s, prevents the start and changes nothing", async (_, tamper) => {
    const machine = await stoppedBeforeCopy();
    machine.database.replace("journal-2", tamper(machine.database.bytesOf("journal-2")));
    const before = contentOf(machine);
    await expect(machine.start()).rejects.toMatchObject({
      ...corrupt,
      details: { file: "/database/journal-2" },
    });
    expect(contentOf(machine)).toEqual(before);
  });

  describe.each(filesOf(0))("to %s prevents the start", (name) => {
    test.each<[string, (bytes: Uint8Array) => Uint8Array | undefined]>([
      ["missing", () => undefined],
      ["too short", (bytes) => bytes.slice(0, -1)],
    ])("if the file is %s", async (_, tamper) => {
      const { machine, store } = await filled(3);
      await store.close();
      machine.database.replace(name, tamper(machine.database.bytesOf(name)));
      await expect(machine.start()).rejects.toMatchObject({
        ...corrupt,
        details: { file: `/database/${name}` },
        hint: expect.stringContaining("directory aside"),
      });
      expect(machine.openFiles).toBe(0);
    });
  });
});

describe("a directory that does not match the snapshots", () => {
  const mismatch = { code: "QUORATE_STORAGE_MISMATCH" };

  test("is rejected unchanged if it has a database and there is no snapshot", async () => {
    const machine = await stoppedBeforeCopy();
    loseSnapshots(machine);
    const before = contentOf(machine);
    await expect(machine.start()).rejects.toMatchObject(mismatch);
    expect(contentOf(machine)).toEqual(before);
  });

  test("keeps a received generation if there is no snapshot", async () => {
    const machine = new Machine();
    await commit(await machine.start(), received({ index: 7, pageCount: 2 }));
    machine.removeGeneration(0);
    loseSnapshots(machine);
    await machine.start();
    expect(machine.fileNames).toEqual(filesOf(0, 7));
    expect(machine.hasPagesOf(NEW)).toBe(true);
  });

  test("is rejected if a later release wrote the manifest", async () => {
    const machine = new Machine();
    const plain = machine.plainStore();
    await plain.load();
    await commit(plain, {
      state: { ...NEW, index: 7 },
      stream: Buffer.from("QSQLMAN2".padEnd(40)),
    });
    await expect(machine.start()).rejects.toMatchObject({
      code: "QUORATE_VERSION_MISMATCH",
      details: { reason: "files" },
    });
  });

  test("does not lose its database to a snapshot without one", async () => {
    const { store, state } = await filled(2);
    const step = { state: { ...NEW, index: 7 }, stream: Buffer.from("tables") };
    await expect(commit(store, step)).rejects.toMatchObject(mismatch);
    expect(await digestLatest(store)).toEqual(digestOf(state));
  });
});
