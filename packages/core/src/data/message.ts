// The messages between servers. Unlike the RPCs of the thesis, they are one-way: a response is a
// separate message. So any transport that delivers bytes is sufficient.

import type { Entry, NodeId } from "./types.ts";

type Header = {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's current term. */
  readonly term: number;
  /**
   * The sender's option `incarnation`. The caller sets it on received messages: transports carry it
   * in their envelope.
   */
  readonly incarnation?: string | undefined;
};

/**
 * Asks whether the receiver would vote for the sender in `campaignTerm`. Changes no state on either
 * side. Thesis 9.6.
 */
export type PreVoteRequest = Header & {
  readonly type: "preVoteRequest";
  /** The term of the intended election: the sender's current term + 1. */
  readonly campaignTerm: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
};

/**
 * The response to a pre-vote request. Echoes `campaignTerm`, so that responses to older requests
 * are not counted.
 */
export type PreVoteResponse = Header & {
  readonly type: "preVoteResponse";
  readonly campaignTerm: number;
  readonly granted: boolean;
  /** The reason of a rejection. Absent if the pre-vote is granted. */
  readonly reason?: VoteRejection;
};

/** Requests the receiver's vote in `term`. Thesis 3.4. */
export type VoteRequest = Header & {
  readonly type: "voteRequest";
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /**
   * True if the leader requested this election to transfer leadership. The leader lease does not
   * apply then. Thesis 3.10.
   */
  readonly isTransfer: boolean;
  /** Milliseconds that the candidate adds to its timeout because votes are slow. Absent for 0. */
  readonly backoffMs?: number;
};

/** The response to a vote request. Sent only when the vote is durable. */
export type VoteResponse = Header & {
  readonly type: "voteResponse";
  readonly granted: boolean;
  /** The reason of a rejection. Absent if the vote is granted. */
  readonly reason?: VoteRejection;
  /** The `incarnation` of the request. Another store of the candidate does not count the vote. */
  readonly candidateIncarnation?: string;
};

/** Why a vote or pre-vote was rejected. */
export type VoteRejection =
  /** The candidate's term is older than the voter's. Thesis 3.3. */
  | "olderTerm"
  /** The candidate's log is less up-to-date than the voter's. Thesis 3.6.1. */
  | "logBehind"
  /**
   * The voter has voted for another candidate in this term. Thesis 3.4. A pre-vote is also rejected
   * with this reason while the voter has no leader and is still storing a vote.
   */
  | "alreadyVoted"
  /** The voter had contact with a leader within the minimum election timeout. Thesis 4.2.3. */
  | "hearsLeader";

/**
 * Replicates entries after (`prevLogIndex`, `prevLogTerm`). With no entries, only checks that
 * position. Thesis 3.5.
 */
export type AppendRequest = Header & {
  readonly type: "appendRequest";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  /** Consecutive entries from `prevLogIndex + 1`. Their terms never decrease. */
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
};

/** The sender's log equals the leader's up to `matchIndex`, and is durable. */
export type AppendAccepted = Header & {
  readonly type: "appendResponse";
  readonly accepted: true;
  readonly matchIndex: number;
  /** The `holderId` of the sender's requests for a lease. Absent before the first such request. */
  readonly holderId?: number;
};

/** The sender's log lacks the previous entry, or the leader's term is old. Thesis 3.5. */
export type AppendRejected = Header & {
  readonly type: "appendResponse";
  readonly accepted: false;
  /** The rejected `prevLogIndex`, which identifies the request. */
  readonly prevLogIndex: number;
  /**
   * The last position that may match: the largest index ≤ `prevLogIndex` whose term is ≤ the
   * rejected `prevLogTerm`.
   */
  readonly hintIndex: number;
  readonly hintTerm: number;
};

/** The response to an append request. Sent only when the reported entries are durable. */
export type AppendResponse = AppendAccepted | AppendRejected;

