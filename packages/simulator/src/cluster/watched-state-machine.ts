// Wraps the user's state machine, reports its calls, and delays some of them. Its snapshots also
// contain their last index, to detect snapshots that are stored under a wrong one, and padding up
// to the size that a run requires.

import type { CommittedCommand, SnapshotContent, StoredSnapshot } from "@quorate/contracts";
import { snapshotBytes, snapshotPieces, startBatch } from "@quorate/contracts/internal";
import type { StreamingStateMachine } from "@quorate/node";

/** Bytes of the index in front of ballast and state. */
const INDEX_BYTES = 8;

/** The simulation passes queries and results on without looking at them. */
type Machine = StreamingStateMachine<unknown, unknown, unknown>;
type Batch = readonly CommittedCommand[];
type Results = readonly unknown[];

/** The methods of a state machine that may be asynchronous. */
export type SlowCall = "apply" | "restore";

type Watcher = {
  /** Bytes that every snapshot carries besides index and state. */
  readonly ballastBytes: number;
  /** The calls of a process that has crashed are not reported. */
  readonly process: { readonly isAlive: boolean };
  /** Returns the end of a pause in the middle of this call; undefined for no pause. */
  readonly pause: (call: SlowCall) => Promise<void> | undefined;
  readonly onApply: (command: CommittedCommand, result: unknown) => void;
  readonly onRestore: (appliedIndex: number) => void;
  /** Called before it throws on request. */
  readonly onThrow: () => void;
  /** The node has called `method` while the state was changed only in part. */
  readonly onOverlap: (method: string, running: SlowCall) => void;
};

/** A state machine between a node and the user's. */
export class WatchedStateMachine implements Machine {
  /** Set it to throw in the middle of the next batch; the commands before that are not reported. */
  throwsNext = false;
  /** The error of the user's machine during `apply`. */
  failure: unknown;
  /** The index of the last command that was reported or restored. */
  appliedIndex = 0;
  /** The asynchronous call that is in progress. */
  running: SlowCall | undefined;
  #machine: Machine;
  readonly #watcher: Watcher;

  constructor(machine: Machine, watcher: Watcher) {
    this.#machine = machine;
    this.#watcher = watcher;
  }

  /** Wraps another machine of the same kind instead. Call it before the node starts. */
  readonly watch = <Q, A, R>(
    machine: StreamingStateMachine<Q, A, R>,
  ): StreamingStateMachine<Q, A, R> => {
    this.#machine = machine;
    return this as never; // it passes all calls on, so it has the same types
  };

  apply(batch: Batch): Results | Promise<Results> {
    this.#checkIdle("apply");
    const pause = this.#watcher.pause("apply");
    const mustThrow = this.throwsNext && this.#watcher.process.isAlive;
    this.throwsNext = false;
    const half = Math.floor(batch.length / 2);
    const first = this.#applyPart(pause !== undefined || mustThrow ? batch.slice(0, half) : batch);
    if (pause === undefined && !(first instanceof Promise)) {
      if (mustThrow) this.#throw();
      return this.#report(batch, first);
    }
    return this.#during("apply", async () => {
      const results = await first;
      await pause;
      if (mustThrow) this.#throw();
      const rest = await this.#applyPart(batch.slice(results.length));
      return this.#report(batch, [...results, ...rest]);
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
    // Keep the user's chunks, so that a run detects chunks of different states.
    return behind(header, this.#machine.snapshot());
  }

  restore(chunks: AsyncIterable<Uint8Array>, snapshot: StoredSnapshot): Promise<void> {
    this.#checkIdle("restore");
    const header = new Uint8Array(this.#headerBytes);
    const sizeBytes = snapshot.sizeBytes - header.byteLength;
    return this.#during("restore", async () => {
      await this.#machine.restore(afterHeader(chunks, header), { ...snapshot, sizeBytes });
      await this.#watcher.pause("restore");
      this.appliedIndex = this.unwrap(header).appliedIndex;
      if (this.#watcher.process.isAlive) this.#watcher.onRestore(this.appliedIndex);
    });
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

  get #headerBytes(): number {
    return INDEX_BYTES + this.#watcher.ballastBytes;
  }

  #applyPart(commands: Batch): Results | Promise<Results> {
    const noteFailure = (error: unknown): never => {
      this.failure = error;
      throw error;
    };
    try {
      const results = commands.length === 0 ? [] : startBatch(this.#machine, commands);
      return results instanceof Promise ? results.catch(noteFailure) : results;
    } catch (error) {
      return noteFailure(error);
    }
  }

  #report(batch: Batch, results: Results): Results {
    const { process, onApply } = this.#watcher;
    this.appliedIndex = batch.at(-1)?.index ?? this.appliedIndex;
    if (process.isAlive) batch.forEach((command, position) => onApply(command, results[position]));
    return results;
  }

  #throw(): never {
    this.#watcher.onThrow();
    throw new Error("simulated: the state machine has run out of memory");
  }

  /** A call that fails never ends: its state stays incomplete. */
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

/** Yields `header`, then the content. Its `return` reaches the content even before any `next`. */
function behind(header: Uint8Array, content: SnapshotContent): Iterable<Uint8Array> {
  const pieces = snapshotPieces(content)[Symbol.iterator]();
  const unread = [header];
  const iterator: Iterator<Uint8Array> = {
    next() {
      const value = unread.pop();
      return value === undefined ? pieces.next() : { value };
    },
    return: () => pieces.return?.() ?? { done: true, value: undefined },
  };
  return { [Symbol.iterator]: () => iterator };
}

/** Fills `header` with the first bytes of the chunks, and yields the rest. */
async function* afterHeader(
  chunks: AsyncIterable<Uint8Array>,
  header: Uint8Array,
): AsyncGenerator<Uint8Array> {
  let filledBytes = 0;
  for await (const chunk of chunks) {
    const part = chunk.subarray(0, header.byteLength - filledBytes);
    header.set(part, filledBytes);
    filledBytes += part.byteLength;
    if (part.byteLength < chunk.byteLength) yield chunk.subarray(part.byteLength);
  }
}
