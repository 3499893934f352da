// Models of small databases, their streams, and a store on a test disk.

import { crc32 } from "node:zlib";
import type { SnapshotPosition, SnapshotReader, SnapshotStore } from "@quorate/contracts";
import { moveSeed } from "@quorate/repo/seeds";
import type { FileSystem } from "@quorate/storage-file/internal";
import { openFileSnapshotStore, TestDisk } from "@quorate/storage-file/fixtures";
import { mulberry } from "@quorate/testkit/random";
import { checksumOf, emptyDatabase, PAGE_BYTES } from "../../src/pages/page.ts";
import { encodeHeader, encodeRecord, type StreamHeader } from "../../src/pages/page-stream.ts";
import { databaseStore } from "../../src/store/database-store.ts";

export { TestDisk };

/** The state that a snapshot describes. */
export type State = {
  readonly index: number;
  readonly generation: number;
  readonly pages: readonly Uint8Array[];
};

/** A stream, and the state after its commit. */
export type Step = { readonly stream: Uint8Array; readonly state: State };

export const NEW: State = { index: 0, generation: 0, pages: [emptyDatabase()] };

export const noSpace = (): Error => Object.assign(new Error("no space"), { code: "ENOSPC" });

/** Returns random numbers in [0, 1). `QUORATE_SEED` selects other sequences. */
export function randomOf(seed: number): () => number {
  return mulberry(moveSeed(seed + 1_000_003));
}

export function positionAt(index: number): SnapshotPosition {
  return { clusterId: "c1", index, term: 2, configuration: { voters: ["n1"], learners: [] } };
}

export function numbersUpTo(last: number): readonly number[] {
  return Array.from({ length: last }, (_, at) => at + 1);
}

/** A checkpoint at the next index, or at `index`. New pages that are not `changed` are holes. */
export function checkpoint(
  before: State,
  change: {
    readonly changed: readonly number[];
    readonly pageCount?: number;
    readonly index?: number;
  },
): Step {
  const { changed, pageCount = before.pages.length, index = before.index + 1 } = change;
  const pages = numbersUpTo(pageCount).map((number) =>
    changed.includes(number)
      ? Buffer.alloc(PAGE_BYTES, `page ${number} at ${index};`)
      : (before.pages[number - 1] ?? Buffer.alloc(PAGE_BYTES)),
  );
  const state = { index, generation: before.generation, pages };
  return { state, stream: streamOf(state, "changes", changed) };
}

/** A snapshot from a leader, whose own generation is 0. */
export function received({
  index,
  pageCount,
}: {
  readonly index: number;
  readonly pageCount: number;
}): Step {
  const { state } = checkpoint(NEW, { index, pageCount, changed: numbersUpTo(pageCount) });
  return { state: { ...state, generation: index }, stream: wholeStream(state) };
}

export function wholeStream(state: State): Uint8Array {
  return streamOf(state, "whole", numbersUpTo(state.pages.length));
}

function streamOf(state: State, kind: StreamHeader["kind"], numbers: readonly number[]) {
  const { generation, pages, index } = state;
  const header = { kind, generation, pageCount: pages.length, recordCount: numbers.length };
  const records = numbers.map((pageNumber) => {
    const page = pages[pageNumber - 1] ?? Buffer.alloc(PAGE_BYTES);
    return encodeRecord({ pageNumber, page, checksum: checksumOf(page) });
  });
  return Buffer.concat([encodeHeader(header), ...records, Buffer.from(`tables at ${index}`)]);
}

/** Summarises bytes, because a comparison of whole streams is slow and its report is unreadable. */
export function digest(bytes: Uint8Array): {
  readonly sizeBytes: number;
  readonly checksum: number;
} {
  return { sizeBytes: bytes.length, checksum: crc32(bytes) };
}

/** The digest of the stream that a store with this state returns. */
export function digestOf(state: State) {
  return state.index === 0 ? undefined : digest(wholeStream(state));
}

