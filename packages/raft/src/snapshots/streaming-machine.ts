// Makes a state machine durable by writing its whole state to a snapshot store. The state is
// written and read in slices, and the node continues to work between them. Thesis 5.1.

import {
  type Clock,
  type CommittedCommand,
  type DurableStateMachine,
  QuorateError,
  type SnapshotContent,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type StateMachine,
  type StoredSnapshot,
  systemClock,
} from "@quorate/contracts";
import { applyBatch, checkArgument, schema } from "@quorate/contracts/internal";
import { clockSchema, snapshotStoreSchema, stateMachineSchema } from "../driver/arguments.ts";
import type { RaftNodeOptions } from "../driver/options.ts";
import { chunksOf, restoreFailed, SLICE_BYTES, SnapshotSlices } from "./bytes.ts";

/**
 * A state machine whose snapshots are never whole in memory.
 *
 * No method is called while `apply` or `restore` is in progress. A `QuorateError` that a method
 * throws keeps its code.
 */
export type StreamingStateMachine<Query, Answer, Result> = {
  /** Applies a batch in order and returns one result for each command. An error stops the node. */
  apply(batch: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /** Answers from the current state without changing it. */
  query(query: Query): Answer;
  /**
   * Returns the state at the time of this call. Its pieces are requested later, even while an
   * asynchronous `apply` is in progress. If they are no longer needed, the iterator's `return` is
   * called, at the latest before `restore`.
   */
  snapshot(): SnapshotContent;
  /**
   * Replaces the whole state. The chunks may have other boundaries than the pieces of `snapshot`.
   */
  restore(chunks: AsyncIterable<Uint8Array>, snapshot: StoredSnapshot): Promise<void>;
};

/** The second argument of `withSnapshots`. */
export type SnapshotParts = {
  /** Undefined to keep no snapshots. The node loads and closes the store. */
  readonly store: SnapshotStore | undefined;
  /** Its `defer` lets other work run between two slices. */
  readonly clock: Clock;
};

const partsSchema = schema.object<SnapshotParts>({
  store: schema.optional(snapshotStoreSchema),
  clock: clockSchema,
});

/**
 * Returns a machine for the option `durableStateMachine` that keeps its snapshots in `parts.store`.
 *
 * `persist` and `install` reject with `QUORATE_SNAPSHOT_FAILED` if `snapshot` or `restore` throws
 * an error that is not a `QuorateError`.
 */
export function withSnapshots<Query, Answer, Result>(
  machine: StreamingStateMachine<Query, Answer, Result>,
  parts: SnapshotParts,
): DurableStateMachine<Query, Answer, Result> {
  checkArgument(stateMachineSchema, "machine", machine);
  checkArgument(partsSchema, "parts", parts);
  return new SnapshottingMachine(machine, parts);
}

/** Adapts a `StateMachine`. Its `restore` needs the whole snapshot, so the chunks are joined. */
export function asStreaming<Query, Answer, Result>(
  machine: StateMachine<Query, Answer, Result>,
): StreamingStateMachine<Query, Answer, Result> {
  checkArgument(stateMachineSchema, "machine", machine);
  return {
    apply: (batch) => applyBatch(machine, batch),
    query: (query) => machine.query(query),
    snapshot: () => machine.snapshot(),
    async restore(chunks, { sizeBytes }) {
      const content = new Uint8Array(sizeBytes);
      let offset = 0;
      for await (const chunk of chunks) {
        content.set(chunk, offset);
        offset += chunk.byteLength;
      }
      machine.restore(content);
    },
  };
}

/** Returns the machine that a node drives, from either `stateMachine` or `durableStateMachine`. */
export function durableMachineOf<Query, Answer, Result>(
  options: RaftNodeOptions<Query, Answer, Result>,
): DurableStateMachine<Query, Answer, Result> {
  const { stateMachine, durableStateMachine, snapshots, clock = systemClock } = options;
  if (durableStateMachine !== undefined) return durableStateMachine;
  // `checkNodeOptions` has rejected options without a machine.
  const machine = asStreaming(stateMachine as StateMachine<Query, Answer, Result>);
  return withSnapshots(machine, { store: snapshots?.store, clock });
}

class SnapshottingMachine<Query, Answer, Result>
  implements DurableStateMachine<Query, Answer, Result>
{
  readonly snapshots: SnapshotStore | undefined;
  readonly #machine: StreamingStateMachine<Query, Answer, Result>;
  readonly #clock: Clock;
  /** The slices of the `persist` in progress. */
  #persisting: SnapshotSlices | undefined;

  constructor(
    machine: StreamingStateMachine<Query, Answer, Result>,
    { store, clock }: SnapshotParts,
  ) {
    this.snapshots = store;
    this.#machine = machine;
    this.#clock = clock;
  }

  apply(batch: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]> {
    return this.#machine.apply(batch);
  }

  query(query: Query): Answer {
    return this.#machine.query(query);
  }

  async persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    const store = this.#requireStore();
    const slices = new SnapshotSlices(() => this.#machine.snapshot());
    this.#persisting = slices;
    try {
      return await this.#write(store, position, slices);
    } finally {
      this.#persisting = undefined;
      slices.release();
    }
  }

  async install(snapshot: StoredSnapshot): Promise<void> {
    // End a `persist` in progress. Otherwise the old state stays in memory beside the new state.
    this.#persisting?.release();
    const reader = await this.#requireStore().openLatest();
    try {
      if (reader?.snapshot.index !== snapshot.index) throw notLatest(snapshot);
      await this.#restore(reader);
    } finally {
      await reader?.close();
    }
  }

  async #write(store: SnapshotStore, position: SnapshotPosition, slices: SnapshotSlices) {
    const writer = await store.create(position);
    try {
      for (let slice = slices.next(); slice !== undefined; slice = slices.next()) {
        await writer.write(slice);
        // A shorter slice is the last slice.
        if (slice.byteLength === SLICE_BYTES) await this.#nextTurn();
      }
      return await writer.commit();
    } catch (error) {
      slices.release();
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
    // A read error counts even if the machine has caught it, because the state is then incomplete.
    if (readErrors.length > 0) throw readErrors[0];
  }

  async *#pacedChunks(reader: SnapshotReader, onError: (error: unknown) => void) {
    let remainingBytes = reader.snapshot.sizeBytes;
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
      message: "this state machine has no snapshot store",
      hint: "pass a store to withSnapshots",
    });
  }
}

function notLatest({ index }: StoredSnapshot): QuorateError {
  const message = `the snapshot at index ${index} is not the latest one in its store`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message, details: { index } });
}
