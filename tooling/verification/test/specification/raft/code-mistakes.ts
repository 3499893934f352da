// Mistakes to plant in the core. `differs` is the fact of view.ts that reveals the mistake.
import type { Mistake } from "../../../src/specification/planted.ts";
import type { ServerView } from "../../../src/specification/raft/view.ts";

type CodeMistake = Mistake & { readonly name: string; readonly differs: keyof ServerView };

const CORE = "packages/core/src";

export const codeMistakes: readonly CodeMistake[] = [
  // Raft.
  {
    name: "a leader commits an entry of an old term by counting",
    file: `${CORE}/rules/commit.ts`,
    correct: " || server.log.termAt(index) !== server.term",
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
    correct: "added.length + removed.length <= maxDirectChanges",
    wrong: "true",
    differs: "configuration",
  },
  {
    name: "a new leader changes the members before its first commit",
    file: `${CORE}/rules/membership.ts`,
    correct:
      'if (server.commitIndex < leader.termStartIndex) return reject(server, "notYetCommitted");',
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
    name: "a new disk takes the match of its predecessor for a loss of entries",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "matchIncarnation !== incarnation",
    wrong: "false",
    differs: "reportsCorruption",
  },
  {
    name: "a heartbeat does not name the disk of its match",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "{ matchIncarnation: this.#current }",
    wrong: "{}",
    differs: "forbiddenRequests",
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
  // Bootstrapping.
  {
    name: "a vote for a lost disk elects the next disk",
    file: `${CORE}/additions/incarnations.ts`,
    correct: "candidateIncarnation !== options.incarnation",
    wrong: "false",
    differs: "role",
  },
  {
    name: "a majority bootstraps a cluster",
    file: `${CORE}/rules/election.ts`,
    correct: "return tallyOfAll(",
    wrong: "return tallyOfMajority(",
    differs: "role",
  },
  {
    name: "an empty server campaigns without permission",
    file: `${CORE}/additions/bootstrap.ts`,
    correct: "!this.#isAllowed",
    wrong: "false",
    differs: "role",
  },
  {
    name: "a first leader with a new disk wins its term again",
    file: `${CORE}/additions/bootstrap.ts`,
    correct: "this.#votedForIncarnation !== request.incarnation",
    wrong: "false",
    differs: "messages",
  },
  {
    name: "the vote of a later disk completes a first election",
    file: `${CORE}/additions/bootstrap.ts`,
    correct: "this.#initialVoterIncarnations.get(from) !== incarnation",
    wrong: "false",
    differs: "role",
  },
  // Leases for reads.
  {
    name: "the first leader waits for earlier leases",
    file: `${CORE}/additions/read-leases.ts`,
    correct: "log.lastIndex === 0",
    wrong: "false",
    differs: "commitIndex",
  },
  // Adaptive timing, and the other advisers.
  {
    name: "a closed connection makes a server campaign during its promise",
    file: `${CORE}/additions/adaptive-timeouts.ts`,
    correct: "Math.max(server.leaderLeaseEnd, afterTwoHeartbeats)",
    wrong: "afterTwoHeartbeats",
    differs: "timerBreaksPromise",
  },
  {
    name: "a request to campaign breaks a promise",
    file: `${CORE}/rules/election.ts`,
    correct: "server.now < server.leaderLeaseEnd) {",
    wrong: "false) {",
    differs: "role",
  },
  {
    name: "the backoff replaces the election timeout",
    file: `${CORE}/additions/election-backoff.ts`,
    correct: "return timeoutMs + this.#yieldMs() + share",
    wrong: "return this.#yieldMs() + share",
    differs: "role",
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
    name: "a rejection leaves an earlier pre-vote in place",
    file: `${CORE}/rules/election.ts`,
    correct: "preCandidate.votes.set(message.from, message.granted);",
    wrong: "if (message.granted) preCandidate.votes.set(message.from, true);",
    differs: "role",
  },
  {
    name: "a campaign outlasts the permission to bootstrap",
    file: `${CORE}/raft.ts`,
    correct: "if (server.bootstrap.forbidsCampaign(server)) server.endCampaign();",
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
  // Reads.
  {
    name: "a request of an earlier term confirms a read",
    file: `${CORE}/rules/reads.ts`,
    correct: "if (request.term !== server.term) return false;",
    wrong: "",
    differs: "messages",
  },
  {
    name: "the request of a new disk confirms a read",
    file: `${CORE}/rules/reads.ts`,
    correct: "if (isFromOtherStore(server, request)) return false;",
    wrong: "",
    differs: "messages",
  },
  {
    name: "a request needs only the majority of the new voters",
    file: `${CORE}/rules/reads.ts`,
    correct: "tallyOfMajority(server.configuration,",
    wrong: "tallyOfMajority({ voters: server.configuration.voters },",
    differs: "messages",
  },
  {
    name: "a read index commits the entries of an old leader",
    file: `${CORE}/rules/commit.ts`,
    correct: "if (term === server.log.lastTerm) ",
    wrong: "",
    differs: "commitIndex",
  },
  {
    name: "a read joins a request that was sent",
    file: `${CORE}/rules/reads.ts`,
    correct: "forwardedReads.waiting.push(readId)",
    wrong: "(forwardedReads.request?.readIds ?? forwardedReads.waiting).push(readId)",
    differs: "confirmedReads",
  },
];
