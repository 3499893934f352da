// The state machine in the application's thread, which may be behind the worker.
//
// The worker does not wait until an entry is applied: see remote-machine.ts. Most entries are
// applied as they arrive, but some wait, for example for space on the disk. Everything that assumes
// such an entry then waits here, in order: later entries, snapshots, and the results of calls.

import type {
  CommittedCommand,
  DurableStateMachine,
  EntryId,
  Outcome,
  SnapshotPosition,
  StoredSnapshot,
} from "@quorate/contracts";
import { applyCommands } from "@quorate/contracts/internal";
import type { Call } from "@quorate/state";

/** Work that waits for the machine. Exactly one of its functions is called. */
export type Task = { readonly run: () => void; readonly onStop?: (error: StopError) => void };
type StopError = (outcome: Outcome) => Error;

type ReplicaParts = {
  readonly machine: DurableStateMachine<Call, unknown, undefined>;
  readonly onApplied: () => void;
  /** Called if `apply` has left the state incomplete. It must call `stop`. */
  readonly onFailed: (error: unknown) => void;
};

export class LocalReplica {
  /** The last entry that is known to be applied. The worker sends only entries with commands. */
  last: EntryId = { index: 0, term: 0 };
  readonly #parts: ReplicaParts;
  readonly #tasks = new Set<Task>();
  /** True while the state is incomplete. It stays true after a failure. */
  #isBusy = false;
  #applying: Promise<void> | undefined;
  #stopError: StopError | undefined;

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
  }

  /** True if the state is complete, and has all entries that the worker has sent. */
  get isCurrent(): boolean {
    return !this.#isBusy && this.#tasks.size === 0 && this.#stopError === undefined;
  }

  /** Runs a task after the entries that have arrived, if possible at once. */
  add(task: Task): void {
    if (this.#stopError !== undefined) task.onStop?.(this.#stopError);
    else if (this.isCurrent) task.run();
    else this.#tasks.add(task);
  }

  remove(task: Task): void {
    this.#tasks.delete(task);
  }

  apply(commands: readonly CommittedCommand[]): Promise<void> {
    return this.#inOrder(() => {
      this.#applying = this.#apply(commands);
      return this.#applying;
    });
  }

  persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    return this.#inOrder(async () => this.#parts.machine.persist(position));
  }

  install(snapshot: StoredSnapshot): Promise<void> {
    return this.#inOrder(async () => {
      this.#isBusy = true;
      await this.#parts.machine.install(snapshot);
      this.#finish(snapshot);
      this.#runTasks();
    });
  }

  /** Call it only in a task, or while `isCurrent` is true. */
  query(query: Call): unknown {
    return this.#parts.machine.query(query);
  }

  /** Records that the entries between `last` and this position have no commands. */
  advanceTo({ index, term }: EntryId): void {
    if (index > this.last.index) this.last = { index, term };
  }

  /** Begins no more work. Resolves when an `apply` in progress no longer uses the files. */
  async stop(errorOf: StopError): Promise<void> {
    this.#stopError ??= errorOf;
    for (const task of this.#tasks) task.onStop?.(errorOf);
    this.#tasks.clear();
    await this.#untilBatchEnds();
  }

  async #untilBatchEnds(): Promise<void> {
    await this.#applying?.catch(() => {});
  }

  #inOrder<Value>(work: () => Promise<Value>): Promise<Value> {
    if (this.isCurrent) return work();
    return new Promise((resolve, reject) => {
      this.add({
        run: () => resolve(work()),
        // The error must not reach the worker before `close`, or its node would fail instead.
        onStop: (stopped) => void this.#untilBatchEnds().then(() => reject(stopped("none"))),
      });
    });
  }

  async #apply(commands: readonly CommittedCommand[]): Promise<void> {
    this.#isBusy = true;
    try {
      const results = applyCommands(this.#parts.machine, commands);
      // An unconditional `await` would let the callers of these commands continue first, and they
      // would find the replica still busy.
      const isSlow = results instanceof Promise;
      if (isSlow) await results;
      this.#finish(commands.at(-1) ?? this.last);
      if (isSlow) this.#runTasks();
    } catch (error) {
      // Fail at once. Until the worker had the error, watches would read the incomplete state.
      this.#parts.onFailed(error);
      throw error;
    }
  }

  #finish(position: EntryId): void {
    this.#isBusy = false;
    this.advanceTo(position);
    this.#parts.onApplied();
  }

  #runTasks(): void {
    for (const task of this.#tasks) {
      if (this.#isBusy) return;
      this.#tasks.delete(task);
      task.run();
    }
  }
}
