// The interface between a node's call layer and the data that calls operate on, such as tables.
//
// Only the leader runs calls. Their effects are replicated through the log as bytes, which the
// other nodes apply without running any user code.

import type {
  Condition,
  DurableStateMachine,
  SnapshotParts,
  StateMachine,
} from "@quorate/contracts";
import type { DatabaseStatus } from "./database-status.ts";

/** The context that the call layer provides for each call or query. */
export type EngineContext = {
  /** The next unused revision for a call, or the last committed revision for a query. */
  readonly revision: number;
  /** This node's wall-clock time, in milliseconds since the Unix epoch. It can go backwards. */
  readonly now: number;
  /**
   * The total time that the cluster has had a leader, in whole milliseconds. It never advances
   * faster than real time.
   */
  readonly elapsedMs: number;
};

/**
 * The result of running a call on the leader. It's sent to the caller once the effects have been
 * committed.
 */
export type EngineRun = {
  /**
   * The encoded result or rejection. The call layer may hold on to these bytes, so the engine must
   * not modify them afterwards.
   */
  readonly completion: Uint8Array;
  /** The number of revisions that the call used, or 0 if it didn't write anything. */
  readonly revisions: number;
  /**
   * True if the call was rejected for a reason specific to the leader's release, such as an unknown
   * command. A leader running a different release might accept the same call.
   */
  readonly dependsOnRelease?: boolean;
  /**
   * True if the call hasn't taken effect yet, such as a statement in an open transaction. The
   * completion is sent to the caller immediately and isn't logged, so the engine has to detect
   * retries of the call itself.
   */
  readonly isProvisional?: boolean;
};

/** The first few rows of a query result, formatted for display. */
export type Inspection = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | null)[])[];
  /** True if the query returned more rows than are included here. */
  readonly hasMore: boolean;
};

/**
 * Holds replicated data in two layers: the committed state, with pending writes on top.
 *
 * Only the leader has pending writes, and they aren't visible to `read`, `hash` or `snapshot`. The
 * leader calls `run` for each call in an effect batch, `seal` to get the effects to append to the
 * log, and `confirm` once that entry is committed. Followers pass the same effects to `apply`.
 */
export type Engine<Query = never, Result = unknown> = {
  /**
   * Returns true if a call has to wait, for example for a write lock. The leader queues blocked
   * calls in order and runs other calls in the meantime.
   */
  isBlocked(request: Uint8Array): boolean;
  /** True if it's safe for a time limit to terminate `run` at any point. */
  readonly canBeInterrupted: boolean;
  /**
   * Runs a call on top of all pending writes. If the call fails, the failure is returned as its
   * completion. `limitMs`, if set, is how long the caller allows the call to block the leader.
   */
  run(request: Uint8Array, context: EngineContext, limitMs?: number): EngineRun;
  /** Names a call without its input, and says whether it's Quorate's own. Throws if malformed. */
  describe?(request: Uint8Array): { readonly name: string; readonly isBuiltIn: boolean };
  /**
   * The earliest `elapsedMs` at which `runDue` will have work to do, including work scheduled by
   * pending writes. `Infinity` if nothing is scheduled.
   */
  readonly nextDueMs: number;
  /** Performs a bounded amount of the work that's due, and returns the number of revisions used. */
  runDue(context: EngineContext): number;
  /**
   * Runs once after a cluster is restored, before its first call. `restoredAt` is the time of the
   * restore, in milliseconds since the Unix epoch. Returns the number of revisions used.
   *
   * If this method throws, the cluster rejects writes.
   */
  runRestore(restoredAt: number, context: EngineContext): number;
  /** The size of the effects accumulated since the last `seal`. */
  readonly unsealedBytes: number;
  /**
   * Returns the effects accumulated since the last `seal`, or an empty array if there aren't any.
   * The writes remain pending until `confirm` is called.
   *
   * Returns undefined if the pending writes must not be replicated, for example because they're
   * based on corrupted data. The leader then calls `undo`.
   */
  seal(): Uint8Array | undefined;
  /**
   * True while the last call's effects need more than one additional `seal`. The call's completion
   * is logged with the final part, and the effects must not become visible before that part. The
   * engine blocks all other calls until the final part has been sealed.
   */
  readonly hasBacklog: boolean;
  /** Commits the oldest batch of sealed effects, even if it's empty. */
  confirm(): void;
  /**
   * Discards all pending writes. This must work even if a time limit interrupted `run` at an
   * arbitrary point.
   */
  undo(): void;
  /**
   * Commits effects from the log that this engine didn't seal itself. There are never any pending
   * writes when this is called.
   */
  apply(effects: Uint8Array): void | Promise<void>;
  /** Runs a query against the committed state. */
  read(query: Query, context: EngineContext): Result;
  /**
   * Returns a point-in-time snapshot of the committed state. Chunks are produced lazily while the
   * state keeps changing. Nodes with the same state return identical chunks.
   */
  snapshot(): Iterable<Uint8Array>;
  /**
   * Replaces the state with a snapshot. The chunks have the same boundaries as when `snapshot`
   * produced them.
   */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
  /**
   * A hash of the committed state, as 16 hex digits. Nodes with the same committed state have the
   * same hash.
   */
  readonly hash: string;

  // Engines that keep their data in memory don't need to implement the remaining methods.

  /**
   * Takes over snapshot storage for `machine`, the state machine that contains this engine. This
   * lets the engine's own files be part of a snapshot without making a second copy of them.
   */
  makeDurable?<Q, A, R>(
    machine: StateMachine<Q, A, R>,
    parts: SnapshotParts,
  ): DurableStateMachine<Q, A, R>;
  /**
   * Reads the engine's files for a backup, bypassing the snapshot store. The iterator throws if the
   * committed state changes while it's being read.
   */
  readOpenFiles?(): Iterable<Uint8Array>;
  /** Describes the engine's files for status reports and metrics. */
  status?(): DatabaseStatus;
  /** Returns the conditions that currently need an operator's attention. */
  conditions?(): Iterable<Condition>;
  /**
   * Runs an operator's query against this node's copy of the data. The query can't write or stall
   * the node.
   */
  inspect?(query: string): Promise<Inspection>;
  /**
   * Runs as the last step of a graceful shutdown, after leadership has been transferred. Must not
   * reject.
   */
  beforeStop?(): Promise<void>;
  /**
   * Handlers for requests from this engine's counterparts on other nodes, keyed by the request's
   * first byte.
   */
  readonly peerHandlers?: Readonly<Record<number, (request: Uint8Array) => Uint8Array>>;
};
