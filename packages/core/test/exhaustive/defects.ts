// Bugs that are injected into the core to test the exhaustive search. Each one replaces a piece of
// correct code with an incorrect version, which the search must then catch.

export type Defect = {
  readonly name: string;
  /** Describes the incorrect behaviour. Used as the test title. */
  readonly says: string;
  readonly file: string;
  readonly correct: string;
  readonly wrong: string;
  /** The name of a scope in which the search finds this bug. */
  readonly scope: string;
  /** The start of the violation message that the search must report. */
  readonly breaks: string;
};

export const defects: readonly Defect[] = [
  {
    name: "voteBeforeDurable",
    says: "sends its vote before it is on disk",
    file: "rules/election.ts",
    correct: 'server.sendWhenDurable({ type: "voteResponse",',
    wrong: 'server[reason === undefined ? "send" : "sendWhenDurable"]({ type: "voteResponse",',
    scope: "elections with a crash",
    breaks: "One vote per term",
  },
  {
    name: "voteForgotten",
    says: "does not persist its vote",
    file: "state/server.ts",
    correct: "this.durability.hardStateChanged({ term: this.term, votedFor: candidate });",
    wrong: "",
    scope: "elections with a crash",
    breaks: "One vote per term",
  },
  {
    name: "secondVote",
    says: "votes for every candidate",
    file: "rules/election.ts",
    correct: '  if (hasVotedForOther(server, message.from)) return "alreadyVoted";\n',
    wrong: "",
    scope: "elections",
    breaks: "One vote per term",
  },
  {
    name: "oldVotesCount",
    says: "counts votes from an earlier term",
    file: "rules/election.ts",
    correct: "if (message.term < server.term) {",
    wrong: "if (false) {",
    scope: "elections of one server, again",
    breaks: "Election Safety",
  },
  {
    name: "anyLogWins",
    says: "votes for candidates whose log is behind",
    file: "rules/election.ts",
    correct: 'server.log.isAtMostAsUpToDateAs(candidateLog) ? undefined : "logBehind"',
    wrong: "undefined",
    scope: "entries over two terms",
    breaks: "Leader Completeness",
  },
  {
    name: "ackBeforeDurable",
    says: "acknowledges entries before they are on disk",
    file: "rules/replication.ts",
    correct: "= server.lease;\n  server.sendWhenDurable({",
    wrong: "= server.lease;\n  server.send({",
    scope: "a follower crashes",
    breaks: "Committed is durable",
  },
  {
    name: "memoryCounts",
    says: "counts entries in a leader's memory as durable",
    file: "rules/commit.ts",
    correct: "server.durability.durableIndex : progressOf",
    wrong: "server.log.lastIndex : progressOf",
    scope: "a leader crashes",
    breaks: "Committed is durable",
  },
  {
    name: "oldTermsCommit",
    says: "commits entries from earlier terms by counting replicas",
    file: "rules/commit.ts",
    correct: "|| server.log.termAt(index) !== server.term",
    wrong: "",
    scope: "figure 8",
    breaks: "Leader Completeness",
  },
  {
    name: "prevTermIgnored",
    says: "only checks the log's length before an append",
    file: "rules/replication.ts",
    correct: "!server.log.contains(prev)",
    wrong: "prev.index > server.log.lastIndex",
    scope: "figure 8",
    breaks: "Log Matching",
  },
  {
    name: "alwaysTruncates",
    says: "truncates its log on every append, even a delayed one",
    file: "rules/replication.ts",
    correct: "server.log.termAt(entry.index) !== entry.term,",
    wrong: "true,",
    scope: "entries in one term",
    breaks: "Committed is durable",
  },
  {
    name: "commitUnverified",
    says: "commits beyond what an append has verified",
    file: "rules/replication.ts",
    correct: "Math.min(message.leaderCommit, verifiedIndex)",
    wrong: "Math.min(message.leaderCommit, server.log.lastIndex)",
    scope: "a follower with another tail",
    breaks: "",
  },
  {
    name: "bigStep",
    says: "replaces several voters in one step",
    file: "rules/membership.ts",
    correct: "added.length + removed.length <= maxDirectChanges",
    wrong: "added.length + removed.length <= 9",
    scope: "joint consensus",
    breaks: "Configuration overlap",
  },
  {
    name: "newMajorityAlone",
    says: "only requires the new majority during joint consensus",
    file: "data/quorum.ts",
    correct:
      "return outgoing === undefined ? reached : Math.min(reached, reachedBy(outgoing, valueOf));",
    wrong: "return reached;",
    scope: "joint consensus that leaves one voter",
    breaks: "Leader Completeness",
  },
  {
    name: "configurationStays",
    says: "keeps using a configuration that was truncated from its log",
    file: "state/configuration-history.ts",
    correct: "this.#placed = this.#placed.filter((each) => each.index < index);",
    wrong: "",
    scope: "a leader changes voters and goes",
    breaks: "the current configuration is from index .,",
  },
];
