// The outputs of the core: the work that the driver has to perform, the results of methods, and
// events for logs and metrics.

import type {
  Message,
  MessageType,
  SnapshotRequest,
  SnapshotResponse,
  VoteRejection,
} from "./message.ts";
import type { Configuration, Entry, EntryId, HardState, NodeId, Role } from "./types.ts";

/** One atomic write for the storage. Call `raft.persisted(sequence)` when it is durable. */
export type LogWrite = {
  /** Numbers the writes, starting at 1. */
  readonly sequence: number;
  /** Present if the term or the vote has changed. */
  readonly hardState: HardState | undefined;
  /** Delete the entries from this index on before appending. */
  readonly truncateFrom: number | undefined;
  readonly entries: readonly Entry[];
};

/** A read that may be served once the state machine has applied `index`. Thesis 6.4. */
export type ConfirmedRead = {
  readonly readId: number;
  readonly index: number;
};

/** A read that was not confirmed. It can be retried on another server. */
export type RejectedRead = {
  readonly readId: number;
  readonly reason:
    | "leadershipLost"
    /** The leader changed before it responded. */
    | "leaderChanged"
    /** The leader did not respond in time, or has too many pending reads. */
    | "noResponse";
};

/** Old entries that the core needs from storage. Pass them to `raft.logRead`. */
export type LogRead = {
  readonly logReadId: number;
  readonly firstIndex: number;
  /** Inclusive. */
  readonly lastIndex: number;
  /** Maximum total size of the entries' data; at least one entry is read. */
  readonly maxBytes: number;
};

/**
 * The pending outputs. Independent parts may run in parallel. `messages` need not wait for `write`,
 * because the core holds back messages that depend on it.
 */
export type Ready = {
  /** Write to storage in order; report each completion with `raft.persisted(sequence)`. */
  readonly write: LogWrite | undefined;
  /** Send now. Messages may be lost. */
  readonly messages: readonly Message[];
  /** Apply in order, then call `raft.applied(index)`, which releases the next entries. */
  readonly committed: readonly Entry[];
  readonly confirmedReads: readonly ConfirmedRead[];
  readonly rejectedReads: readonly RejectedRead[];
  readonly logReads: readonly LogRead[];
  /** Compact the stored log to this base, before `write`. */
  readonly compactTo: EntryId | undefined;
  /**
   * Peers that need a snapshot: send the latest one in chunks. Each peer is listed once per term of
   * the leader.
   */
  readonly snapshotNeeded: readonly NodeId[];
  /**
   * Chunks of a snapshot from the leader: store them, respond with the received size and the
   * `sequence` of the chunk, and install the complete snapshot.
   */
  readonly snapshotChunks: readonly SnapshotRequest[];
  /** Responses of peers to snapshot chunks. */
  readonly snapshotResponses: readonly SnapshotResponse[];
  readonly events: readonly RaftEvent[];
};

/** A request that had no effect. `leaderId` is the leader, if it is known. */
type Rejected<Reason> = {
  readonly accepted: false;
  readonly reason: Reason;
  readonly leaderId: NodeId | undefined;
};

/**
 * The result of a proposal. An accepted command is committed once an entry with this index and term
 * is applied.
 */
export type ProposeResult =
  | { readonly accepted: true; readonly index: number; readonly term: number }
  /**
   * `busy`: too many uncommitted bytes. `transferring`: leadership is being transferred to
   * `leaderId`.
   */
  | Rejected<"notLeader" | "tooLarge" | "busy" | "transferring">;

/** The result of a read request. A later {@link Ready} confirms or rejects an accepted read. */
export type ReadIndexResult =
  | { readonly accepted: true; readonly readId: number }
  | Rejected<"notLeader" | "busy">;

/**
 * The result of a membership change. An accepted change is complete when the configuration in use
 * is committed and not joint.
 */
export type ChangeResult =
  | { readonly accepted: true; readonly index: number; readonly term: number }
  /** `id` is the server that the reason refers to. */
  | (Rejected<ChangeRejection> & { readonly id?: NodeId; readonly ids?: readonly NodeId[] });

type ChangeRejection =
  | "notLeader"
  | "transferring"
  /** The leader has not committed an entry of its own term yet; retry soon. */
  | "notYetCommitted"
  /** Too few of the future voters have responded to this new leader so far; retry soon. */
  | "awaitingVoters"
  | "changeInProgress"
  /** `expectedIndex` is not the log index of the configuration in use. */
  | "configurationChanged"
  /** A promoted learner lags; `id` names it. */
  | "notCaughtUp"
  /** The voters that respond would not be a majority after the change. */
  | "wouldLoseQuorum"
  /** `id` would have two incarnations in a joint configuration; readmit it in a separate change. */
  | "readmitAlone"
  /** The configuration would grow beyond `maxConfigurationBytes`. */
  | "tooLarge"
  /**
   * The members `ids` could bootstrap a second cluster after the change; see
   * `Raft.reportInitialVoters`.
   */
  | "listsTooFew"
  | InvalidChangeReason;

/**
 * The result of a transfer request. An accepted transfer ends with a new leader or with the event
 * `transferAborted`.
 */
export type TransferResult =
  | { readonly accepted: true; readonly to: NodeId }
  | Rejected<"notLeader" | "inProgress" | "alreadyLeader" | "notAVoter" | "noOtherVoter">;

/** The result of a message: handled, or ignored with a reason. */
export type StepResult =
  | { readonly handled: true }
  | { readonly handled: false; readonly reason: IgnoredReason };

