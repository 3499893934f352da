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
      COUNTS_VOTE_OF_ANY_STORE: "a candidate counts the vote of a store that is not recorded",
      COUNTS_ENTRIES_OF_ANY_STORE: "a leader counts the entries of a store that is not recorded",
      CAMPAIGNS_FOR_OLD_STORE: "a readmitted learner campaigns because its old store was a voter",
      COMMITS_UNCHECKED_ENTRIES: "a heartbeat commits entries that came from another leader",
      READMITS_AS_VOTER: "a readmission replaces the store of a voter in one step",
      CHANGES_OVERLAP: "a change begins before the previous change is committed",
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
      MAJORITY_BOOTSTRAPS: "a majority of the initial voters wins the first election",
      VOTES_FOR_BOTH_STORES: "a voter does not compare the stores of a candidate",
      COUNTS_VOTE_FOR_OLD_STORE: "a candidate counts a duplicate of a vote for its old store",
      BOOTSTRAPS_WITH_NEWER_STORE: "the first election counts a store that was created during it",
      RESTART_FREES_THE_VOTE: "a voter that has forgotten the candidate's store accepts any store",
    },
  },
  {
    name: "initial-voters",
    short: [{ MAX_SERVERS: 5 }],
    long: [{ MAX_SERVERS: 6 }],
    mistakes: {
      IGNORES_LISTS: "the voters change although a member lists too few of them",
      TRUSTS_PROMISED_VOTERS: "learners on the list excuse a majority of voters that it omits",
      READMITS_ANY_INITIAL_VOTER: "a readmission leaves a majority of voters that the list omits",
    },
  },
  {
    name: "leases",
    short: [{ MAX_ENTRIES: 2, MAX_CHANGES: 1, MAX_WIPES: 1 }],
    long: [{ MAX_ENTRIES: 3, MAX_CHANGES: 2, MAX_WIPES: 1 }],
    mistakes: {
      COUNTS_FROM_RESPONSE: "a lease begins when the response arrives",
      IGNORES_DRIFT: "a holder uses the whole length of its lease",
      LOST_DISK_CONFIRMS: "a server that has lost its disk confirms a read",
      NEW_VOTERS_CONFIRM: "the new voters of a joint configuration confirm a read alone",
      NEW_LEADER_DOES_NOT_WAIT: "a new leader commits at once",
      SAME_LEADER_DOES_NOT_WAIT: "a leader that is elected again commits at once",
      MAJORITY_BOOTSTRAPS: "a majority elects a first leader, which does not wait",
      COMMITS_WITHOUT_HOLDER: "a commit does not wait for a holder",
      WAITS_ONLY_FOR_VOTERS: "a commit does not wait for a learner that holds a lease",
      REMOVAL_DROPS_GRANT: "a leader forgets the lease of a member that it removes",
      COUNTS_CLONE: "an acknowledgement counts for a grant, whatever its holderId",
      GRANTS_TO_TWO_PROCESSES: "a request with another holderId takes over a running grant",
      LEASE_OMITS_MATCH: "the index of a lease omits what was acknowledged before the grant",
      IGNORES_STORED_ENTRIES: "a follower reads although it has not applied all that it has stored",
      KEEPS_LEASE_IN_NEW_ROLE: "a follower keeps its lease when it becomes the leader",
      TAKES_LEASE_OF_EARLIER_TERM: "a response of an earlier term gives a lease",
      ENDLESS_DURING_CHANGE: "a leader has an endless lease as soon as it proposes to vote alone",
      ENDLESS_BEFORE_FIRST_COMMIT: "the only voter has its lease before it has committed its term",
    },
  },
  {
    name: "timing",
    short: [{ MIN_TIMEOUT: 3, MAX_EXTENSION: 4 }],
    long: [{ MIN_TIMEOUT: 5, MAX_EXTENSION: 9 }],
    mistakes: {
      SHORTENS_WHEN_FAST: "a timeout falls below the minimum if nothing is delayed",
      IGNORES_ANNOUNCEMENT: "the timer ignores an announced pause",
      CAMPAIGNS_WHEN_TOLD: "a server campaigns at once when its caller asks for that",
      DISCONNECT_ENDS_PROMISE: "a server campaigns two heartbeats after a disconnect",
      DISCONNECT_FREES_THE_VOTE: "a server votes at once after a disconnect",
      BEHIND_ENDS_PROMISE: "a server campaigns at once after rejecting a candidate",
      BEHIND_ENDS_PAUSE: "rejecting a candidate drops the announced pause too",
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
      COUNTS_BATCHES: "a batch names its predecessor by a count",
      KEEPS_PENDING_WRITES: "the leader does not undo when it applies another batch",
      RESPONDS_AT_COMMIT: "the callers of a skipped batch receive their results",
      RELEASES_REJECTION_AT_ONCE: "a rejection does not wait for its batch",
      RELEASES_DUPLICATE_AT_ONCE: "the result of a duplicate does not wait for its batch",
      IGNORES_PENDING_RESULTS: "the leader looks a duplicate up only in the committed results",
      FORGETS_REJECTIONS: "a rejection is not cached",
      RUNS_ACKNOWLEDGED_CALL: "a late duplicate runs after its result was discarded",
      UNKNOWN_MEANS_NO_EFFECT: "a proposal with an unknown outcome is reported as without effect",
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
      LISTS_BEFORE_MARKING: "a process lists the folder before it stores its mark",
      REUSES_MARK: "all attempts of a process use one name",
      MARKS_NAME_THE_STORE: "two processes on copies of a store share their marks",
      IGNORES_OPEN: "a process wins although `open` is missing",
      DELETES_WINNING_MARK: "the winner deletes its mark",
      CACHES_LISTING: "the archive returns an earlier listing",
      EMPTIES_MARKS_FIRST: "the archive loses a mark while `open` is still there",
      EMPTIES_DURING_LISTING: "the archive is emptied after a listing has seen `open`",
      OPENS_AGAIN: "`open` is stored again in an emptied archive",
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
      GROWS_IN_ONE_STEP: "a single voter gets a peer and a ticket without a joint configuration",
      NEW_VOTER_USES_TICKET: "the new voter uses the ticket of a joint configuration",
      LEAVING_VOTER_USES_TICKET: "the leaving voter uses the ticket of a joint configuration",
      SHRINKS_IN_ONE_STEP: "a pair with a ticket loses a voter without a joint configuration",
      REPLACES_TICKET: "one entry replaces a ticket with the next",
      USES_EARLIER_TICKET: "a win counts although the latest configuration has dropped the ticket",
      KEEPS_WIN_FOR_NEXT_TICKET: "the win of one ticket counts for a later ticket",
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
      WINNER_DOES_NOT_WAIT: "a winner that has elected itself commits at once",
      WINNER_COMMITS_WITHOUT_HOLDER: "a winner ignores the lease of the voter that it demotes",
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
      ADDS_THIRD_IN_ONE_STEP: "a pair with a ticket gains a voter without a joint configuration",
      REPLACEMENT_KEEPS_TICKET: "any voter may use the old ticket while a voter is replaced",
    },
  },
];
