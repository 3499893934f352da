// Applies committed entries to the state machine, and keeps the position of the last applied entry.
//
// The machine does one thing at a time. While it applies entries or installs a snapshot
// asynchronously, all other work for the machine waits here.

import type { DurableStateMachine, SnapshotPosition, StoredSnapshot } from "@quorate/contracts";
import { inEmptyContext, applyCommands } from "@quorate/contracts/internal";
import type { Entry, EntryId } from "@quorate/core";
import type { Consistency, Queried } from "../api.ts";
import { failureOf } from "../errors.ts";
import type { Blocking } from "../snapshots/blocking.ts";
import { CommittedEntries } from "./committed-entries.ts";
import type { Loop } from "./loop.ts";

/** The node, as its replica uses it. */
type Host<Result> = {
  readonly loop: Pick<Loop, "clock" | "scheduleTurn">;
  /** False if the guard passes one command at a time to the user's machine. */
  readonly takesBatches: boolean;
  readonly blocking: Blocking | undefined;
  /** Runs `work` as an input, unless the node has stopped. An exception stops the node. */
  readonly resume: (work: () => void) => void;
  /** Returns the last index that may be applied now. Later entries wait. */
  readonly applyLimit: () => number;
  /** Called for each applied entry, with the result if it is a command. */
  onEntry(entry: Entry, result: Result | undefined): void;
  readonly onApplied: (entries: readonly Entry[]) => void;
  readonly onInstalled: (index: number) => void;
  /** Called between two asynchronous tasks, while the machine can serve queries. */
  readonly onIdle: () => void;
};

/** Work that waits for the machine. */
type Task = { readonly run: () => void; readonly onStop?: (error: Error) => void };

/** Applies committed entries, installs snapshots, and responds from the state. */
export class Replica<Query, QueryResult, Result> {
  readonly machine: DurableStateMachine<Query, QueryResult, Result>;
  /** The last entry that is in the state. During an install, the core is ahead of it. */
  last: EntryId;
  /** True while `apply` or `install` is in progress. The machine must not be called then. */
  isBusy = false;
  readonly #host: Host<Result>;
  /** The next entries. The core hands over no further entries until these are applied. */
  readonly #committed: CommittedEntries;
  /** At most one install, and after it at most one `persist`. */
  #tasks: Task[] = [];
  #applying: Promise<void> | undefined;
  #applyingSinceMs: number | undefined;
  /** True while a machine without `zeroCopy` persists. It serves queries, but must not change. */
  #isFrozen = false;
  #isInApply = false;
  #stopError: Error | undefined;

  constructor(
    machine: DurableStateMachine<Query, QueryResult, Result>,
    last: EntryId,
    host: Host<Result>,
  ) {
    this.machine = machine;
    this.last = last;
    this.#host = host;
    this.#committed = new CommittedEntries(host.loop, host);
  }

  get isStopped(): boolean {
    return this.#stopError !== undefined;
  }

  /** Keeps committed entries for {@link apply}. */
  enqueue(entries: readonly Entry[]): void {
    if (entries.length > 0 && !this.isStopped) this.#committed.replace(entries);
  }

