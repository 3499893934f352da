// One node's replica of the state. It ties together the table engine, the call layer on top of it
// and the watches, and serves as the Raft node's state machine.

import {
  type Clock,
  type CommittedCommand,
  type Condition,
  type DurableStateMachine,
  type EntryId,
  QuorateError,
  type Random,
  type SnapshotParts,
  type StateMachine,
} from "@quorate/contracts";
import { withSnapshots } from "@quorate/raft/internal";
import type { Call, CommandFailure, Engine, State, StateLimits } from "@quorate/state";
import { TableEngine, TableWatches, type Watcher } from "@quorate/state/internal";
import { CallLayer } from "../calls/call-layer.ts";
import type { ResultsSize } from "../calls/committed/result-cache.ts";
import type { GuardOptions } from "../calls/poison-guard/poison-guard.ts";
import { QueryGuard } from "../calls/poison-guard/query-guard.ts";
import { LongWork } from "../blocking/long-work.ts";
import { diagnosticsOf, type StateDiagnostics } from "./diagnostics.ts";
import { type Job, nameOfLocksIn, readJobs } from "./jobs.ts";

export type ReplicatedStateParts = GuardOptions & {
  readonly limits: StateLimits;
  readonly clock: Clock;
  readonly wallClock: () => number;
  readonly random: Random;
  /**
   * An optional second engine. It can supply its own `LongWork`, which the worker uses to supervise
   * the engine's work.
   */
  readonly database?: (Engine & { readonly longWork?: LongWork }) | undefined;
  /** Wraps every call into user code: commands, queries, migrations and `onRestore`. */
  readonly around?: (<T>(run: () => T) => T) | undefined;
  readonly onCommandFailed: (failure: CommandFailure) => void;
  readonly onCondition: (condition: Condition) => void;
};

/** Size statistics for the replicated state. */
export type StateSize = ResultsSize & {
  /** The total number of keys across all tables. */
  readonly keys: number;
  /** The memory used by all records, which is limited by `maxStateBytes`. */
  readonly bytes: number;
};

/** How many times a command has run on this node, and the total size of its writes and results. */
export type CommandEffects = { runs: number; sizeBytes: number };

/** One node's replica of the state, including its records, sessions, limits and watches. */
export class ReplicatedState implements StateMachine<Call, unknown, undefined> {
  readonly zeroCopy = true;
  /** This node's limits, which only apply while it's the leader. */
  readonly limits: StateLimits;
  readonly diagnostics: StateDiagnostics = diagnosticsOf(this);
  readonly tables: TableEngine;
  /** The name that `locks.state` is registered under, if the state includes it. */
  readonly nameOfLocks: string | undefined;
  readonly database: Engine | undefined;
  readonly layer: CallLayer;
  readonly longWork: LongWork;
  /** Returns the cluster ID to embed in cursors. The node sets this before any watch starts. */
  clusterId = (): string | undefined => undefined;
  /** Overridden by the database, which tracks its watches separately. */
  isDatabaseWatched = (): boolean => false;
  /**
   * True if the records were restored from a snapshot rather than built entirely from log entries.
   */
  isFromSnapshot = false;
  readonly #engines: readonly Engine[];
  readonly #queries: QueryGuard;
  readonly #effects = new Map<string, CommandEffects>();
  readonly #watches: TableWatches;
  /**
   * The engines' hashes as of `lastApplied`, saved while a snapshot install or slow `apply` is in
   * progress. During that time the live hashes don't correspond to any log index, so a healthy node
   * would look corrupted to an operator comparing it with another.
   */
  #hashesBefore: readonly string[] | undefined;
  #wasRead = false;
  #isRestoring = false;
  #isInUserCode = false;