export async function digestRead(reader: SnapshotReader | undefined) {
  return reader && digest(await reader.read(0, reader.snapshot.sizeBytes));
}

export async function digestLatest(store: SnapshotStore) {
  const reader = await store.openLatest();
  try {
    return await digestRead(reader);
  } finally {
    await reader?.close();
  }
}

/** Returns a writer that has the whole stream. */
export async function written(store: SnapshotStore, { stream, state }: Step, chunkBytes = 5000) {
  const writer = await store.create(positionAt(state.index));
  for (let at = 0; at < stream.length; at += chunkBytes) {
    await writer.write(stream.subarray(at, at + chunkBytes));
  }
  return writer;
}

export async function commit(store: SnapshotStore, step: Step): Promise<State> {
  const writer = await written(store, step);
  await writer.commit(digest(step.stream));
  return step.state;
}

/**
 * A machine with two directories. Each is a test disk of its own, so that the sync of one directory
 * cannot make up for a missing sync of the other.
 */
export class Machine {
  readonly database: TestDisk;
  readonly snapshots: TestDisk;
  openFiles = 0;
  /** Awaited before each read of a file of the database. */
  beforeRead: (path: string) => Promise<void> | void = () => {};

  constructor(random?: () => number) {
    this.database = new TestDisk(random);
    this.snapshots = new TestDisk(random);
  }

  get fileNames(): readonly string[] {
    return this.database.fileNames.toSorted();
  }

  /** Calls `listener` before each operation in either directory. */
  onOperation(listener: TestDisk["onOperation"]): void {
    this.database.onOperation = listener;
    this.snapshots.onOperation = listener;
  }

  /** Lets this many further operations succeed. */
  crashAfter(operations: number): void {
    let left = operations;
    this.onOperation(() => {
      left -= 1;
      if (left >= 0) return;
      this.database.crashAfter(0);
      this.snapshots.crashAfter(0);
      throw new Error("the machine is down");
    });
  }

  restart(how: { readonly losesPower: boolean }): void {
    this.onOperation(() => {});
    this.database.restart(how);
    this.snapshots.restart(how);
  }

  plainStore(): SnapshotStore {
    return openFileSnapshotStore({ directory: "/snapshots" }, this.snapshots.fileSystem);
  }

  newStore(): SnapshotStore {
    const fileSystem = this.#observed(this.database.fileSystem);
    return databaseStore({ directory: "/database", store: this.plainStore(), fileSystem });
  }

  async start(): Promise<SnapshotStore> {
    const store = this.newStore();
    await store.load();
    return store;
  }

  /** The engine removes its old generation after an install. */
  removeGeneration(generation: number): void {
    for (const name of filesOf(generation)) void this.database.fileSystem.remove(name);
  }

  /** Returns true if the file that SQLite opens has exactly these pages. */
  hasPagesOf({ generation, pages }: State): boolean {
    const copy = this.database.clone();
    return Buffer.concat(pages).equals(copy.bytesOf(`database-${generation}.sqlite`));
  }

  #observed(inner: FileSystem): FileSystem {
    const open: FileSystem["open"] = async (path, mode) => {
      const file = await inner.open(path, mode);
      this.openFiles += 1;
      const read = async (target: Uint8Array, position: number) => {
        await this.beforeRead(path);
        return file.read(target, position);
      };
      const close = async (): Promise<void> => {
        this.openFiles -= 1;
      };
      return { ...file, read, close };
    };
    return { ...inner, open };
  }
}

export function filesOf(...generations: readonly number[]): readonly string[] {
  const names = generations.flatMap((each) => [
    `database-${each}.checksums`,
    `database-${each}.sqlite`,
  ]);
  return names.toSorted();
}

/** Returns a store whose first checkpoint has this many pages. */
export async function filled(pageCount: number, random?: () => number) {
  const machine = new Machine(random);
  const store = await machine.start();
  const state = await commit(
    store,
    checkpoint(NEW, { pageCount, changed: numbersUpTo(pageCount) }),
  );
  return { machine, store, state };
}
