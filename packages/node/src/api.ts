// The types of a node's public API: options, results and events.

import type { SnapshotStore, TransportEvent } from "@quorate/contracts";
import type { ChangeRequest, Configuration, NodeId, RaftEvent, RaftStatus } from "@quorate/core";

/** A position in the log, used as a token to read your own writes. */
export type LogPosition = {
  readonly index: number;
  readonly term: number;
};

/** The end of a proposal that took effect. */
export type Proposed<Result> = LogPosition & {
  readonly result: Result;
};

/** The end of a membership change. */
export type Changed = LogPosition & {
  readonly configuration: Configuration;
};

/** Under which conditions a membership change is made, besides when to give up waiting for it. */
export type ChangeOptions = CallOptions & Omit<ChangeRequest, "changes">;

/** The end of a transfer of leadership. */
export type Transferred = {
  readonly leaderId: NodeId;
  readonly term: number;
};

/** How fresh a read must be. */
export type Consistency =
  /** Sees every write that was acknowledged before the read began. Leader only. Thesis 6.4. */
  | "linearizable"
  /** The same, as long as no clock drifts more than `maxClockDrift`; falls back to `linearizable`. Thesis 6.4.1. */
  | "lease"
  /** Answered from this server's state, which may be old, as soon as no batch is being applied. */
  | "stale";

/** An answer and the position of the state it was computed from. */
export type Queried<Answer> = LogPosition & {
  readonly answer: Answer;
  /** The level that was really used. */
  readonly consistency: Consistency;
};

/** Which state a query wants to see. */
export type QueryOptions = CallOptions & {
  /** Default `linearizable`. */
  readonly consistency?: Consistency;
  /** For `linearizable` and `lease`: on a node that does not lead, ask the leader for the read index and answer here. */
  readonly forward?: boolean;
  /**
   * Wait until this index is applied here, to see one's own earlier write on any node. Every index that an answer of this
   * cluster named is reached by linearizable reads anyway, so this matters to `stale`.
   */
  readonly minIndex?: number;
  /**
   * For `stale`: refuse with `QUORATE_STALE_TOO_OLD` if this node may have missed commits for longer than this, in ms, at the
   * moment of the answer.
   */
  readonly maxAgeMs?: number;
};

/** Options of a single call. */
export type CallOptions = {
  /** Give up after this many milliseconds. Default 5000. */
  readonly timeoutMs?: number;
  /** Stop waiting. A proposal that is aborted has an unknown outcome. */
  readonly signal?: AbortSignal;
};

/** The events of a node: its own, and those of the core and the transport. */
export type NodeEvent =
  | RaftEvent
  | TransportEvent
  | {
      readonly type: "started";
      readonly term: number;
      readonly lastIndex: number;
      readonly incarnation: string;
    }
  | { readonly type: "loopStalled"; readonly stalledMs: number }
  /**
   * The log was cut behind a snapshot that some peer is still being sent: keeping more of it had become too much. That peer
   * will be sent a newer snapshot as well. If this repeats, transfers take longer than the log is kept.
   */
  | {
      readonly type: "snapshotOutrun";
      /** The last entry of the snapshot that is being sent. */
      readonly sendingIndex: number;
      readonly firstIndex: number;
      /** The limit that was reached; `SnapshotOptions.pinnedBytes`. */
      readonly pinnedBytes: number;
    }
  /** A snapshot did not fit on the disk, one of this node's own or one that it is being sent. It is tried again later. */
  | { readonly type: "snapshotPostponed"; readonly detail: string; readonly retryInMs: number }
  /** The disk of this node's log has hardly any space left, or enough again. While it has not, this node takes no commands. */
  | { readonly type: "spaceChanged"; readonly isShort: boolean }
  | NodeWarning
  | NodeFailed;

/** The node works, but not for long or not as it should. */
export type NodeWarning = { readonly type: "nodeWarning" } & MemberWarning;