/** Announces the leader of `term`. Large entries do not delay this message. Thesis 3.4. */
export type HeartbeatRequest = Header & {
  readonly type: "heartbeatRequest";
  /** The leader's commit index, limited to the receiver's known `matchIndex`. */
  readonly commitIndex: number;
  /**
   * Numbers the leader's heartbeats within its term. The responses to a round confirm the reads
   * that arrived before it (thesis 6.4). Round 0 requests no response: it only announces a commit
   * or the next heartbeat.
   */
  readonly round: number;
  /**
   * Milliseconds within which the next heartbeat follows. The receiver extends its election timeout
   * if that exceeds its own `heartbeatMs`. If absent, the previous announcement stays valid.
   */
  readonly nextWithinMs?: number;
  /** The store of the receiver that has acknowledged the entries up to `commitIndex`. */
  readonly matchIncarnation?: string;
};

/** The response to a heartbeat; echoes `round`. Round 0 rejects a heartbeat of an older term. */
export type HeartbeatResponse = Header & {
  readonly type: "heartbeatResponse";
  readonly round: number;
  /** The duration of the sender's latest writes in milliseconds. Absent unless its disk is slow. */
  readonly slowWriteMs?: number;
};

/** Tells the target of a leadership transfer to start an election at once. Thesis 3.10. */
export type TimeoutNow = Header & {
  readonly type: "timeoutNow";
  /** Milliseconds that the target adds to its timeout for a slow link or disk. Absent for 0. */
  readonly backoffMs?: number;
};

/**
 * A chunk of the snapshot that ends with (`lastIncludedIndex`, `lastIncludedTerm`). Each chunk
 * repeats the metadata of the snapshot, so that chunks of different snapshots cannot be combined.
 * A request without data and checksum is a probe: it only asks for a response. Thesis figure 5.3.
 */
export type SnapshotRequest = Header & {
  readonly type: "snapshotRequest";
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** The configuration as of the last included entry, as the data of a configuration entry. */
  readonly configuration: Uint8Array;
  /** Length of the whole snapshot. */
  readonly sizeBytes: number;
  /**
   * CRC-32 of the whole snapshot. Only the last chunk has it, like `done` in the thesis. A server
   * ignores a last chunk without it.
   */
  readonly checksum?: number;
  /** Position of `data` in the snapshot. */
  readonly offsetBytes: number;
  readonly data: Uint8Array;
  /** Grows with each request of the sender, also with a repetition. */
  readonly sequence: number;
};

/**
 * Reports how much of a snapshot was received. After the last chunk, an accepted append response is
 * sent instead.
 */
export type SnapshotResponse = Header & {
  readonly type: "snapshotResponse";
  readonly lastIncludedIndex: number;
  /** The bytes that are written, from the start of the snapshot and without a gap. */
  readonly receivedBytes: number;
  /** The `sequence` of the request. Several requests are in flight, and some may be lost. */
  readonly sequence: number;
};

/** Requests the read index for linearizable reads at a follower. Thesis 6.4. */
export type ReadIndexRequest = Header & {
  readonly type: "readIndexRequest";
  /** Chosen by the sender; one request can cover many reads. */
  readonly requestId: number;
  /** Asks for a lease too. The number names the sender's process. Not in the thesis. */
  readonly holderId?: number;
};

/** The response to a read index request. */
export type ReadIndexResponse = Header & {
  readonly type: "readIndexResponse";
  readonly requestId: number;
  /**
   * The read index: the sender has committed an entry of `term` there. Absent if the sender is not
   * the leader, or has too many pending reads.
   */
  readonly index?: number;
  /** Grants the lease. Reads under it need a state that has applied this index. */
  readonly leaseIndex?: number;
};

/** A follower's response to its leader. */
export type FollowerResponse = HeartbeatResponse | AppendResponse | SnapshotResponse;

/** Any message that one server can receive from another. */
export type Message =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendResponse
  | HeartbeatRequest
  | HeartbeatResponse
  | TimeoutNow
  | SnapshotRequest
  | SnapshotResponse
  | ReadIndexRequest
  | ReadIndexResponse;

/** The discriminator of {@link Message}. */
export type MessageType = Message["type"];

/**
 * The most entries that a leader puts into one append request. A codec may reject a request with
 * more entries, to limit the memory that a hostile message needs.
 */
export const maxEntriesPerMessage = 8192;

/** The memory of an entry besides its data. Without it, no byte limit would bound empty entries. */
export const ENTRY_OVERHEAD_BYTES = 64;
