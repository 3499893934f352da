// Mistakes to plant in the core. `differs` is the fact of view.ts that reveals the mistake.
import type { Mistake } from "../../src/planted.ts";
import type { ServerView } from "../../src/raft/view.ts";

type CodeMistake = Mistake & { readonly name: string; readonly differs: keyof ServerView };

const CORE = "packages/core/src";

export const codeMistakes: readonly CodeMistake[] = [
  // Raft.
  {
    name: "a leader commits an entry of an old term by counting",
    file: `${CORE}/rules/commit.ts`,
    correct: " || server.log.termAt(stored) !== server.term",
    wrong: "",
    differs: "commitIndex",
  },
  {
    name: "a leader counts entries that are not on its disk",
    file: `${CORE}/rules/commit.ts`,
    correct: "? server.durability.durableIndex :",
    wrong: "? server.log.lastIndex :",
    differs: "commitIndex",
  },
  {
    name: "a vote leaves before it is durable",
    file: `${CORE}/rules/election.ts`,
    correct: 'server.sendWhenDurable({ type: "voteResponse"',
    wrong: 'server.send({ type: "voteResponse"',
    differs: "messages",
  },
  {
    name: "a server votes twice in a term",
    file: `${CORE}/rules/election.ts`,
    correct: 'if (hasVotedForOther(server, message.from)) return "alreadyVoted";',
    wrong: "",
    differs: "messages",
  },
  {
    name: "a follower commits entries that it has not compared",
    file: `${CORE}/rules/replication.ts`,
    correct: "Math.min(message.leaderCommit, verifiedIndex)",
    wrong: "Math.min(message.leaderCommit, server.log.lastIndex)",
    differs: "commitIndex",
  },
  {
    name: "a change of several voters skips the joint configuration",
    file: `${CORE}/rules/membership.ts`,
    correct: "added.length + removed.length <= 1",
    wrong: "true",
    differs: "configuration",
  },
  {
    name: "a new leader changes the members before its first commit",
    file: `${CORE}/rules/membership.ts`,
    correct:
      'if (server.commitIndex < leader.firstOwnIndex) return refuse(server, "notYetCommitted");',
    wrong: "",
    differs: "log",
  },
  // Incarnations.
  {
    name: "the vote of a new disk counts",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "return expected === undefined || expected === incarnation;",
    wrong: "return true;",
    differs: "role",
  },
  {
    name: "a heartbeat commits the entries of an old leader on a new disk",
    file: `${CORE}/rules/heartbeats.ts`,
    correct: "server.log.lastTerm !== message.term",
    wrong: "false",
    differs: "commitIndex",
  },
  {
    name: "a readmission keeps the progress of the old disk",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "recorded !== this.#current",
    wrong: "recorded === this.#mismatched",
    differs: "matchIndexes",
  },
  {
    name: "a learner with a new disk keeps its progress",
    file: `${CORE}/additions/incarnations.ts`,
    correct: '? "counts" : "newStore"',
    wrong: '? "counts" : "counts"',
    differs: "matchIndexes",
  },
  {
    name: "a readmitted learner campaigns in place of its old disk",
    file: `${CORE}/additions/incarnations.ts`,
    correct: " && isRecorded(configuration, id, options.incarnation)",
    wrong: "",
    differs: "role",
  },
  // Forming.
  {
    name: "a vote for a lost disk elects the next disk",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "candidateIncarnation !== options.incarnation",
    wrong: "false",
    differs: "role",
  },
  {
    name: "a majority forms a cluster",
    file: `${CORE}/rules/election.ts`,
    correct: "return tallyOfAll(",
    wrong: "return tallyOfMajority(",
    differs: "role",
  },
  {
    name: "an empty server campaigns without permission",
    file: `${CORE}/additions/forming.ts`,
    correct: "!this.#isAllowed",
    wrong: "false",
    differs: "role",
  },
  {
    name: "a first leader with a new disk wins its term again",
    file: `${CORE}/additions/forming.ts`,
    correct: "this.#votedForIncarnation !== request.incarnation",
    wrong: "false",
    differs: "messages",
  },
  {
    name: "the vote of a later disk completes a first election",
    file: `${CORE}/additions/forming.ts`,
    correct: "this.#founderIncarnations.get(from) !== incarnation",
    wrong: "false",
    differs: "role",
  },
  // Promised leases.
  {
    name: "a leader assumes that all servers have its own timeout",
    file: `${CORE}/state/lease.ts`,
    correct: "Math.min(promiseMs, promiseMsOf(this.options))",
    wrong: "promiseMsOf(this.options)",
    differs: "leaseReadIndex",
  },
  {
    name: "a lease outlasts a transfer",
    file: `${CORE}/rules/transfer.ts`,
    correct: "leader.lease.forfeit();",
    wrong: "",
    differs: "leaseReadIndex",
  },
  {
    name: "a restart ends a promise",
    file: `${CORE}/raft.ts`,
    correct: "server.leaderContactAt ??= server.now;",
    wrong: "server.leaderContactAt ??= undefined;",
    differs: "messages",
  },
  // Adaptive timing, and the other advisers.
  {
    name: "a closed connection makes a server campaign during its promise",
    file: `${CORE}/additions/adaptive-timeouts.ts`,
    correct: "Math.max(server.promiseEnd, afterTwoHeartbeats)",
    wrong: "afterTwoHeartbeats",
    differs: "timerBreaksPromise",
  },
  {
    name: "a request to campaign breaks a promise",
    file: `${CORE}/rules/election.ts`,
    correct: "server.now < server.promiseEnd) {",
    wrong: "false) {",
    differs: "role",
  },
  {
    name: "an announced pause extends the lease",
    file: `${CORE}/rules/heartbeats.ts`,
    correct: "leader.lease.sent(round, server.now);",
    wrong: "leader.lease.sent(round, server.now + leader.pace.expectedPauseMs);",
    differs: "leaseReadIndex",
  },
  {
    name: "the backoff replaces the election timeout",
    file: `${CORE}/additions/election-backoff.ts`,
    correct: "return timeoutMs + this.#patienceMs + share",
    wrong: "return this.#patienceMs + share",
    differs: "timerBreaksPromise",
  },
  {
    name: "a commit notice goes to a peer that lacks the entries",
    file: `${CORE}/rules/commit.ts`,
    correct: " && progress.matchIndex >= commitIndex",
    wrong: "",
    differs: "forbiddenRequests",
  },
  // Other readings of the documents: see raft/differences.md.
  {
    name: "a pre-vote needs a term later than the voter's",
    file: `${CORE}/rules/election.ts`,
    correct: "if (campaignTerm < server.term)",
    wrong: "if (campaignTerm <= server.term)",
    differs: "messages",
  },
  {
    name: "a granted pre-vote raises the term",
    file: `${CORE}/rules/election.ts`,
    correct: "!message.granted && message.term > server.term",
    wrong: "message.term > server.term",
    differs: "term",
  },
  {
    name: "a refusal leaves an earlier pre-vote in place",
    file: `${CORE}/rules/election.ts`,
    correct: "preCandidate.votes.set(message.from, message.granted);",
    wrong: "if (message.granted) preCandidate.votes.set(message.from, true);",
    differs: "role",
  },
  {
    name: "a campaign outlasts the permission to form",
    file: `${CORE}/raft.ts`,
    correct: "if (server.forming.forbidsCampaign(server)) server.endCampaign();",
    wrong: "",
    differs: "role",
  },
  {
    name: "only two configurations let a server campaign",
    file: `${CORE}/state/server.ts`,
    correct: "return inUse.some(",
    wrong: "return [inUse[0], inUse.at(-1)].some(",
    differs: "role",
  },
  {
    name: "a new disk cannot report a later term",
    file: `${CORE}/raft.ts`,
    correct: "  if (message.term > server.term) {",
    wrong: '  if (message.term > server.term && message.incarnation === "disk 1") {',
    differs: "term",
  },
  {
    name: "a rejection does not wait for the disk",
    file: `${CORE}/rules/replication.ts`,
    correct: 'server.sendWhenDurable({\n    type: "appendResponse",\n    ...',
    wrong: 'server.send({\n    type: "appendResponse",\n    ...',
    differs: "messages",
  },
  {
    name: "any response shows the disk of a learner",
    file: `${CORE}/additions/incarnations.ts`,
    correct: 'if (!isNewRound) return "staleResponse";',
    wrong: "",
    differs: "matchIndexes",
  },
  {
    name: "a lease outlasts a change of configuration",
    file: `${CORE}/rules/membership.ts`,
    correct: "leader.lease.restart();",
    wrong: "",
    differs: "leaseReadIndex",
  },
  {
    name: "a lease outlasts the leader's own timeout",
    file: `${CORE}/state/lease.ts`,
    correct: "Math.min(promiseMs, promiseMsOf(this.options))",
    wrong: "from === this.options.id ? Infinity : promiseMs",
    differs: "leaseReadIndex",
  },
];