/**
 * The status of a proposal. An `indeterminate` entry is no longer in this log, but another server
 * may commit it or have committed it.
 */
export type ProposalStatus = "pending" | "committed" | "lost" | "indeterminate";

/** Why a change is invalid for a configuration. */
export type InvalidChangeReason =
  /** Two changes of one request set the same fact about this server. */
  | "contradictory"
  | "alreadyMember"
  | "unknownServer"
  | "notALearner"
  | "notAVoter"
  | "noVotersLeft"
  /** The server has not contacted the leader yet, so the leader does not know its incarnation. */
  | "noContactYet"
  /** A field has the wrong type, or an id or incarnation is invalid. */
  | "malformed"
  | "addressTooLong"
  | "notAPriority";

/** Why a leader gave up its leadership. */
export type StepDownReason =
  /** Another server is in a later term. Thesis 3.3. */
  | "higherTerm"
  /** No contact with a majority for an election timeout (CheckQuorum). Thesis 6.2. */
  | "quorumLost"
  /** The disk has not completed a write for `diskStallMs`. */
  | "diskStalled"
  /** The driver has called `suspend`. */
  | "suspended"
  /** A committed configuration no longer contains this server. Thesis 4.2.2. */
  | "removed";

/** Why a message from a peer was ignored. */
export type IgnoredReason =
  /** Addressed to another server. */
  | "notForMe"
  /** From a server that is not in the configuration, where membership matters. */
  | "unknownSender"
  /** The sender's term is older than this server's. */
  | "olderTerm"
  /** The response to a request that is no longer pending. */
  | "staleResponse"
  /** A field has a value that no correct server sends. */
  | "malformed"
  /** The message conflicts with a committed entry, so a server has lost data or violates Raft. */
  | "contradictsCommitted"
  /** The sender's incarnation differs from the configuration. It has lost its votes and entries. */
  | "incarnationMismatch"
  /** This server has lost entries that it had acknowledged to the leader. */
  | "lostEntries"
  /** This server has a leader, so it rejected a vote and kept its term. Thesis 4.2.3. */
  | "hearsLeader";

/** A change of state with its reason, for logs and metrics. Events require no action. */
export type RaftEvent =
  | {
      readonly type: "roleChanged";
      readonly role: Role;
      readonly previousRole: Role;
      readonly term: number;
    }
  | { readonly type: "termChanged"; readonly term: number; readonly previousTerm: number }
  | { readonly type: "leaderChanged"; readonly leaderId: NodeId | undefined; readonly term: number }
  | {
      readonly type: "electionStarted";
      readonly term: number;
      readonly preVote: boolean;
      /** How long the server had waited without contact with a leader. */
      readonly waitedMs: number;
      /** Set if the wait ended early because the connection to the leader had closed. */
      readonly isDisconnected?: boolean;
    }
  | {
      readonly type: "voteGranted";
      readonly to: NodeId;
      readonly term: number;
      readonly preVote: boolean;
    }
  | {
      readonly type: "voteRejected";
      readonly to: NodeId;
      readonly term: number;
      readonly preVote: boolean;
      readonly reason: VoteRejection;
      /** For `hearsLeader`: the leader, and the time since its last message. */
      readonly leaderId?: NodeId | undefined;
      readonly heardMsAgo?: number | undefined;
    }
  | {
      readonly type: "voteReceived";
      readonly from: NodeId;
      readonly term: number;
      readonly preVote: boolean;
      readonly granted: boolean;
      readonly reason?: VoteRejection | undefined;
    }
  | { readonly type: "electionWon"; readonly term: number; readonly votes: readonly NodeId[] }
  | {
      readonly type: "steppedDown";
      readonly term: number;
      readonly reason: StepDownReason;
      readonly detail: string;
    }
  /**
   * A member responds with another incarnation than `expected`. Its responses do not count until it
   * is readmitted.
   */
  | {
      readonly type: "incarnationChanged";
      readonly peer: NodeId;
      readonly incarnation: string;
      readonly expected: string | undefined;
    }
  | {
      readonly type: "configurationChanged";
      readonly index: number;
      readonly configuration: Configuration;
    }
  /** The committed configuration as of `index` no longer contains this server. */
  | { readonly type: "removed"; readonly index: number }
  | { readonly type: "snapshotInstalled"; readonly index: number; readonly term: number }
  | { readonly type: "transferStarted"; readonly to: NodeId; readonly term: number }
  /** The target did not take over in time; this server accepts proposals again. */
  | {
      readonly type: "transferAborted";
      readonly to: NodeId;
      readonly term: number;
      /** True if `timeoutNow` was sent. The target may then still take over. */
      readonly isTargetTold: boolean;
    }
  | { readonly type: "commitAdvanced"; readonly commitIndex: number }
  | {
      readonly type: "entriesTruncated";
      /** First index that was removed. */
      readonly fromIndex: number;
      readonly lastIndex: number;
      /** The leader whose log replaces them. */
      readonly leaderId: NodeId;
    }
  | {
      readonly type: "appendRejected";
      readonly leaderId: NodeId;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      /** This server's term at `prevLogIndex`; undefined if its log is shorter. */
      readonly ownTerm: number | undefined;
    }
  | {
      readonly type: "peerBehindLog";
      readonly peer: NodeId;
      readonly nextIndex: number;
      readonly firstIndex: number;
    }
  | {
      readonly type: "messageIgnored";
      readonly from: NodeId;
      readonly messageType: MessageType;
      readonly reason: IgnoredReason;
    };
