// Wraps the user's state machine and reports its calls. Its snapshots also contain their last index, to detect snapshots that
// are stored under a wrong one, and padding up to the size that a run requires.

import type { CommittedCommand, SnapshotContent, StateMachine } from "@quorate/contracts";
import { applyBatch, snapshotBytes, snapshotPieces } from "@quorate/contracts/adapter-kit";

/** Bytes of the index in front of ballast and state. */
const INDEX_BYTES = 8;

/** The simulation passes queries and results on without looking at them. */
export type AnyStateMachine = StateMachine<unknown, unknown, unknown>;

type Watcher = {
  /** Bytes that every snapshot carries besides index and state. */
  readonly ballastBytes: number;
  /** The calls of a process that has crashed are not reported. */
  readonly process: { readonly isAlive: boolean };
  readonly onApply: (command: CommittedCommand, result: unknown) => void;
  readonly onRestore: (appliedIndex: number) => void;
  /** Called before it throws on request. */
  readonly onThrow: () => void;
};

/** A state machine between a node and the user's. */
export class WatchedStateMachine implements AnyStateMachine {
  /** Set it to throw in the middle of the next batch; the commands before that are not reported. */
  throwsNext = false;
  /** The error of the user's machine during `apply`. */
  failure: unknown;
  #machine: AnyStateMachine;
  readonly #watcher: Watcher;
  #appliedIndex = 0;

  constructor(machine: AnyStateMachine, watcher: Watcher) {
    this.#machine = machine;
    this.#watcher = watcher;
  }

  /** Wraps another machine of the same kind instead. Call it before the node starts. */
  readonly watch = <Q, A, R>(machine: StateMachine<Q, A, R>): StateMachine<Q, A, R> => {
    this.#machine = machine;
    return this as never; // it passes all calls on, so it has the same types
  };

  apply(batch: readonly CommittedCommand[]): readonly unknown[] {
    const { process, onApply, onThrow } = this.#watcher;
    if (this.throwsNext && process.isAlive) {
      this.throwsNext = false;
      this.#machine.apply(batch.slice(0, batch.length / 2));
      onThrow();
      throw new Error("simulated: the state machine has run out of memory");
    }
    try {
      const results = applyBatch(this.#machine, batch);
      this.#appliedIndex = batch.at(-1)?.index ?? this.#appliedIndex;
      if (process.isAlive)
        batch.forEach((command, position) => onApply(command, results[position]));
      return results;
    } catch (error) {
      this.failure = error;
      throw error;
    }
  }

  query(query: unknown): unknown {
    return this.#machine.query(query);
  }

  snapshot(): Iterable<Uint8Array> {
    const header = new Uint8Array(INDEX_BYTES + this.#watcher.ballastBytes);
    new DataView(header.buffer).setFloat64(0, this.#appliedIndex);
    // Keep the user's chunks, so that a run detects chunks of different states.
    return behind(header, this.#machine.snapshot());
  }

  restore(snapshot: Uint8Array): void {
    const { appliedIndex, content } = this.unwrap(snapshot);
    this.#machine.restore(content);
    this.#appliedIndex = appliedIndex;
    if (this.#watcher.process.isAlive) this.#watcher.onRestore(appliedIndex);
  }

  /** The state alone. */
  state(): Uint8Array {
    return snapshotBytes(this.#machine.snapshot());
  }

  /** Splits the result of {@link snapshot} into its parts. */
  unwrap(snapshot: Uint8Array): { readonly appliedIndex: number; readonly content: Uint8Array } {
    const appliedIndex = new DataView(snapshot.buffer, snapshot.byteOffset).getFloat64(0);
    return { appliedIndex, content: snapshot.subarray(INDEX_BYTES + this.#watcher.ballastBytes) };
  }
}

function* behind(header: Uint8Array, content: SnapshotContent): Generator<Uint8Array> {
  yield header;
  yield* snapshotPieces(content);
}