  /**
   * Applies the waiting entries, unless the machine is busy. An asynchronous machine ends later.
   */
  apply(): void {
    // If the machine calls its node, this method runs again. The next entries would then overtake.
    if (this.#isInApply) return;
    this.#isInApply = true;
    try {
      while (!this.isBusy && !this.#isFrozen && !this.#committed.isEmpty) {
        const entries = this.#committed.take(this.#host.applyLimit());
        if (entries.length === 0) return;
        this.#applyEntries(entries);
      }
    } finally {
      this.#isInApply = false;
    }
  }

  /**
   * Replaces the state with a snapshot that the core has adopted. Waits for an `apply` in progress.
   */
  install(snapshot: StoredSnapshot, onDone: () => void): void {
    // The snapshot contains every entry that the core has handed over so far.
    this.#committed.replace([]);
    const finish = (): void => {
      this.last = { index: snapshot.index, term: snapshot.term };
      this.#host.onInstalled(snapshot.index);
      onDone();
    };
    // The install goes before a waiting `persist`. The position of the present state is no longer
    // in the log, so that state cannot become a snapshot.
    this.#tasks.unshift({ run: () => void this.#stayBusy(this.#install(snapshot), finish) });
    this.#runTasks();
  }

  /**
   * Makes the present state durable. An ordinary `persist` awaits a file before it reads the state.
   * Commands that were applied meanwhile would be in the snapshot, and take effect again after a
   * restart. So they wait, unless the machine has `zeroCopy`.
   */
  persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    const { loop, blocking } = this.#host;
    const startMs = loop.clock.now();
    const onUnblocked = (): void => {
      blocking?.record("persist", loop.clock.now() - startMs);
      blocking?.end("persist");
    };
    const persisting = inEmptyContext(() => this.machine.persist(position));
    if (this.machine.zeroCopy === true) {
      onUnblocked();
      return persisting;
    }
    this.#isFrozen = true;
    const unfreeze = (): void => {
      onUnblocked();
      this.#isFrozen = false;
      this.#runTasks();
    };
    return Promise.resolve(persisting).finally(() => this.#host.resume(unfreeze));
  }

  /** Calls `work` as soon as the machine is not busy, if possible at once. */
  whenIdle<Value>(work: () => Promise<Value>): Promise<Value> {
    if (this.#stopError !== undefined) return Promise.reject(this.#stopError);
    if (!this.isBusy && this.#tasks.length === 0) return work();
    return new Promise((resolve, reject) => {
      this.#tasks.push({ run: () => resolve(work()), onStop: reject });
    });
  }

  /** The duration of the asynchronous `apply` in progress, or 0. */
  get applyingMs(): number {
    if (this.#applyingSinceMs === undefined) return 0;
    return this.#host.loop.clock.now() - this.#applyingSinceMs;
  }

  /** Responds from the present state. Throws the error that the state machine throws. */
  serve(query: Query, consistency: Consistency): Queried<QueryResult> {
    const { index, term } = this.last;
    const result = inEmptyContext(() => this.machine.query(query));
    return { result, index, term, consistency };
  }

  /** Begins no more work, and rejects the work that waits. */
  stop(error: Error): void {
    this.#stopError = error;
    this.#committed.replace([]);
    for (const task of this.#tasks.splice(0)) task.onStop?.(error);
  }

  /**
   * Waits for an `apply` in progress, which may use the files of the store, and closes the store.
   */
  async close(): Promise<void> {
    if (this.isBusy) await this.#applying;
    await this.machine.snapshots?.close();
  }

  #applyEntries(entries: readonly Entry[]): void {
    const commands = entries.filter(({ kind }) => kind === "command");
    const results = commands.length === 0 ? [] : applyCommands(this.machine, commands);
    if (results instanceof Promise) {
      this.#applyingSinceMs = this.#host.loop.clock.now();
      this.#applying = this.#stayBusy(results, (settled) => this.#finishApply(entries, settled));
      return;
    }
    this.#finishApply(entries, results);
  }

  #finishApply(entries: readonly Entry[], results: readonly Result[]): void {
    this.#applyingSinceMs = undefined;
    let position = 0;
    for (const entry of entries) {
      this.#host.onEntry(entry, entry.kind === "command" ? results[position++] : undefined);
    }
    this.last = entries.at(-1) ?? this.last;
    this.#host.onApplied(entries);
  }

  async #install(snapshot: StoredSnapshot): Promise<void> {
    const announcing = this.#host.blocking?.announce("install", snapshot.sizeBytes);
    if (announcing !== undefined) await announcing;
    if (this.isStopped) return;
    try {
      await inEmptyContext(() => this.machine.install(snapshot));
    } catch (error) {
      throw failureOf(error, "QUORATE_SNAPSHOT_FAILED");
    }
    this.#host.blocking?.end("install");
  }

  /** Keeps other work from the machine until `work` has ended. If it fails, the node stops. */
  #stayBusy<Value>(work: Promise<Value>, finish: (value: Value) => void): Promise<void> {
    const { resume, onIdle } = this.#host;
    this.isBusy = true;
    const onDone = (value: Value): void => {
      this.isBusy = false;
      finish(value);
      // Reads go before the next task. Under constant load they would otherwise never find the
      // machine idle.
      onIdle();
      this.#runTasks();
    };
    const onFailed = (error: unknown): never => {
      throw error;
    };
    return work.then(
      (value) => resume(() => onDone(value)),
      (error: unknown) => resume(() => onFailed(error)),
    );
  }

  #runTasks(): void {
    while (!this.isBusy && !this.#isFrozen && this.#tasks.length > 0) this.#tasks.shift()?.run();
  }
}
