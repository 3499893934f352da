// The snapshot store for a node that has a database. Pages are kept in an ordinary SQLite file, so
// a snapshot only has to write the pages that changed. Everything else goes to a wrapped store, and
// a snapshot is committed when that store commits. See docs/reference/sqlite-format.md for the
// order of writes.
//
// This file is responsible for sequencing calls and handling failures.

import {
  codeOf,
  isQuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import {
  asStorageFailure,
  creationFailed,
  storeClosed,
  StoreLifecycle,
  writeRejected,
} from "@quorate/contracts/adapter-kit";
import { checkNotStale, guardReader, isInUse, serialQueue } from "@quorate/contracts/internal";
import {
  type FileSystem,
  nodeFileSystem,
  waitingForDescriptors,
} from "@quorate/storage-file/internal";
import type { StreamHeader } from "../pages/page-stream.ts";
import { beginCheckpoint } from "./checkpoint.ts";
import type { StoreDirectory } from "./directory.ts";
import type { Draft, DraftContext } from "./draft.ts";
import type { Generations } from "./generations.ts";
import { MANIFEST_BYTES } from "./manifest.ts";
import { beginWithoutDatabase } from "./no-database.ts";
import { beginReceived } from "./received.ts";
import { type Committed, loadCommitted, recover } from "./recovery.ts";
import { StreamSplitter } from "./stream-splitter.ts";
import { describeWhole, WholeStream } from "./whole-stream.ts";

export type DatabaseStoreOptions = {
  /** The directory that holds the database files. `load` creates it if necessary. */
  readonly directory: string;
  /** The snapshot store to wrap. It's loaded and closed along with this one. */
  readonly store: SnapshotStore;
  /** Defaults to the host's file system. */
  readonly fileSystem?: FileSystem | undefined;
};

/**
 * Returns a snapshot store whose writers accept the streams defined in page-stream.ts, and whose
 * readers always return a `whole` stream. Only one `changes` writer may be open at a time.
 */
export function databaseStore(options: DatabaseStoreOptions): SnapshotStore {
  const { directory, store, fileSystem = nodeFileSystem } = options;
  return new DatabaseStore({ directory, fileSystem }, store);
}

/** The state of an open snapshot writer. */
type Writing = {
  readonly id: number;
  readonly index: number;
  readonly wrapped: SnapshotWriter;
  readonly splitter: StreamSplitter;
  readonly abort: () => Promise<void>;
};

class DatabaseStore implements SnapshotStore {
  readonly #place: StoreDirectory;
  readonly #wrapped: SnapshotStore;
  readonly #lifecycle: StoreLifecycle<Generations>;
  /**
   * Serializes commits with the opening of readers, so that a reader never starts with a mix of old
   * and new pages.
   */
  readonly #inTurn = serialQueue();
  /** A function for each open writer or reader that aborts or closes it. */
  readonly #closers = new Set<() => Promise<void>>();
  readonly #streams = new Set<WholeStream>();
  #latest: Committed | undefined;
  #lastId = 0;
  /** The ID of the open `changes` writer, if there is one. */
  #checkpointId: number | undefined;

  constructor(place: StoreDirectory, wrapped: SnapshotStore) {
    this.#wrapped = wrapped;
    this.#lifecycle = new StoreLifecycle(place.directory);
    const fileSystem = waitingForDescriptors(place.fileSystem, this.#lifecycle.signal);
    this.#place = { ...place, fileSystem };
  }

  async load(): Promise<StoredSnapshot | undefined> {
    await this.#lifecycle.load(async () => {
      try {
        this.#latest = await loadCommitted(this.#place, this.#wrapped);
        return await recover(this.#place, this.#latest);
      } catch (error) {
        // Leave the wrapped store open if it's in use by someone else, because the load will be
        // retried.
        if (!isInUse(error)) await this.#wrapped.close();
        throw error;
      }
    });
    return this.#latest && describeWhole(this.#latest);
  }

  async create(position: SnapshotPosition): Promise<SnapshotWriter> {
    this.#lifecycle.use();
    const wrapped = await this.#wrapped.create(position).catch((error: unknown) => {
      throw this.#noteFailure(error);
    });
    return this.#writer(position.index, wrapped);
  }

  openLatest(): Promise<SnapshotReader | undefined> {
    return this.#inTurn(async () => {
      const generations = this.#lifecycle.use();
      const { manifest, prefixBytes = 0 } = this.#latest ?? {};
      const wrapped = await this.#wrapped.openLatest();
      if (wrapped === undefined) return undefined;
      if (manifest === undefined) return this.#reader(wrapped);
      const files = await generations.open(manifest.generation);
      const id = this.#nextId();
      const place = this.#place;
      const stream = new WholeStream({ place, id, manifest, prefixBytes, wrapped, files });
      this.#streams.add(stream);
      return this.#reader(stream, () => this.#streams.delete(stream));
    });
  }

  /**
   * Only checks the wrapped store. The engine checks the database files itself, since it's the one
   * that deletes them.
   */
  findLostFile(): string | undefined {
    return this.#wrapped.findLostFile?.();
  }

  async close(): Promise<void> {
    await this.#lifecycle.close(async (generations) => {
      // Wait for any queued calls to finish.
      await this.#inTurn(async () => undefined);
      // If a writer is in the middle of a commit, aborting it waits for the commit to finish.
      await Promise.all([...this.#closers].map((close) => close()));
      await generations.close();
    });
    await this.#wrapped.close();
  }

  #writer(index: number, wrapped: SnapshotWriter): SnapshotWriter {
    const id = this.#nextId();
    const inTurn = serialQueue();
    const name = `The snapshot at index ${index} for ${this.#place.directory}`;
    const begin = (header: StreamHeader | undefined) => this.#begin({ id, index }, header);
    const splitter = new StreamSplitter({ name, wrapped, begin });
    const abort = (): Promise<void> => inTurn(() => this.#discard(writing));
    const writing: Writing = { id, index, wrapped, splitter, abort };
    // Runs the writer's calls one at a time, in order. Any failure aborts the writer.
    const step = <Result>(work: () => Promise<Result>): Promise<Result> =>
      inTurn(async () => {
        this.#lifecycle.use();
        if (!this.#closers.has(abort)) throw storeClosed(this.#place.directory);
        return work().catch((error: unknown) => this.#giveUp(writing, error));
      });
    this.#closers.add(abort);
    return {
      get sizeBytes() {
        return splitter.sizeBytes;
      },
      write: (chunk) => step(() => splitter.write(chunk)),
      commit: (expected) =>
        step(async () => {
          const draft = await splitter.end(expected);
          await draft.sync();
          // Clean up after a failure without leaving the queue, so that any files the draft has
          // published are removed before the next commit starts.
          const giveUp = (error: unknown) => this.#giveUp(writing, error);
          return this.#inTurn(() => this.#commit(writing, draft).catch(giveUp));
        }),
      abort,
    };
  }

  async #begin(writer: Pick<Writing, "id" | "index">, header: StreamHeader | undefined) {
    const context: DraftContext = {
      ...writer,
      place: this.#place,
      generations: this.#lifecycle.use(),
      saveForReaders: async (generation, ranges) => {
        for (const stream of this.#streams) await stream.save(generation, ranges);
      },
    };
    if (header === undefined) return beginWithoutDatabase(context);
    if (header.kind === "whole") return beginReceived(context, header);
    if (this.#checkpointId !== undefined) throw writeRejected("another checkpoint is in progress");
    this.#checkpointId = writer.id;
    return beginCheckpoint(context, header);
  }

  async #commit(writing: Writing, draft: Draft): Promise<StoredSnapshot> {
    if (this.#lifecycle.failure !== undefined) throw this.#lifecycle.failure;
    checkNotStale(writing.index, this.#latest?.stored.index);
    await draft.publish();
    const stored = await writing.wrapped.commit().catch((error: unknown) => {
      // Unless the disk was full, we can't tell whether the wrapped store committed, so treat the
      // error as fatal.
      throw codeOf(error) === "QUORATE_STORAGE_FULL" ? error : this.#lifecycle.fail(error);
    });
    const committed = { stored, manifest: draft.manifest, prefixBytes: MANIFEST_BYTES };
    this.#latest = committed;
    // The snapshot is now committed and can't be rolled back, so even a full disk is fatal.
    // Recovery will finish the work on the next startup.
    await draft.complete().catch((error: unknown) => {
      throw this.#lifecycle.fail(error);
    });
    await this.#release(writing);
    return describeWhole(committed);
  }

  async #giveUp(writing: Writing, cause: unknown): Promise<never> {
    const details = { action: "write a snapshot in", path: this.#place.directory, cause };
    const error = this.#noteFailure(isQuorateError(cause) ? cause : creationFailed(details));
    await this.#discard(writing);
    throw error;
  }

  async #discard(writing: Writing): Promise<void> {
    if (!this.#closers.has(writing.abort)) return;
    try {
      await writing.wrapped.abort();
      // Keep the draft's files if the store has failed, because only recovery can tell whether
      // they're still needed.
      if (this.#lifecycle.failure === undefined) await writing.splitter.draft?.discard();
    } catch (error) {
      this.#lifecycle.fail(error);
    }
    await this.#release(writing);
  }

  async #release({ id, splitter, abort }: Writing): Promise<void> {
    await splitter.draft?.close();
    if (this.#checkpointId === id) this.#checkpointId = undefined;
    this.#closers.delete(abort);
  }

  #reader(source: SnapshotReader, onClosed?: () => void): SnapshotReader {
    const path = this.#place.directory;
    const onError = (error: unknown) =>
      this.#noteFailure(asStorageFailure(error, { action: "read the snapshot in", path }));
    const owner = { path, lifecycle: this.#lifecycle, closers: this.#closers, onError, onClosed };
    return guardReader(source, owner);
  }

  /**
   * Marks the store as failed if `error` is a disk failure; other errors only affect the current
   * call. Returns the error to throw.
   */
  #noteFailure(error: unknown): unknown {
    return codeOf(error) === "QUORATE_STORAGE_FAILED" ? this.#lifecycle.fail(error) : error;
  }

  #nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }
}