  constructor(state: State, parts: ReplicatedStateParts) {
    const { limits, clock, around = (run) => run(), onCommandFailed, onCondition } = parts;
    this.limits = limits;
    this.longWork = parts.database?.longWork ?? new LongWork(clock);
    this.#queries = new QueryGuard({ ...parts, longWork: this.longWork });
    this.tables = new TableEngine(state, {
      limits,
      onCommandFailed,
      storesTableNames: true,
      onAlarm: onCondition,
      onStart: (path) => {
        this.longWork.begin({ kind: "command" });
        this.longWork.setName(path);
      },
      onRun: (path, effectBytes) => {
        this.longWork.end();
        this.#countRun(path, effectBytes);
      },
      around: (run) => this.#runUserCode(around, run),
    });
    this.nameOfLocks = nameOfLocksIn(state);
    this.database = parts.database;
    this.#engines = parts.database ? [this.tables, parts.database] : [this.tables];
    this.layer = new CallLayer({ ...parts, engines: this.#engines });
    this.#watches = new TableWatches(this.tables, {
      clock,
      query: (call, observer) => this.#read(call, observer),
      clusterId: () => this.#knownClusterId(),
      lastApplied: () => this.layer.lastIndex,
      canRead: () => !this.#isRestoring,
    });
  }

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "ReplicatedState";
  }

  /**
   * The `QUORATE_STATE_DIVERGED` condition, which is set while this node's records differ from the
   * leader's.
   */
  get divergence(): Condition | undefined {
    return this.tables.divergence;
  }

  /**
   * A `QUORATE_RELEASE_OUTDATED` error if this release is missing a breaking migration that has
   * already started.
   */
  get outdated(): QuorateError | undefined {
    return this.tables.outdated;
  }

  /** Set if this release is outdated or seems to have renamed a table, and so can't serve calls. */
  get refusal(): QuorateError | undefined {
    return this.tables.refusal;
  }

  /** Per-command statistics since the node started. Commands only run on the leader. */
  get effects(): ReadonlyMap<string, Readonly<CommandEffects>> {
    return this.#effects;
  }

  /** True while a snapshot install or slow `apply` is in progress. */
  get isPartlyApplied(): boolean {
    return this.#hashesBefore !== undefined;
  }

  /** Wraps this state as the durable state machine that the Raft node drives. */
  makeDurable(parts: SnapshotParts): DurableStateMachine<Call, unknown, undefined> {
    const durable = this.database?.makeDurable?.(this, parts) ?? withSnapshots(this, parts);
    return {
      zeroCopy: true,
      snapshots: durable.snapshots,
      apply: (commands) => durable.apply(commands),
      query: (call) => durable.query(call),
      persist: (position) => durable.persist(position),
      install: async (snapshot) => {
        this.#hashesBefore = this.#presentHashes();
        await durable.install(snapshot);
        this.#hashesBefore = undefined;
      },
    };
  }

  /**
   * Applies committed entries. Each result is undefined, because the call layer responds to callers
   * directly.
   */
  apply(entries: readonly CommittedCommand[]): undefined[] | Promise<undefined[]> {
    if (this.#isInUserCode) return this.#applyLater(entries);
    const results = entries.map(() => undefined);
    // The hashes only need saving if there's a database, since no other engine applies
    // asynchronously.
    const hashes = this.database && this.#presentHashes();
    const applying = this.layer.apply(entries);
    if (applying === undefined) return results;
    this.#hashesBefore = hashes;
    return applying.then(() => {
      this.#hashesBefore = undefined;
      return results;
    });
  }

  /**
   * Runs a query. Throws `QUORATE_NOT_DEFINED/query`, `QUORATE_INPUT_INVALID/notPlainData`, or
   * whatever the query itself throws.
   */
  query(call: Call): unknown {
    this.noteRead();
    return this.#read(call);
  }

  /**
   * Records that the state is being read, so that the worker doesn't hold entries back for
   * batching, which would make stale reads even staler.
   */
  noteRead(): void {
    this.#wasRead = true;
  }

  /** Returns true if the state is being watched or has been read since the last call. */
  takeIsRead(): boolean {
    const wasRead = this.#wasRead;
    this.#wasRead = false;
    return wasRead || this.#watches.size > 0 || this.isDatabaseWatched();
  }

  snapshot(): Iterable<Uint8Array> {
    return this.layer.snapshot();
  }

  async restore(chunks: AsyncIterable<Uint8Array>, last: EntryId): Promise<void> {
    this.#isRestoring = true;
    this.isFromSnapshot = true;
    await this.layer.restore(chunks, last);
    this.#isRestoring = false;
    this.#watches.replaced();
  }

  /**
   * Runs a query and notifies the watcher immediately, then again whenever the result changes.
   * Returns a function that stops the watch.
   */
  watch(call: Call, watcher: Watcher): () => void {
    return this.#watches.add(call, watcher);
  }

  /**
   * Returns a hash of the state as 16 hex digits. Nodes with the same `lastApplied` should have the
   * same hash.
   */
  stateHash(): string {
    const hashes = this.#hashesBefore ?? this.#presentHashes();
    const combined = hashes.reduce((all, hash) => all ^ BigInt(`0x${hash}`), 0n);
    return combined.toString(16).padStart(16, "0");
  }

  /**
   * Returns the first page of jobs in name order, or an empty list if this node can't currently
   * serve queries.
   */
  jobs(): readonly Job[] {
    const canRead = !this.#isRestoring && this.refusal === undefined;
    if (this.nameOfLocks === undefined || !canRead) return [];
    return readJobs(this, this.nameOfLocks);
  }

  size(): StateSize {
    return { ...this.tables.size, ...this.layer.size };
  }

  /**
   * Returns the limit that has been reached, if any. While it's the leader, this node rejects
   * writes because of that limit.
   */
  reachedLimit(): "maxStateBytes" | "maxResultBytes" | undefined {
    if (this.tables.isFull) return "maxStateBytes";
    return this.layer.areResultsFull ? "maxResultBytes" : undefined;
  }

  /** Cancels the watches' timers. */
  close(): void {
    this.#watches.close();
  }

  #presentHashes(): readonly string[] {
    return this.#engines.map(({ hash }) => hash);
  }

  #read(call: Call, observer?: Parameters<TableEngine["read"]>[2]): unknown {
    const read = () => this.tables.read(call, this.layer.queryContext(), observer);
    return this.#queries.run(call, read);
  }

  #runUserCode<T>(around: (run: () => T) => T, run: () => T): T {
    const wasInUserCode = this.#isInUserCode;
    this.#isInUserCode = true;
    try {
      return around(run);
    } finally {
      this.#isInUserCode = wasInUserCode;
    }
  }

  /**
   * Defers applying entries until the running user code has returned.
   *
   * A command or query can call methods on its own node, and those methods start by applying any
   * committed entries. If the records changed while user code was running, its scans could skip
   * keys or read freed memory.
   */
  async #applyLater(entries: readonly CommittedCommand[]): Promise<undefined[]> {
    await Promise.resolve();
    // Reset the flag here, because a command that hits its time limit is terminated without running
    // `finally` blocks.
    this.#isInUserCode = false;
    return this.apply(entries);
  }

  /**
   * Throws if the cluster ID isn't known yet. A new node only stores the ID shortly after it first
   * hears from the leader.
   */
  #knownClusterId(): string {
    const clusterId = this.clusterId();
    if (clusterId !== undefined) return clusterId;
    const message = "this node hasn't stored its cluster ID yet";
    throw new QuorateError({ code: "QUORATE_NO_LEADER", message });
  }

  /**
   * Updates a command's statistics. Unknown commands never run, so callers can't grow the map
   * without bound.
   */
  #countRun(path: string, effectBytes: number): void {
    const effects = this.#effects.get(path) ?? { runs: 0, sizeBytes: 0 };
    if (effects.runs === 0) this.#effects.set(path, effects);
    effects.runs += 1;
    effects.sizeBytes += effectBytes;
  }
}
