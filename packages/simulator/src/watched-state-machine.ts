// Wraps the user's state machine and reports its calls. Its snapshots also contain their last index, to detect snapshots that
// are stored under a wrong one, and padding up to the size that a run requires.

import type { CommittedCommand, SnapshotContent, StateMachine } from "@quorate/contracts";
import { applyBatch, snapshotBytes, snapshotPieces } from "@quorate/contracts/adapter-kit";

/** Bytes of the index in front of ballast and state. */
const INDEX_BYTES = 8;

/** A state machine between a node and the user's. */
export class WatchedStateMachine<Query, Answer, Result> implements StateMachine<Query, Answer, Result> {
  #machine: StateMachine<Query, Answer, Result>;
  readonly #isWatched: () => boolean;
  readonly #onApply: (command: CommittedCommand, result: Result | undefined) => void;
  readonly #onRestore: (appliedIndex: number) => void;
  readonly #onThrow: () => void;
  readonly #headerBytes: number;
  #appliedIndex = 0;
  #throwsNext = false;
  #hasThrown = false;
  #failure: unknown;

  constructor(options: {
    readonly machine: StateMachine<Query, Answer, Result>;
    /** Bytes that every snapshot carries besides index and state. */
    readonly ballastBytes: number;
    /** False after a crash of the process: its further calls are not reported. */
    readonly isWatched: () => boolean;
    readonly onApply: (command: CommittedCommand, result: Result | undefined) => void;
    readonly onRestore: (appliedIndex: number) => void;
    /** Called before it throws on request. */
    readonly onThrow: () => void;
  }) {
    this.#machine = options.machine;
    this.#headerBytes = INDEX_BYTES + options.ballastBytes;
    this.#isWatched = options.isWatched;
    this.#onApply = options.onApply;
    this.#onRestore = options.onRestore;
    this.#onThrow = options.onThrow;
  }

  /** Wraps another machine of the same kind instead. Call it before the node starts. */
  readonly watch = <Q, A, R>(machine: StateMachine<Q, A, R>): StateMachine<Q, A, R> => {
    this.#machine = machine as never; // the same kind has the same types
    return this as never;
  };

  /** Whether it has thrown on request. */
  get hasThrown(): boolean {
    return this.#hasThrown;
  }

  /** The error of the user's machine during `apply`. */
  get failure(): unknown {
    return this.#failure;
  }

  /** Makes it throw in the middle of the next batch; the commands before that are not reported. */
  failNextApply(): void {
    this.#throwsNext = true;
  }

  /** Cancels `failNextApply`. */
  heal(): void {
    this.#throwsNext = false;
  }

  apply(batch: readonly CommittedCommand[]): readonly Result[] {
    if (this.#throwsNext && this.#isWatched()) {
      this.#throwsNext = false;
      this.#machine.apply(batch.slice(0, batch.length / 2));
      this.#hasThrown = true;
      this.#onThrow();
      throw new Error("simulated: the state machine has run out of memory");
    }
    const results = this.#applied(batch);
    for (const [position, command] of batch.entries()) {
      this.#appliedIndex = command.index;
      if (this.#isWatched()) this.#onApply(command, results[position]);
    }
    return results;
  }

  #applied(batch: readonly CommittedCommand[]): readonly Result[] {
    try {
      return applyBatch(this.#machine, batch);
    } catch (error) {
      this.#failure = error;
      throw error;
    }
  }

  query(query: Query): Answer {
    return this.#machine.query(query);
  }

  snapshot(): Iterable<Uint8Array> {
    const header = new Uint8Array(this.#headerBytes);
    new DataView(header.buffer).setFloat64(0, this.#appliedIndex);
    // Keep the user's chunks, so that a run detects chunks of different states.
    return behind(header, this.#machine.snapshot());
  }

  restore(snapshot: Uint8Array): void {
    const { appliedIndex, content } = this.unwrap(snapshot);
    this.#machine.restore(content);
    this.#appliedIndex = appliedIndex;
    if (this.#isWatched()) this.#onRestore(appliedIndex);
  }

  /** The state alone. */
  state(): Uint8Array {
    return snapshotBytes(this.#machine.snapshot());
  }

  /** Splits the result of {@link snapshot} into its parts. */
  unwrap(snapshot: Uint8Array): { readonly appliedIndex: number; readonly content: Uint8Array } {
    const appliedIndex = new DataView(snapshot.buffer, snapshot.byteOffset).getFloat64(0);
    return { appliedIndex, content: snapshot.subarray(this.#headerBytes) };
  }
}

function* behind(header: Uint8Array, content: SnapshotContent): Generator<Uint8Array> {
  yield header;
  yield* snapshotPieces(content);
}
