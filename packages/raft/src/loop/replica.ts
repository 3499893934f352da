// Applies committed entries to the state machine and tracks the last applied position.
//
// The state machine only does one thing at a time. While it's asynchronously applying entries or
// installing a snapshot, any other work for it is queued here.

import type { DurableStateMachine, SnapshotPosition, StoredSnapshot } from "@quorate/contracts";
import { inEmptyContext, applyCommands } from "@quorate/contracts/internal";
import type { Entry, EntryId } from "@quorate/core";
import type { Consistency, Queried } from "../api.ts";
import { failureOf } from "../errors.ts";
import type { Blocking } from "../snapshots/blocking.ts";
import { CommittedEntries } from "./committed-entries.ts";
import type { Loop } from "./loop.ts";

/** The parts of the node that the replica depends on. */
type Host<Result> = {
  readonly loop: Pick<Loop, "clock" | "scheduleTurn">;
  /** False if the guard passes commands to the user's state machine one at a time. */
  readonly takesBatches: boolean;
  readonly blocking: Blocking | undefined;
  /**
   * Runs `work` as an input to the main loop, unless the node has stopped. If `work` throws, the
   * node stops.
   */
  readonly resume: (work: () => void) => void;
  /** Returns the highest index that can be applied right now. Later entries are held back. */
  readonly applyLimit: () => number;
  /** Called for each applied entry. `result` is only set for commands. */
  onEntry(entry: Entry, result: Result | undefined): void;
  readonly onApplied: (entries: readonly Entry[]) => void;
  readonly onInstalled: (index: number) => void;
  /** Called between asynchronous tasks, when the state machine is free to serve queries. */
  readonly onIdle: () => void;
};

/** Work that's queued until the state machine is free. */
type Task = { readonly run: () => void; readonly onStop?: (error: Error) => void };

/** Applies committed entries, installs snapshots and serves queries. */
export class Replica<Query, QueryResult, Result> {
  readonly machine: DurableStateMachine<Query, QueryResult, Result>;
  /**
   * The last entry applied to the state machine. While a snapshot is being installed, the core is
   * ahead of this position.
   */
  last: EntryId;
  /**
   * True while `apply` or `install` is running, during which the state machine must not be called.
   */
  isBusy = false;
  readonly #host: Host<Result>;
  /** The entries waiting to be applied. The core won't deliver any more until these are done. */
  readonly #committed: CommittedEntries;
  /** Holds at most one install, followed by at most one `persist`. */
  #tasks: Task[] = [];
  #applying: Promise<void> | undefined;
  #applyingSinceMs: number | undefined;
  /**
   * True while a state machine without `zeroCopy` is persisting. It can still serve queries, but
   * must not be modified.
   */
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

  /** Queues committed entries for {@link apply}. */
  enqueue(entries: readonly Entry[]): void {
    if (entries.length > 0 && !this.isStopped) this.#committed.replace(entries);
  }

  /**
   * Applies the queued entries, unless the state machine is busy. If its `apply` is asynchronous,
   * this returns before they've been applied.
   */
  apply(): void {
    // Guard against reentrancy. If the state machine calls back into its node, this method runs
    // again and would apply later entries out of order.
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
   * Replaces the state with a snapshot that the core has accepted, after waiting for any `apply` in
   * progress.
   */
  install(snapshot: StoredSnapshot, onDone: () => void): void {
    // Drop any queued entries, since the snapshot covers everything that the core has delivered so
    // far.
    this.#committed.replace([]);
    const finish = (): void => {
      this.last = { index: snapshot.index, term: snapshot.term };
      this.#host.onInstalled(snapshot.index);
      onDone();
    };
    // Run the install ahead of any queued `persist`. The current state's position is no longer in
    // the log, so it can't be snapshotted.
    this.#tasks.unshift({ run: () => void this.#stayBusy(this.#install(snapshot), finish) });
    this.#runTasks();
  }

  /**
   * Persists the current state. Unless the state machine has `zeroCopy` set, no commands are
   * applied until this finishes. A typical `persist` opens a file before it reads the state, so
   * commands applied in between would end up in the snapshot and then be applied a second time
   * after a restart.
   */
  persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    const { loop, blocking } = this.#host;
    const startMs = loop.clock.now();
    const onUnblocked = (): void => {
      blocking?.record(loop.clock.now() - startMs);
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

  /** Runs `work` as soon as the state machine is idle, which may be immediately. */
  whenIdle<Value>(work: () => Promise<Value>): Promise<Value> {
    if (this.#stopError !== undefined) return Promise.reject(this.#stopError);
    if (!this.isBusy && this.#tasks.length === 0) return work();
    return new Promise((resolve, reject) => {
      this.#tasks.push({ run: () => resolve(work()), onStop: reject });
    });
  }

  /** How long the current asynchronous `apply` has been running, or 0 if there isn't one. */
  get applyingMs(): number {
    if (this.#applyingSinceMs === undefined) return 0;
    return this.#host.loop.clock.now() - this.#applyingSinceMs;
  }

  /**
   * Runs a query against the current state. Any error thrown by the state machine is propagated.
   */
  serve(query: Query, consistency: Consistency): Queried<QueryResult> {
    const { index, term } = this.last;
    const result = inEmptyContext(() => this.machine.query(query));
    return { result, index, term, consistency };
  }

  /** Stops accepting work and rejects anything that's still queued. */
  stop(error: Error): void {
    this.#stopError = error;
    this.#committed.replace([]);
    for (const task of this.#tasks.splice(0)) task.onStop?.(error);
  }

  /**
   * Closes the snapshot store, after waiting for any `apply` in progress because it may be using
   * the store's files.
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

  /** Marks the state machine as busy until `work` finishes. If `work` fails, the node stops. */
  #stayBusy<Value>(work: Promise<Value>, finish: (value: Value) => void): Promise<void> {
    const { resume, onIdle } = this.#host;
    this.isBusy = true;
    const onDone = (value: Value): void => {
      this.isBusy = false;
      finish(value);
      // Serve reads before starting the next task. Otherwise, under constant load, they would never
      // find the state machine idle.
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
