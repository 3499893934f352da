// The port between the call layer of a node and the data that calls change, such as tables.
//
// Only the leader runs calls. The log carries their effects as bytes, and every other node
// applies those bytes without running user code.

import type {
  Condition,
  DurableStateMachine,
  SnapshotParts,
  StateMachine,
} from "@quorate/contracts";
import type { DatabaseStatus } from "./database-status.ts";

/** The values that the call layer passes to a call or a query. */
export type EngineContext = {
  /** For a call, the first unused revision. For a query, the last committed revision. */
  readonly revision: number;
  /** The wall clock of this node, in ms since 1970. It can go backwards. */
  readonly now: number;
  /**
   * The total time for which the cluster has had a leader, in whole ms. It never runs faster than
   * real time.
   */
  readonly elapsedMs: number;
};

/** The result of a call on the leader. The caller receives it after the effects are committed. */
export type EngineRun = {
  /**
   * The encoded result or rejection. The call layer may keep these bytes, so they must not change.
   */
  readonly completion: Uint8Array;
  /** The number of revisions that the call has used: 0 if it wrote nothing. */
  readonly revisions: number;
  /**
   * True for a rejection that depends on the leader's release, such as an unknown command. A leader
   * that runs another release might accept the same call.
   */
  readonly dependsOnRelease?: boolean;
  /**
   * True for a call that has no effect yet, such as a statement of an open transaction. Its caller
   * receives the completion at once. The completion is not logged, so the engine must recognise a
   * retry of the call itself.
   */
  readonly isProvisional?: boolean;
};

/** The first rows of a query, formatted for people. */
export type Inspection = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | null)[])[];
  /** True if the query has further rows. */
  readonly hasMore: boolean;
};

/**
 * Replicated data in two levels: the committed state, and pending writes on top of it.
 *
 * Only the leader has pending writes. They are invisible to `read`, `hash` and `snapshot`. The
 * leader calls `run` for each call of an effect batch, `seal` to get the effects for the log, and
 * `confirm` when that entry is committed. Followers pass the same effects to `apply`.
 */
export type Engine<Query = never, Result = unknown> = {
  /**
   * Returns true if a call must wait, for example for a write lock. The leader keeps such calls in
   * their order, and meanwhile runs other calls.
   */
  isBlocked(request: Uint8Array): boolean;
  /** True if a time limit may end `run` at an arbitrary point. */
  readonly canBeInterrupted: boolean;
  /**
   * Runs a call on top of all pending writes. A failure of the call is returned as its completion.
   * `limitMs` is the time for which the caller allows the call to block the leader, if it sets one.
   */
  run(request: Uint8Array, context: EngineContext, limitMs?: number): EngineRun;
  /**
   * The earliest `elapsedMs` at which `runDue` has work, including work that pending writes have
   * scheduled. Infinity if no work is scheduled.
   */
  readonly nextDueMs: number;
  /** Does a bounded part of the work that is due. Returns the number of revisions used. */
  runDue(context: EngineContext): number;
  /**
   * Runs once before the first call of a restored cluster. `restoredAt` is the time of the restore,
   * in ms since 1970. Returns the number of revisions used.
   *
   * If this method throws, the cluster rejects writes.
   */
  runRestore(restoredAt: number, context: EngineContext): number;
  /** The size of the effects since the last `seal`. */
  readonly unsealedBytes: number;
  /**
   * Returns the effects since the last `seal`, or no bytes if there are none. The writes stay
   * pending until `confirm`.
   *
   * Returns undefined if the pending writes must not be replicated, for example because they rest
   * on corrupted data. The leader then calls `undo`.
   */
  seal(): Uint8Array | undefined;
  /**
   * True while the effects of the last call need more than one further `seal`. The completion of
   * that call is logged with the last part, and only that part may make the effects visible. The
   * engine blocks all calls until it has sealed that part.
   */
  readonly hasBacklog: boolean;
  /** Commits the oldest sealed effects, even if they are empty. */
  confirm(): void;
  /**
   * Discards all pending writes. It must work even if a time limit has interrupted `run` at an
   * arbitrary point.
   */
  undo(): void;
  /**
   * Commits effects from the log that this engine did not seal. The engine has no pending writes
   * during this call.
   */
  apply(effects: Uint8Array): void | Promise<void>;
  /** Serves a query from the committed state. */
  read(query: Query, context: EngineContext): Result;
  /**
   * Returns the committed state at the time of this call. The chunks are produced on demand, while
   * the state continues to change. Nodes with equal states return equal chunks.
   */
  snapshot(): Iterable<Uint8Array>;
  /**
   * Replaces the state with a snapshot. The chunks have the boundaries that `snapshot` gave them.
   */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
  /** 16 hexadecimal digits that are equal on nodes with equal committed states. */
  readonly hash: string;

  // An engine whose data is in memory needs none of the following methods.

  /**
   * Stores the snapshots of `machine`, which contains this engine. The engine's own files can then
   * be part of a snapshot, without a second copy.
   */
  makeDurable?<Q, A, R>(
    machine: StateMachine<Q, A, R>,
    parts: SnapshotParts,
  ): DurableStateMachine<Q, A, R>;
  /**
   * Returns the part of a backup that these files contribute, without using the snapshot store.
   * The iteration throws if the committed state changes meanwhile.
   */
  readOpenFiles?(): Iterable<Uint8Array>;
  /** Describes the files, for the status and the metrics. */
  status?(): DatabaseStatus;
  /** Returns the conditions that need an operator now. */
  conditions?(): Iterable<Condition>;
  /** Runs an operator's query on this node's copy. It can neither write nor stall the node. */
  inspect?(query: string): Promise<Inspection>;
  /** The last work of an orderly close, after the hand-over. Must not reject. */
  beforeStop?(): Promise<void>;
  /** The handlers for requests of the same engine on other nodes, by their first byte. */
  readonly peerHandlers?: Readonly<Record<number, (request: Uint8Array) => Uint8Array>>;
};
