// Drives the state machine on the application thread, which can lag behind the worker.
//
// The worker doesn't wait for entries to be applied (see remote-machine.ts). Most entries are
// applied as soon as they arrive, but some have to wait, for example for disk space. When that
// happens, everything that depends on the entry is queued here in order: later entries, snapshots
// and call results.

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

/** Work that's waiting for the state machine. Exactly one of `run` and `onStop` is called. */
export type Task = { readonly run: () => void; readonly onStop?: (error: StopError) => void };
type StopError = (outcome: Outcome) => Error;

type ReplicaParts = {
  readonly machine: DurableStateMachine<Call, unknown, undefined>;
  readonly onApplied: () => void;
  /**
   * Called if `apply` fails and leaves the state partially applied. This callback must call `stop`.
   */
  readonly onFailed: (error: unknown) => void;
};

export class LocalReplica {
  /**
   * The last entry known to have been applied. The worker only sends entries that contain commands.
   */
  last: EntryId = { index: 0, term: 0 };
  readonly #parts: ReplicaParts;
  readonly #tasks = new Set<Task>();
  /** True while the state is partially applied, and permanently after a failure. */
  #isBusy = false;
  #applying: Promise<void> | undefined;
  #stopError: StopError | undefined;

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
  }

  /** True if every entry received from the worker has been fully applied. */
  get isCurrent(): boolean {
    return !this.#isBusy && this.#tasks.size === 0 && this.#stopError === undefined;
  }

  /**
   * Runs a task once all the entries received so far have been applied, synchronously if possible.
   */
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

  /** Must only be called from a task, or while `isCurrent` is true. */
  query(query: Call): unknown {
    return this.#parts.machine.query(query);
  }

  /**
   * Advances `last` to the given position. The entries in between must not contain any commands.
   */
  advanceTo({ index, term }: EntryId): void {
    if (index > this.last.index) this.last = { index, term };
  }

  /**
   * Stops starting new work. Resolves once any in-progress `apply` has finished using the files.
   */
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
        // Delay the rejection so that it doesn't reach the worker before `close` does. Otherwise
        // the Raft node would fail instead of closing cleanly.
        onStop: (stopped) => void this.#untilBatchEnds().then(() => reject(stopped("none"))),
      });
    });
  }

  async #apply(commands: readonly CommittedCommand[]): Promise<void> {
    this.#isBusy = true;
    try {
      const results = applyCommands(this.#parts.machine, commands);
      // Only `await` if the result is a promise. Otherwise the callers of these commands would
      // resume first and find the replica still busy.
      const isSlow = results instanceof Promise;
      if (isSlow) await results;
      this.#finish(commands.at(-1) ?? this.last);
      if (isSlow) this.#runTasks();
    } catch (error) {
      // Fail immediately rather than waiting for the error to reach the worker, because watches
      // could read the partially applied state in the meantime.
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
