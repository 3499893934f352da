// One node's copy of a replicated state. It joins the engine for tables, the call layer above
// that engine, and the watches. The Raft node drives it as its state machine.

import {
  type Clock,
  type CommittedCommand,
  type Condition,
  type DurableStateMachine,
  type EntryId,
  type Incident,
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
import { LongWork } from "../worker/long-work.ts";
import { diagnosticsOf, type StateDiagnostics } from "./diagnostics.ts";
import { type Job, nameOfLocksIn, readJobs } from "./jobs.ts";

export type ReplicatedStateParts = GuardOptions & {
  readonly limits: StateLimits;
  readonly clock: Clock;
  readonly wallClock: () => number;
  readonly random: Random;
  /** A second engine. It may bring the object through which the worker supervises its work. */
  readonly database?: (Engine & { readonly longWork?: LongWork }) | undefined;
  /** Wraps all code of the user: commands, queries, migrations and `onRestore`. */
  readonly around?: (<T>(run: () => T) => T) | undefined;
  readonly onCommandFailed: (failure: CommandFailure) => void;
  readonly onCondition: (condition: Condition) => void;
  readonly onIncident?: (incident: Incident) => void;
};

/** The size of a state. */
export type StateSize = ResultsSize & {
  /** The number of keys in all tables. */
  readonly keys: number;
  /** The memory of all records, which `maxStateBytes` limits. */
  readonly bytes: number;
};

/** The runs of one command on this node, and the size of their writes and results. */
export type CommandEffects = { runs: number; sizeBytes: number };

/** One node's copy of the state: its records, sessions, limits and watches. */
export class ReplicatedState implements StateMachine<Call, unknown, undefined> {
  readonly zeroCopy = true;
  /** The limits of this node, which apply while it leads. */
  readonly limits: StateLimits;
  readonly diagnostics: StateDiagnostics = diagnosticsOf(this);
  readonly tables: TableEngine;
  /** The name of `locks.state` among the definitions, if the state has it. */
  readonly nameOfLocks: string | undefined;
  readonly database: Engine | undefined;
  readonly layer: CallLayer;
  readonly longWork: LongWork;
  /** Returns the cluster id, which cursors contain. The node sets it before the first watch. */
  clusterId = (): string | undefined => undefined;
  /** A database sets this function, because it has watches of its own. */
  isDatabaseWatched = (): boolean => false;
  /** True if the records come from a snapshot, and not only from the entries of the log. */
  isFromSnapshot = false;
  readonly #engines: readonly Engine[];
  readonly #queries: QueryGuard;
  readonly #effects = new Map<string, CommandEffects>();
  readonly #watches: TableWatches;
  /**
   * The hashes of the engines at the node's `lastApplied`, while a snapshot or a slow `apply` is
   * partly applied. The present hashes are those of no index, so a healthy node would look
   * corrupted to an operator who compares it with another.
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

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "ReplicatedState";
  }

  /** The reason for which this node rejects all writes as the leader, if there is one. */
  get rejection(): QuorateError | undefined {
    return this.layer.rejection;
  }

  /** `QUORATE_STATE_DIVERGED` as long as the records differ from those of the leader. */
  get divergence(): Condition | undefined {
    return this.tables.divergence;
  }

  /** `QUORATE_RELEASE_OUTDATED` if this release lacks a breaking migration that has begun. */
  get outdated(): QuorateError | undefined {
    return this.tables.outdated;
  }

  /** The runs of each command since the start. Only the leader runs commands. */
  get effects(): ReadonlyMap<string, Readonly<CommandEffects>> {
    return this.#effects;
  }

  /** True while a snapshot or a slow `apply` is in progress. */
  get isPartlyApplied(): boolean {
    return this.#hashesBefore !== undefined;
  }

  /** Returns the machine that the Raft node drives. */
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

  /** Returns undefined for each entry, because the call layer responds to the callers itself. */
  apply(entries: readonly CommittedCommand[]): undefined[] | Promise<undefined[]> {
    if (this.#isInUserCode) return this.#applyLater(entries);
    const results = entries.map(() => undefined);
    // Only a database applies asynchronously.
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
   * Serves a query. Throws `QUORATE_NOT_DEFINED/query`, `QUORATE_INPUT_INVALID/notPlainData`, or
   * its own error.
   */
  query(call: Call): unknown {
    this.noteRead();
    return this.#read(call);
  }

  /** Keeps a worker from collecting entries, which would make stale reads older. */
  noteRead(): void {
    this.#wasRead = true;
  }

  /** Returns true if the state has a watch, or was read since the previous call. */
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
   * Serves a query now and whenever its result changes. Returns a function that ends the watch.
   */
  watch(call: Call, watcher: Watcher): () => void {
    return this.#watches.add(call, watcher);
  }

  /** Returns 16 hexadecimal digits that are equal on nodes with equal `lastApplied`. */
  stateHash(): string {
    const hashes = this.#hashesBefore ?? this.#presentHashes();
    const combined = hashes.reduce((all, hash) => all ^ BigInt(`0x${hash}`), 0n);
    return combined.toString(16).padStart(16, "0");
  }

  /** Returns the first jobs by name, or no jobs while this node cannot serve queries. */
  jobs(): readonly Job[] {
    const canRead = !this.#isRestoring && this.outdated === undefined;
    if (this.nameOfLocks === undefined || !canRead) return [];
    return readJobs(this, this.nameOfLocks);
  }

  size(): StateSize {
    return { ...this.tables.size, ...this.layer.size };
  }

  /** Returns the limit that makes this node reject writes while it leads, if any. */
  reachedLimit(): "maxStateBytes" | "maxResultBytes" | undefined {
    if (this.tables.isFull) return "maxStateBytes";
    return this.layer.size.resultBytes >= this.limits.maxResultBytes ? "maxResultBytes" : undefined;
  }

  /** Ends the timers of the watches. */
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
   * Applies the entries after the user's code has returned.
   *
   * A command or query may call its own node, whose methods first apply the committed entries. The
   * records must not change during that code: its scans would skip keys, or read freed memory.
   */
  async #applyLater(entries: readonly CommittedCommand[]): Promise<undefined[]> {
    await Promise.resolve();
    // A time limit ends a command without running `finally`.
    this.#isInUserCode = false;
    return this.apply(entries);
  }

  /** A new node stores the cluster id a moment after its first contact with the leader. */
  #knownClusterId(): string {
    const clusterId = this.clusterId();
    if (clusterId !== undefined) return clusterId;
    const message = "this node has not stored the id of its cluster yet";
    throw new QuorateError({ code: "QUORATE_NO_LEADER", message });
  }

  /** Callers cannot make the map grow, because an unknown command does not run. */
  #countRun(path: string, effectBytes: number): void {
    const effects = this.#effects.get(path) ?? { runs: 0, sizeBytes: 0 };
    if (effects.runs === 0) this.#effects.set(path, effects);
    effects.runs += 1;
    effects.sizeBytes += effectBytes;
  }
}
