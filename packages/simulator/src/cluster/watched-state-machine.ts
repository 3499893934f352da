// Wraps the user's state machine, to report its calls to the checkers and to delay or fail some of
// them.
//
// The wrapper puts a header in front of each snapshot. The header has the last applied index, which
// reveals a snapshot that is stored under a wrong index. It also has padding, so that a small state
// needs many chunks.

import type { CommittedCommand, EntryId, SnapshotContent, StateMachine } from "@quorate/contracts";
import {
  applyCommands,
  guardMachine,
  snapshotBytes,
  snapshotChunks,
} from "@quorate/contracts/internal";

/** The size of the applied index at the start of a snapshot's header. */
const INDEX_BYTES = 8;

/** The simulator passes queries and results on without reading them. */
type Machine = StateMachine<unknown, unknown, unknown>;
type Commands = readonly CommittedCommand[];
type Results = readonly unknown[];

/** The methods of a state machine that may be asynchronous. */
export type SlowCall = "apply" | "restore";

type Watcher = {
  /** The size of the padding in the header of every snapshot. */
  readonly ballastBytes: number;
  /** The calls of a process that has crashed are not reported. */
  readonly process: { readonly isAlive: boolean };
  /** Returns a promise for the end of a pause within this call, or undefined for no pause. */
  readonly pause: (call: SlowCall) => Promise<void> | undefined;
  readonly onApply: (command: CommittedCommand, result: unknown) => void;
  /** Called when a start without a snapshot begins to restore the initial state. */
  readonly onFirstRestore: () => void;
  readonly onRestore: (appliedIndex: number) => void;
  /** Called before the wrapper throws because of `throwsNext`. */
  readonly onThrow: () => void;
  /** Called if the node calls `method` while an asynchronous call is still in progress. */
  readonly onOverlap: (method: string, running: SlowCall) => void;
};

export class WatchedStateMachine implements Machine {
  /** Checkers identify a command by its array, so the copies are made behind this wrapper. */
  readonly zeroCopy = true;
  /** If true, the next `apply` throws after half of its commands. That half is not reported. */
  throwsNext = false;
  /** The error that the user's state machine threw in `apply`. */
  failure: unknown;
  /** The index of the last command that was reported or restored. */
  appliedIndex = 0;
  /** The asynchronous call that is in progress. */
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
    // The wrapper passes all calls on, so it has the types of `machine`.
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
    // The chunks stay lazy, so that a run detects a `zeroCopy` snapshot that mixes two states.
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

  /** Returns the snapshot of the user's state machine, without a header. */
  state(): Uint8Array {
    return snapshotBytes(this.#machine.snapshot());
  }

  /** Splits the result of {@link snapshot} into its parts. */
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
    throw new Error("simulated: the state machine has run out of memory");
  }

  /** Marks a call as in progress. A failed call stays marked, because it left a partial state. */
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
 * Yields `header`, and then the content. This is not a generator, because `return` must reach the
 * content's iterator even before the first `next`.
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

/** Fills `header` with the first bytes at once, because a faulty machine may read no chunk. */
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
    if (surplus.byteLength > 0) yield surplus;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  return content();
}
