// Wraps the user's state machine so that calls to it can be reported to the checkers, and
// occasionally delayed or failed.
//
// The wrapper also prepends a header to each snapshot. The header contains the last applied index,
// which exposes snapshots that are stored under the wrong index, followed by padding so that even a
// small state spans many chunks.

import type { CommittedCommand, EntryId, SnapshotContent, StateMachine } from "@quorate/contracts";
import {
  applyCommands,
  guardMachine,
  snapshotBytes,
  snapshotChunks,
} from "@quorate/contracts/internal";

/** The size of the applied index field at the start of the snapshot header. */
const INDEX_BYTES = 8;

/**
 * The type parameters are `unknown` because the simulator passes queries and results through
 * without inspecting them.
 */
type Machine = StateMachine<unknown, unknown, unknown>;
type Commands = readonly CommittedCommand[];
type Results = readonly unknown[];

/** The state machine methods that can be asynchronous. */
export type SlowCall = "apply" | "restore";

type Watcher = {
  /** How much padding to add to each snapshot header. */
  readonly ballastBytes: number;
  /** Calls are no longer reported once this process has crashed. */
  readonly process: { readonly isAlive: boolean };
  /**
   * Returns a promise that resolves when the call should resume, or undefined if it shouldn't
   * pause.
   */
  readonly pause: (call: SlowCall) => Promise<void> | undefined;
  readonly onApply: (command: CommittedCommand, result: unknown) => void;
  /** Called when a node that started without a snapshot begins restoring the initial state. */
  readonly onFirstRestore: () => void;
  readonly onRestore: (appliedIndex: number) => void;
  /** Called just before the wrapper throws the error requested by `throwsNext`. */
  readonly onThrow: () => void;
  /** Called if the node calls `method` while an asynchronous call is still in progress. */
  readonly onOverlap: (method: string, running: SlowCall) => void;
};

export class WatchedStateMachine implements Machine {
  /**
   * The checkers identify commands by array identity, so any copying has to happen inside this
   * wrapper rather than in the node.
   */
  readonly zeroCopy = true;
  /**
   * If true, the next `apply` call throws halfway through its commands. The commands it did apply
   * aren't reported.
   */
  throwsNext = false;
  /** The error thrown by the user's `apply` method, if any. */
  failure: unknown;
  /** The index of the last command that was reported as applied or restored from a snapshot. */
  appliedIndex = 0;
  /** The asynchronous call that's currently in progress, if any. */
  running: SlowCall | undefined;
  #machine: Machine;
  readonly #watcher: Watcher;

  constructor(machine: Machine, watcher: Watcher) {
    this.#machine = guardMachine(machine);
    this.#watcher = watcher;
  }

  /** Replaces the wrapped state machine. Must be called before the node starts. */
  readonly watch = <Q, A, R>(machine: StateMachine<Q, A, R>): StateMachine<Q, A, R> => {
    this.#machine = guardMachine(machine);
    // The cast is safe because the wrapper forwards every call to `machine`, so their types match.
    return this as never;
  };

