// Lists the SPIN models in models/, along with their bounds and injected bugs. Each model's header
// comment explains what it checks and what its bounds mean.

/** Maps each bound to its value, and each enabled injected bug to 1. */
export type Settings = Readonly<Record<string, number>>;

export type Model = {
  readonly name: string;
  /** The small bounds used by the tests, one entry per search. */
  readonly short: readonly [Settings, ...Settings[]];
  /** The large bounds used by `pnpm spin`, one entry per search. */
  readonly long: readonly Settings[];
  /**
   * Injected bugs that each break one rule. SPIN must find them all using the bounds in `short[0]`.
   */
  readonly mistakes: Readonly<Record<string, string>>;
};

export const models: readonly Model[] = [
  {
    name: "incarnations",
    short: [{ MAX_TERM: 2, MAX_WIPES: 1, MAX_PROPOSALS: 2 }],
    long: [
      { MAX_TERM: 2, MAX_WIPES: 2, MAX_PROPOSALS: 2 },
      { MAX_TERM: 2, MAX_WIPES: 1, MAX_PROPOSALS: 3 },
      { MAX_TERM: 3, MAX_WIPES: 1, MAX_PROPOSALS: 1 },
    ],
    mistakes: {
      COUNTS_VOTE_OF_ANY_STORE: "a candidate counts a vote from an unrecorded store",
      COUNTS_ENTRIES_OF_ANY_STORE: "a leader counts entries held by an unrecorded store",
      CAMPAIGNS_FOR_OLD_STORE: "a readmitted learner campaigns because its old store was a voter",
      COMMITS_UNCHECKED_ENTRIES: "a heartbeat commits entries that came from a different leader",
      READMITS_AS_VOTER: "readmission replaces a voter's store in a single step",
      CHANGES_OVERLAP: "a membership change starts before the previous one commits",
    },
  },
  {
    name: "bootstrap",
    short: [
      { MAX_TERM: 3, MAX_WIPES: 1, MAX_PROPOSALS: 0 },
      { MAX_TERM: 2, MAX_WIPES: 2, MAX_PROPOSALS: 0 },
    ],
    long: [
      { MAX_TERM: 2, MAX_WIPES: 1, MAX_PROPOSALS: 2 },
      { MAX_TERM: 2, MAX_WIPES: 2, MAX_PROPOSALS: 1 },
    ],
    mistakes: {
      MAJORITY_BOOTSTRAPS: "a majority of the initial voters is enough to win the first election",
      VOTES_FOR_BOTH_STORES: "a voter doesn't check that the candidate still has the same store",
      COUNTS_VOTE_FOR_OLD_STORE: "a candidate counts a duplicated vote meant for its old store",
      BOOTSTRAPS_WITH_NEWER_STORE: "the first election counts a store created after it began",
      RESTART_FREES_THE_VOTE: "a voter accepts any store after forgetting the candidate's store",
    },
  },
  {
    name: "initial-voters",
    short: [{ MAX_SERVERS: 5 }],
    long: [{ MAX_SERVERS: 6 }],
    mistakes: {
      IGNORES_LISTS: "the voters change even though a member's list omits too many of them",
      TRUSTS_PROMISED_VOTERS: "listed learners are allowed to offset a majority of unlisted voters",
      READMITS_ANY_INITIAL_VOTER: "readmission leaves a majority of the voters unlisted",
    },
  },
  {
    name: "leases",
    short: [{ MAX_ENTRIES: 2, MAX_CHANGES: 1, MAX_WIPES: 1 }],
    long: [{ MAX_ENTRIES: 3, MAX_CHANGES: 2, MAX_WIPES: 1 }],
    mistakes: {
      COUNTS_FROM_RESPONSE: "a lease is timed from the response instead of the request",
      IGNORES_DRIFT: "a holder uses its full lease without allowing for clock drift",
      LOST_DISK_CONFIRMS: "a server that has lost its disk confirms a read",
      NEW_VOTERS_CONFIRM: "in a joint configuration, the new voters alone can confirm a read",
      NEW_LEADER_DOES_NOT_WAIT: "a new leader commits without waiting for old leases to expire",
      SAME_LEADER_DOES_NOT_WAIT: "a re-elected leader commits without waiting",
      MAJORITY_BOOTSTRAPS: "a mere majority elects a first leader, which doesn't wait",
      COMMITS_WITHOUT_HOLDER: "the leader commits without waiting for a lease holder",
      WAITS_ONLY_FOR_VOTERS: "the leader doesn't wait for a learner that holds a lease",
      REMOVAL_DROPS_GRANT: "the leader forgets a member's lease when it removes the member",
      COUNTS_CLONE: "an acknowledgement counts for a lease regardless of its holderId",
      GRANTS_TO_TWO_PROCESSES: "a request with a different holderId takes over an active lease",
      LEASE_OMITS_MATCH: "the lease index excludes entries acknowledged before the grant",
      IGNORES_STORED_ENTRIES: "a follower reads before applying every entry it has persisted",
      KEEPS_LEASE_IN_NEW_ROLE: "a follower keeps its lease after becoming leader",
      TAKES_LEASE_OF_EARLIER_TERM: "a server accepts a lease from an earlier term",
      ENDLESS_DURING_CHANGE: "a leader's lease is unlimited once it proposes being the only voter",
      ENDLESS_BEFORE_FIRST_COMMIT: "a sole voter uses its lease before committing in its term",
    },
  },
  {
    name: "timing",
    short: [{ MIN_TIMEOUT: 3, MAX_EXTENSION: 4 }],
    long: [{ MIN_TIMEOUT: 5, MAX_EXTENSION: 9 }],
    mistakes: {
      SHORTENS_WHEN_FAST: "the timeout drops below the minimum when there are no delays",
      IGNORES_ANNOUNCEMENT: "the timer ignores an announced pause",
      CAMPAIGNS_WHEN_TOLD: "a server campaigns immediately when the application asks it to",
      DISCONNECT_ENDS_PROMISE: "a server campaigns two heartbeats after a disconnect",
      DISCONNECT_FREES_THE_VOTE: "a server votes immediately after a disconnect",
      BEHIND_ENDS_PROMISE: "a server campaigns immediately after rejecting a candidate",
      BEHIND_ENDS_PAUSE: "rejecting a candidate also cancels the announced pause",
    },
  },
  {
    name: "effects",
    short: [{ MAX_CALLS: 2, MAX_BATCHES: 3, MAX_FOREIGN: 1 }],
    long: [
      { MAX_CALLS: 3, MAX_BATCHES: 3, MAX_FOREIGN: 2 },
      { MAX_CALLS: 2, MAX_BATCHES: 4, MAX_FOREIGN: 1 },
    ],
    mistakes: {
      IGNORES_PREDECESSOR: "a member applies a batch whose predecessor is missing",
      COUNTS_BATCHES: "a batch identifies its predecessor only by a count",
      KEEPS_PENDING_WRITES: "the leader keeps its pending writes after applying another batch",
      RESPONDS_AT_COMMIT: "clients receive results from a batch that was skipped",
      RELEASES_REJECTION_AT_ONCE: "a rejection is returned before its batch commits",
      RELEASES_DUPLICATE_AT_ONCE: "a duplicate's result is returned before its batch commits",
      IGNORES_PENDING_RESULTS: "the leader only checks committed results for duplicates",
      FORGETS_REJECTIONS: "rejections aren't cached",
      RUNS_ACKNOWLEDGED_CALL: "a late duplicate runs after its result was discarded",
      UNKNOWN_MEANS_NO_EFFECT: "a proposal with an unknown outcome is reported as having no effect",
    },
  },
  {
    name: "claims",
    short: [{ MAX_PROCESSES: 3, MAX_ATTEMPTS: 2 }],
    long: [
      { MAX_PROCESSES: 3, MAX_ATTEMPTS: 2 },
      { MAX_PROCESSES: 2, MAX_ATTEMPTS: 3 },
    ],
    mistakes: {
      LISTS_BEFORE_MARKING: "a process lists the directory before writing its mark",
      REUSES_MARK: "a process reuses the same mark name for every attempt",
      MARKS_NAME_THE_STORE: "two processes running on copies of a store share their marks",
      IGNORES_OPEN: "a process wins even though `open` is missing",
      DELETES_WINNING_MARK: "the winner deletes its mark",
      CACHES_LISTING: "the archive returns a stale listing",
      EMPTIES_MARKS_FIRST: "the archive loses a mark while `open` still exists",
      EMPTIES_DURING_LISTING: "the archive is emptied after a listing has seen `open`",
      OPENS_AGAIN: "`open` is written again after the archive was emptied",
    },
  },
  {
    name: "pair",
    short: [
      { MAX_TERM: 2, MAX_CHANGES: 4, MAX_WIPES: 1 },
      { MAX_TERM: 3, MAX_CHANGES: 2, MAX_WIPES: 1 },
    ],
    long: [
      { MAX_TERM: 2, MAX_CHANGES: 5, MAX_WIPES: 1 },
      { MAX_TERM: 3, MAX_CHANGES: 3, MAX_WIPES: 1 },
      { MAX_TERM: 2, MAX_CHANGES: 3, MAX_WIPES: 2 },
    ],
    mistakes: {
      GROWS_IN_ONE_STEP: "a sole voter adds a peer and a ticket without a joint configuration",
      NEW_VOTER_USES_TICKET: "the joining voter uses the ticket during a joint configuration",
      LEAVING_VOTER_USES_TICKET: "the leaving voter uses the ticket during a joint configuration",
      SHRINKS_IN_ONE_STEP: "a pair with a ticket removes a voter without a joint configuration",
      REPLACES_TICKET: "a single entry replaces one ticket with the next",
      USES_EARLIER_TICKET: "a win still counts after the latest configuration drops the ticket",
      KEEPS_WIN_FOR_NEXT_TICKET: "winning one ticket also counts as winning a later one",
    },
  },
  {
    name: "pair-leases",
    short: [{ MAX_TERM: 2, MAX_CHANGES: 2, MAX_WIPES: 1 }],
    long: [
      { MAX_TERM: 2, MAX_CHANGES: 3, MAX_WIPES: 1 },
      { MAX_TERM: 3, MAX_CHANGES: 2, MAX_WIPES: 0 },
    ],
    mistakes: {
      WINNER_DOES_NOT_WAIT: "a winner that elects itself commits without waiting",
      WINNER_COMMITS_WITHOUT_HOLDER: "a winner ignores the lease held by the voter it demotes",
    },
  },
  {
    name: "pair-and-third",
    short: [{ MAX_TERM: 2, MAX_CHANGES: 2, MAX_WIPES: 0 }],
    long: [
      { MAX_TERM: 2, MAX_CHANGES: 3, MAX_WIPES: 0 },
      { MAX_TERM: 2, MAX_CHANGES: 2, MAX_WIPES: 1 },
    ],
    mistakes: {
      ADDS_THIRD_IN_ONE_STEP: "a pair with a ticket adds a voter without a joint configuration",
      REPLACEMENT_KEEPS_TICKET: "any voter can use the old ticket while a voter is being replaced",
    },
  },
];