/** A problem that needs an operator: a `QUORATE_…` code, what is wrong, and what to do. */
export type MemberWarning = {
  readonly code: string;
  readonly detail: string;
  readonly hint: string;
  /** The server that the problem concerns, if there is one. */
  readonly peer?: NodeId;
};

/**
 * The node has stopped for good: a `QUORATE_…` code, what happened, and what to do. Await `close()` before the process ends:
 * after `QUORATE_STORE_OUTDATED`, only then is it durable that no node may start from this store.
 */
export type NodeFailed = {
  readonly type: "failed";
  readonly code: string;
  readonly detail: string;
  readonly hint: string;
  /** Facts for programs; after `QUORATE_APPLY_FAILED` the indexes of the commands, `firstIndex` and `lastIndex`. */
  readonly details: Readonly<Record<string, unknown>>;
  /** Where the error that caused it was thrown, for example in the state machine. */
  readonly stack: string | undefined;
};

/** The core's picture plus the driver's. */
export type NodeStatus = RaftStatus & {
  readonly clusterName: string;
  /**
   * The random id of the cluster; undefined while the store is empty. It never changes afterwards.
   */
  readonly clusterId: string | undefined;
  /** The lasting problems of the membership. Each is also reported once, as `nodeWarning`. */
  readonly warnings: readonly MemberWarning[];
  /** True if the store is empty, and the leader has reported that this node is not a member. */
  readonly isWaitingToBeAdded: boolean;
  /** This node's own address in the form that the log stores; undefined while it is unknown. */
  readonly address?: string | undefined;
  /** The option `voters`. */
  readonly desiredVoters: number | undefined;
  /** With the option `voters`: true for a learner while a voter is missing, silent or leaving. */
  readonly isAwaitingVoters: boolean;
  /** True from the beginning of the hand-over on. */
  readonly isLeaving: boolean;
  readonly incarnation: string;
  /** A node that is not `running` reports the role `follower` and no leader, and rejects every call. */
  readonly state: "running" | "failed" | "closed";
  /** The disk of this node's log has hardly any space left: it takes no commands. */
  readonly isShortOfSpace: boolean;
  /** The snapshot that this node receives or installs, because the leader's log no longer has the entries that it needs. */
  readonly incomingSnapshot: IncomingSnapshot | undefined;
};

/** A snapshot from the leader that is not installed yet. */
export type IncomingSnapshot = {
  /** The last entry in it. */
  readonly index: number;
  readonly receivedBytes: number;
  readonly sizeBytes: number;
};

/** Where the snapshots of a `StateMachine` are kept, and when they are taken. */
export type SnapshotOptions = SnapshotTuning & { readonly store: SnapshotStore };

/**
 * When snapshots are taken and how much of the log stays behind them. A snapshot is taken when the log since the latest one
 * has four times its size, between 16 and 64 MiB. Above 32 MiB: twice its size, at most 1 GiB.
 */
export type SnapshotTuning = {
  /** Take one after this many entries, if that comes first. No limit by default. */
  readonly everyEntries?: number | undefined;
  /**
   * Entries that stay in the log behind a snapshot, for peers that lag a little. Default 10 000, or
   * with a durable log one for each KiB of the snapshot, if that is more.
   */
  readonly retainEntries?: number | undefined;
  /**
   * Bytes of entries that stay in the log behind a snapshot, if that is less. Default 32 MiB, or
   * with a durable log the size of the snapshot, if that is more.
   */
  readonly retainBytes?: number | undefined;
  /**
   * Bytes of entries that stay in the log for a peer that is being sent an older snapshot. Beyond it the log is cut, and the
   * peer is sent a newer snapshot as well. Default 256 MiB.
   */
  readonly pinnedBytes?: number | undefined;
};

/** Extracts the peer address from a member's address in the log. If it returns undefined, the transport uses its own options. */
export type PeerAddress = (address: string) => string | undefined;
