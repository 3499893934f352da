// The data types of Raft: log entries, persistent state and configurations.

/** Identifies a server, for example `"n1"`. Unique within a cluster and stable across restarts. */
export type NodeId = string;

/**
 * The content of an entry: a command for the state machine, a configuration, or nothing. A new
 * leader's first entry is empty.
 */
export type EntryKind = "empty" | "command" | "configuration";

/** One entry of the replicated log. Indexes start at 1. Never modify `data`. Thesis 3.5. */
export type Entry = {
  readonly index: number;
  /** Term of the leader that created the entry. */
  readonly term: number;
  readonly kind: EntryKind;
  /** Opaque to the core; empty for an entry of kind `empty`. */
  readonly data: Uint8Array;
};

/**
 * Identifies an entry. Two logs that contain the same `EntryId` are identical up to it (Log
 * Matching). Thesis 3.5.
 */
export type EntryId = {
  /** 0 is the position before the first entry. */
  readonly index: number;
  readonly term: number;
};

/** The persistent state besides the log. Stored as one atomic record. Thesis figure 3.1. */
export type HardState = {
  /** Latest term this server has seen; 0 before the first election. */
  readonly term: number;
  /** Candidate that received this server's vote in `term`. */
  readonly votedFor: NodeId | undefined;
};

/** The servers of the cluster. Thesis 4.1 and 4.2.1. */
export type Configuration = {
  /** Servers that vote and count towards a majority. */
  readonly voters: readonly NodeId[];
  /** Servers that receive the log but do not vote or count towards a majority. */
  readonly learners: readonly NodeId[];
  /**
   * The voters of the old configuration; present only in a joint configuration. Elections and
   * commits then need a majority of `voters` and a majority of `outgoing`. Thesis 4.3.
   */
  readonly outgoing?: readonly NodeId[];
  /** Only with two voters: the one that wins this ticket at the witness is a quorum alone. */
  readonly ticket?: string;
  /** Further facts about members. A member without such facts has no record. */
  readonly records?: readonly ServerRecord[];
};

/** A new ticket that a leader and its partner could each win. Not in the thesis. */
export type TicketOffer = {
  readonly partner: NodeId;
  /** Undefined if the witness is unusable. The partner then gets its vote without a ticket. */
  readonly ticket: string | undefined;
};

/** Facts about one member, replicated as part of the configuration. */
export type ServerRecord = {
  readonly id: NodeId;
  /**
   * Identifies the member's store. A member that restarts with another store has lost its votes and
   * acknowledged entries. Its responses do not count until it is readmitted.
   */
  readonly incarnation?: string;
  /** Network address. Opaque to the core; at most 1024 characters. */
  readonly address?: string;
  /** The leader promotes this learner as soon as it has caught up. Thesis 4.2.1. */
  readonly promotes?: boolean;
  /**
   * A leader transfers leadership to an up-to-date voter of higher priority. Whole number from 0 to
   * 100; default 0.
   */
  readonly priority?: number;
};

/** A configuration and its index in the log. */
export type PlacedConfiguration = {
  /** The initial configuration has the index 0, or the base index of a compacted log. */
  readonly index: number;
  readonly configuration: Configuration;
};

/** The last entry that a snapshot includes, with the configuration as of that entry. */
export type SnapshotPosition = EntryId & { readonly configuration: Configuration };

/** The persistent state of a server at startup. Use `emptyState` for a new server. */
export type RestoredState = {
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** The configuration of the snapshot that the log begins with, if there is a snapshot. */
  readonly configuration?: Configuration;
  /** All entries of kind `configuration` in the log, oldest first. */
  readonly configurations: readonly Entry[];
  /** The last index that the state machine has applied, from the log's base to its end. */
  readonly applied: number;
};

/** Consecutive entries of one term, from `firstIndex` until the next run begins. */
export type TermRun = {
  readonly firstIndex: number;
  readonly term: number;
};

/** Describes a stored log without its entries. */
export type LogSummary = {
  /** The entry before the first stored entry. Index and term are 0 before any compaction. */
  readonly base: EntryId;
  /** Index of the last stored entry; equal to `base.index` if there is none. */
  readonly lastIndex: number;
  /** The terms of the stored entries, ascending from `base.index + 1`. Empty without entries. */
  readonly termRuns: readonly TermRun[];
};

/**
 * The role of a server. A pre-candidate checks whether it could win before it starts an election.
 * Thesis 3.3, 9.6.
 */
export type Role = "follower" | "preCandidate" | "candidate" | "leader";
