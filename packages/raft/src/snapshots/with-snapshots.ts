// Makes a state machine durable by saving its entire state to a snapshot store (thesis 5.1). The
// state is written and read in chunks, so that the node can keep working in between.

import {
  type Clock,
  type CommittedCommand,
  type DurableStateMachine,
  QuorateError,
  type SnapshotParts,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type StateMachine,
  type StoredSnapshot,
} from "@quorate/contracts";
import { chunksOf, restoreFailed, CHUNK_BYTES, SnapshotChunks } from "./bytes.ts";

/**
 * Wraps `machine` in a durable state machine that keeps its snapshots in `parts.store`. `machine`
 * must follow the `zeroCopy` rules.
 *
 * If `snapshot` or `restore` throws anything other than a `QuorateError`, `persist` or `install`
 * rejects with `QUORATE_SNAPSHOT_FAILED`.
 */
export function withSnapshots<Query, QueryResult, Result>(
  machine: StateMachine<Query, QueryResult, Result>,
  parts: SnapshotParts,
): DurableStateMachine<Query, QueryResult, Result> {
  return new SnapshottingMachine(machine, parts);
}

class SnapshottingMachine<Query, QueryResult, Result>
  implements DurableStateMachine<Query, QueryResult, Result>
{
  readonly zeroCopy = true;
  readonly snapshots: SnapshotStore | undefined;
  readonly #machine: StateMachine<Query, QueryResult, Result>;
  readonly #clock: Clock;
  /** The snapshot that `persist` is currently writing, if any. */
  #persisting: SnapshotChunks | undefined;

  constructor(machine: StateMachine<Query, QueryResult, Result>, { store, clock }: SnapshotParts) {
    this.snapshots = store;
    this.#machine = machine;
    this.#clock = clock;
  }

  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]> {
    return this.#machine.apply(commands);
  }

  query(query: Query): QueryResult {
    return this.#machine.query(query);
  }

  async persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    const store = this.#requireStore();
    const chunks = new SnapshotChunks(() => this.#machine.snapshot());
    this.#persisting = chunks;
    try {
      return await this.#write(store, position, chunks);
    } finally {
      this.#persisting = undefined;
      chunks.release();
    }
  }

  async install(snapshot: StoredSnapshot): Promise<void> {
    // Cancel any `persist` that's in progress, so that we don't hold both the old and the new state
    // in memory.
    this.#persisting?.release();
    const reader = await this.#requireStore().openLatest();
    try {
      if (reader?.snapshot.index !== snapshot.index) throw notLatest(snapshot);
      await this.#restore(reader);
    } finally {
      await reader?.close();
    }
  }

  async #write(store: SnapshotStore, position: SnapshotPosition, chunks: SnapshotChunks) {
    const writer = await store.create(position);
    try {
      for (const chunk of chunks) {
        await writer.write(chunk);
        // Only the last chunk can be short, so there's no need to yield after a short one.
        if (chunk.byteLength === CHUNK_BYTES) await this.#nextTurn();
      }
      return await writer.commit();
    } catch (error) {
      chunks.release();
      await writer.abort();
      throw error;
    }
  }

  async #restore(reader: SnapshotReader): Promise<void> {
    const readErrors: unknown[] = [];
    const chunks = this.#pacedChunks(reader, (error) => readErrors.push(error));
    try {
      await this.#machine.restore(chunks, reader.snapshot);
    } catch (cause) {
      if (readErrors.length === 0) throw restoreFailed(cause);
    }
    // Rethrow read errors even if the state machine swallowed them, because its state will be
    // incomplete.
    if (readErrors.length > 0) throw readErrors[0];
  }

  async *#pacedChunks(reader: SnapshotReader, onError: (error: unknown) => void) {
    let remainingBytes = reader.snapshot.sizeBytes;
    // Yield an empty chunk, or a `restore` that only acts on each chunk would keep the old state.
    if (remainingBytes === 0) yield new Uint8Array(0);
    try {
      for await (const chunk of chunksOf(reader)) {
        yield chunk;
        remainingBytes -= chunk.byteLength;
        if (remainingBytes > 0) await this.#nextTurn();
      }
    } catch (error) {
      onError(error);
      throw error;
    }
  }

  #nextTurn(): Promise<void> {
    return new Promise((resolve) => this.#clock.defer(resolve));
  }

  #requireStore(): SnapshotStore {
    if (this.snapshots !== undefined) return this.snapshots;
    throw new QuorateError({
      code: "QUORATE_SNAPSHOT_FAILED",
      message: "no snapshot store is configured for this state machine",
      hint: "set the `snapshots.store` option",
    });
  }
}

function notLatest({ index }: StoredSnapshot): QuorateError {
  const message = `the snapshot at index ${index} isn't the latest one in the store`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message, details: { index } });
}
