// Mistakes in elections, replication, commitment and reads. Thesis chapters 3 and 6.
import type { Mutant } from "./mutant.ts";
export const coreMutants: readonly Mutant[] = [
  {
    name: "votes without looking at the candidate's log",
    isFast: true,
    edits: [
      {
        file: "rules/election.ts",
        find: 'return server.log.isAtMostAsUpToDateAs(candidateLog) ? undefined : "logBehind";',
        replace: "return undefined;",
      },
    ],
  },
  {
    name: "compares the length of logs, not the term of their last entry",
    edits: [
      {
        file: "state/log.ts",
        find: "if (candidate.term !== this.lastTerm) return candidate.term > this.lastTerm;",
        replace: "",
      },
    ],
  },
  {
    name: "votes only for longer logs, not for equal ones",
    isFast: true,
    edits: [
      {
        file: "state/log.ts",
        find: "return candidate.index >= this.#lastIndex;",
        replace: "return candidate.index > this.#lastIndex;",
      },
    ],
  },
  {
    name: "does not store the vote",
    isFast: true,
    edits: [
      {
        file: "state/server.ts",
        find: "this.durability.hardStateChanged({ term: this.term, votedFor: candidate });",
        replace: "",
      },
    ],
  },
  {
    name: "responds to a vote request before the vote is stored",
    isFast: true,
    edits: [
      {
        file: "rules/election.ts",
        find: 'server.sendWhenDurable({ type: "voteResponse",',
        replace:
          'server[reason === undefined ? "send" : "sendWhenDurable"]({ type: "voteResponse",',
      },
    ],
  },
  {
    name: "keeps the vote of the last term in a new one",
    edits: [
      {
        file: "state/server.ts",
        find: "this.term = term;\n    this.votedFor = undefined;",
        replace: "this.term = term;",
      },
    ],
  },
  {
    name: "forgets the vote when it becomes a follower in the same term",
    edits: [
      {
        file: "rules/replication.ts",
        find: "  server.becomeFollower(from);",
        replace: "  server.becomeFollower(from);\n  server.votedFor = undefined;",
      },
    ],
  },
  {
    name: "commits entries of earlier terms by counting",
    edits: [
      {
        file: "rules/commit.ts",
        find: " || server.log.termAt(index) !== server.term",
        replace: "",
      },
    ],
  },
  {
    name: "counts itself as a replica before its own disk has the entry",
    isFast: true,
    edits: [
      {
        file: "rules/commit.ts",
        find: "voter === server.id ? server.durability.durableIndex :",
        replace: "voter === server.id ? server.log.lastIndex :",
      },
    ],
  },
  {
    name: "acknowledges before its disk has the entry",
    isFast: true,
    edits: [
      {
        file: "rules/replication.ts",
        find: `server.sendWhenDurable({
    type: "appendResponse",
    from: server.id,
    to: leaderId,
    term: server.term,
    accepted: true,`,
        replace: `server.send({
    type: "appendResponse",
    from: server.id,
    to: leaderId,
    term: server.term,
    accepted: true,`,
      },
    ],
  },
  {
    name: "acknowledges the end of its own log instead of what matches",
    edits: [
      {
        file: "rules/replication.ts",
        find: "acknowledge(server, message.from, verifiedIndex);",
        replace: "acknowledge(server, message.from, server.log.lastIndex);",
      },
    ],
  },
  {
    name: "takes the leader's commit index for entries that it has not compared",
    edits: [
      {
        file: "rules/replication.ts",
        find: "Math.min(message.leaderCommit, verifiedIndex)",
        replace: "Math.min(message.leaderCommit, server.log.lastIndex)",
      },
    ],
  },
  {
    name: "replaces entries that match already",
    edits: [
      {
        file: "rules/replication.ts",
        find: "entriesToStore(server, message.entries);",
        replace: "message.entries.filter(({ index }) => index > server.commitIndex);",
      },
    ],
  },
  {
    name: "does not compare the term of the previous entry",
    isFast: true,
    edits: [
      {
        file: "rules/replication.ts",
        find: "!server.log.contains(prev)",
        replace: "prev.index > server.log.lastIndex",
      },
    ],
  },
  {
    name: "does not step down when a response has a higher term",
    edits: [
      {
        file: "raft.ts",
        find: `  if (message.term > server.term) {
    server.adoptTerm(message.term);
    return undefined;
  }
  const leader = server.role;`,
        replace:
          '  if (message.term > server.term) return "staleResponse";\n' +
          "  const leader = server.role;",
      },
    ],
  },
  {
    name: "accepts entries from a leader of a lower term",
    isFast: true,
    edits: [
      {
        file: "rules/replication.ts",
        find: '  if (term < server.term) return "olderTerm";\n',
        replace: "",
      },
    ],
  },
  {
    name: "counts votes that were given in an older term",
    edits: [
      {
        file: "rules/election.ts",
        find:
          'if (message.reason === "hearsLeader") reportResponse(server, message);\n' +
          '    return "staleResponse";',
        replace: "",
      },
    ],
  },
  {
    name: "counts acknowledgements that were given in an older term",
    edits: [
      {
        file: "raft.ts",
        find: 'if (message.term < server.term || leader.name !== "leader") return "staleResponse";',
        replace: 'if (leader.name !== "leader") return "staleResponse";',
      },
    ],
  },
  {
    name: "lowers the progress of a follower on a late response",
    edits: [
      {
        file: "state/progress.ts",
        find: "this.matchIndex = Math.max(this.matchIndex, matchIndex);",
        replace: "this.matchIndex = matchIndex;",
      },
    ],
  },
  {
    name: "changes its term for a pre-vote",
    edits: [
      {
        file: "rules/election.ts",
        find: "const reason = preVoteRejection(server, message);",
        replace:
          "if (message.campaignTerm > server.term) server.adoptTerm(message.campaignTerm);\n" +
          "  const reason = preVoteRejection(server, message);",
      },
    ],
  },
  {
    name: "changes its vote for a pre-vote",
    edits: [
      {
        file: "rules/election.ts",
        find: "const reason = preVoteRejection(server, message);",
        replace:
          "const reason = preVoteRejection(server, message);\n" +
          "  if (reason === undefined) server.voteFor(message.from);",
      },
    ],
  },
  {
    name: "serves a read without asking a majority",
    isFast: true,
    edits: [
      {
        file: "rules/reads.ts",
        find: "leader.reads.add({ readId });",
        replace: "server.output.confirmedReads.push({ readId, index: server.commitIndex });",
      },
    ],
  },
  {
    name: "serves a read before it has committed in its own term",
    edits: [
      {
        file: "rules/reads.ts",
        find: "return server.commitIndex >= leader.termStartIndex ? server.commitIndex : undefined;",
        replace: "return server.commitIndex;",
      },
    ],
  },
  {
    name: "confirms a read by a round that began before it",
    edits: [
      {
        file: "state/read-queues.ts",
        find: "round: this.#lastRound, index",
        replace: "round: this.#lastRound - 1, index",
      },
    ],
  },
  {
    name: "confirms a read by a response to a round of an older term",
    // Needs a server that leads twice, and a heartbeat of its first term that arrives in the
    // second.
    faults: { replay: 0.4, delay: 0.2, transfer: 120, crash: 10 },
    edits: [
      {
        file: "rules/heartbeats.ts",
        find: "sendHeartbeatResponse(server, message.from, 0)",
        replace: "sendHeartbeatResponse(server, message.from, message.round)",
      },
    ],
  },
  {
    name: "considers a rewritten entry durable after a late completion",
    edits: [
      {
        file: "state/durability.ts",
        find:
          "for (const write of this.#inFlight) " +
          "write.lastIndex = Math.min(write.lastIndex, index - 1);",
        replace: "",
      },
    ],
  },
];