  apply(commands: Commands): Results | Promise<Results> {
    this.#checkIdle("apply");
    const pause = this.#watcher.pause("apply");
    const mustThrow = this.throwsNext && this.#watcher.process.isAlive;
    this.throwsNext = false;
    const half = Math.floor(commands.length / 2);
    const first = this.#applyPart(
      pause !== undefined || mustThrow ? commands.slice(0, half) : commands,
    );
    if (pause === undefined && !(first instanceof Promise)) {
      if (mustThrow) this.#throw();
      return this.#report(commands, first);
    }
    return this.#during("apply", async () => {
      const results = await first;
      await pause;
      if (mustThrow) this.#throw();
      const rest = await this.#applyPart(commands.slice(results.length));
      return this.#report(commands, [...results, ...rest]);
    });
  }

  query(query: unknown): unknown {
    this.#checkIdle("query");
    return this.#machine.query(query);
  }

  snapshot(): Iterable<Uint8Array> {
    this.#checkIdle("snapshot");
    const header = new Uint8Array(this.#headerBytes);
    new DataView(header.buffer).setFloat64(0, this.appliedIndex);
    // Keep the chunks lazy, so that a run can catch a `zeroCopy` snapshot that mixes data from two
    // states.
    return behind(header, this.#machine.snapshot());
  }

  restore(chunks: AsyncIterable<Uint8Array>, last: EntryId): Promise<void> {
    this.#checkIdle("restore");
    if (last.index === 0) this.#watcher.onFirstRestore();
    const header = new Uint8Array(this.#headerBytes);
    return this.#during("restore", async () => {
      const content = await afterHeader(chunks, header);
      await this.#machine.restore(content, last);
      await this.#watcher.pause("restore");
      this.appliedIndex = this.unwrap(header).appliedIndex;
      if (this.#watcher.process.isAlive) this.#watcher.onRestore(this.appliedIndex);
    });
  }

  /** Returns a snapshot of the user's state machine, without the header. */
  state(): Uint8Array {
    return snapshotBytes(this.#machine.snapshot());
  }

  /** Splits the output of {@link snapshot} into the applied index and the user's content. */
  unwrap(snapshot: Uint8Array): { readonly appliedIndex: number; readonly content: Uint8Array } {
    const appliedIndex = new DataView(snapshot.buffer, snapshot.byteOffset).getFloat64(0);
    return { appliedIndex, content: snapshot.subarray(this.#headerBytes) };
  }

  get #headerBytes(): number {
    return INDEX_BYTES + this.#watcher.ballastBytes;
  }

  #applyPart(commands: Commands): Results | Promise<Results> {
    const noteFailure = (error: unknown): never => {
      this.failure = error;
      throw error;
    };
    try {
      const results = commands.length === 0 ? [] : applyCommands(this.#machine, commands);
      return results instanceof Promise ? results.catch(noteFailure) : results;
    } catch (error) {
      return noteFailure(error);
    }
  }

  #report(commands: Commands, results: Results): Results {
    const { process, onApply } = this.#watcher;
    this.appliedIndex = commands.at(-1)?.index ?? this.appliedIndex;
    if (process.isAlive) {
      commands.forEach((command, position) => onApply(command, results[position]));
    }
    return results;
  }

  #throw(): never {
    this.#watcher.onThrow();
    throw new Error("simulated: the state machine ran out of memory");
  }

  /**
   * Marks a call as in progress while `work` runs. If the call fails it stays marked, because it
   * has left the state partially updated.
   */
  async #during<Value>(call: SlowCall, work: () => Promise<Value>): Promise<Value> {
    this.running = call;
    const value = await work();
    this.running = undefined;
    return value;
  }

  #checkIdle(method: string): void {
    const { process, onOverlap } = this.#watcher;
    if (this.running !== undefined && process.isAlive) onOverlap(method, this.running);
  }
}

/**
 * Yields `header` followed by the content. This can't be a generator, because `return` has to reach
 * the content's iterator even if `next` has never been called.
 */
function behind(header: Uint8Array, content: SnapshotContent): Iterable<Uint8Array> {
  const chunks = snapshotChunks(content);
  const unread: IteratorResult<Uint8Array>[] = [{ value: header }];
  const iterator: Iterator<Uint8Array> = {
    next: () => unread.shift() ?? chunks.next(),
    return: () => chunks.return?.() ?? { done: true, value: undefined },
  };
  return { [Symbol.iterator]: () => iterator };
}

/**
 * Reads the leading bytes into `header` and returns the rest. The header is read eagerly because a
 * buggy state machine might not consume any chunks.
 */
async function afterHeader(
  chunks: AsyncIterable<Uint8Array>,
  header: Uint8Array,
): Promise<AsyncIterable<Uint8Array>> {
  const iterator = chunks[Symbol.asyncIterator]();
  let surplus: Uint8Array = new Uint8Array(0);
  let filledBytes = 0;
  while (filledBytes < header.byteLength) {
    const next = await iterator.next();
    if (next.done === true) break;
    const taken = next.value.subarray(0, header.byteLength - filledBytes);
    header.set(taken, filledBytes);
    filledBytes += taken.byteLength;
    surplus = next.value.subarray(taken.byteLength);
  }
  async function* content(): AsyncGenerator<Uint8Array> {
    let isEmpty = surplus.byteLength === 0;
    if (!isEmpty) yield surplus;
    for await (const chunk of { [Symbol.asyncIterator]: () => iterator }) {
      isEmpty = false;
      yield chunk;
    }
    // Like a real node, pass an empty snapshot as one empty chunk.
    if (isEmpty) yield new Uint8Array(0);
  }
  return content();
}
