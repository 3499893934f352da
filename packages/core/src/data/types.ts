// Raft's basic data types: log entries, persistent state and configurations.

/** A server's ID, such as `"n1"`. Must be unique within the cluster and stable across restarts. */
export type NodeId = string;

/**
 * What a log entry contains: a state machine command, a configuration, or nothing. A new leader
 * starts its term by appending an empty (no-op) entry.
 */
export type EntryKind = "empty" | "command" | "configuration";

/** An entry in the replicated log (thesis 3.5). Indexes start at 1. Never modify `data`. */
export type Entry = {
  readonly index: number;
  /** The term of the leader that created this entry. */
  readonly term: number;
  readonly kind: EntryKind;
  /**
   * The entry's payload. Commands are opaque to the core, and `empty` entries don't have any data.
   */
  readonly data: Uint8Array;
};

/**
 * Uniquely identifies a log entry. By the Log Matching property, two logs that contain the same
 * `EntryId` are identical up to and including that entry (thesis 3.5).
 */
export type EntryId = {
  /** Index 0 refers to the position before the first entry. */
  readonly index: number;
  readonly term: number;
};

/**
 * The persistent state other than the log (thesis figure 3.1). Both fields must be stored together
 * atomically.
 */
export type HardState = {
  /** The latest term that this server has seen, or 0 before the first election. */
  readonly term: number;
  /** The candidate that this server voted for in `term`, if any. */
  readonly votedFor: NodeId | undefined;
};

/** The cluster's membership. See thesis 4.1 and 4.2.1. */
export type Configuration = {
  /** Servers that vote and count towards a majority. */
  readonly voters: readonly NodeId[];
  /** Servers that receive the log but don't vote or count towards a majority. */
  readonly learners: readonly NodeId[];
  /**
   * The voters from the old configuration. Only present in a joint configuration, where elections
   * and commits need separate majorities of both `voters` and `outgoing` (thesis 4.3).
   */
  readonly outgoing?: readonly NodeId[];
  /**
   * Only used with exactly two voters. Whichever voter wins this ticket from the witness can form a
   * quorum on its own.
   */
  readonly ticket?: string;
  /** Additional metadata about members. A member without any metadata doesn't have a record. */
  readonly records?: readonly ServerRecord[];
};

/**
 * A new ticket that either the leader or its partner would be able to win. This is an extension to
 * the thesis.
 */
export type TicketOffer = {
  readonly partner: NodeId;
  /**
   * Undefined if the witness can't be used, in which case the partner is promoted without a ticket.
   */
  readonly ticket: string | undefined;
};

/** Metadata about one member, replicated as part of the configuration. */
export type ServerRecord = {
  readonly id: NodeId;
  /**
   * Identifies the member's store. A member that restarts with a different store has lost its votes
   * and the entries it acknowledged, so its responses are ignored until it's readmitted.
   */
  readonly incarnation?: string;
  /** The member's network address, up to 1024 characters long. The core doesn't interpret it. */
  readonly address?: string;
  /** If true, the leader promotes this learner as soon as it has caught up (thesis 4.2.1). */
  readonly promotes?: boolean;
  /**
   * The member's leadership priority, as an integer from 0 to 100. The leader hands over to an
   * up-to-date voter if that voter has a higher priority. Defaults to 0.
   */
  readonly priority?: number;
};

/** A configuration and its index in the log. */
export type PlacedConfiguration = {
  /** For the initial configuration, this is 0, or the log's base index after compaction. */
  readonly index: number;
  readonly configuration: Configuration;
};

/** The last entry included in a snapshot, along with the configuration as of that entry. */
export type SnapshotPosition = EntryId & { readonly configuration: Configuration };

/** The persistent state that a server loads at startup. Use `emptyState` for a new server. */
export type RestoredState = {
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** The configuration from the snapshot that precedes the log, if there is one. */
  readonly configuration?: Configuration;
  /** All `configuration` entries in the log, oldest first. */
  readonly configurations: readonly Entry[];
  /**
   * The last index that the state machine has applied. Must be between the log's base index and its
   * last index.
   */
  readonly applied: number;
};

/** A run of consecutive entries with the same term, from `firstIndex` up to the next run. */
export type TermRun = {
  readonly firstIndex: number;
  readonly term: number;
};

/** Describes the indexes and terms in a stored log, without the entries themselves. */
export type LogSummary = {
  /**
   * The entry just before the first stored one. Its index and term are 0 until the log is
   * compacted.
   */
  readonly base: EntryId;
  /** The index of the last stored entry, or `base.index` if there aren't any. */
  readonly lastIndex: number;
  /**
   * The terms of the stored entries, in ascending order starting at `base.index + 1`. Empty if
   * there aren't any entries.
   */
  readonly termRuns: readonly TermRun[];
};

/**
 * A server's role (thesis 3.3). A pre-candidate is checking whether it could win an election before
 * actually starting one (thesis 9.6).
 */
export type Role = "follower" | "preCandidate" | "candidate" | "leader";
