// Scenarios S10 to S15: how servers decide which candidate to vote for, and how they react to a
// higher term.
import { describe, expect, test } from "vitest";
import { LoneServer, logOf } from "../support/lone-server.ts";

/** Returns a vote request from a candidate whose log ends at the given index and term. */
function ask(term: number, lastLogIndex = 0, lastLogTerm = 0, from = "n2") {
  return { type: "voteRequest", from, term, lastLogIndex, lastLogTerm, isTransfer: false } as const;
}

test("S10 a vote request with a lower term is rejected with the newer term", () => {
  const server = new LoneServer({ term: 5 });
  expect(server.tell(ask(4, 100, 4))).toEqual([
    { type: "voteResponse", from: "n1", to: "n2", term: 5, granted: false, reason: "olderTerm" },
  ]);
  expect(server.raft.status()).toMatchObject({ term: 5, votedFor: undefined });
});

describe("S11 a vote request with a higher term", () => {
  const log = logOf(1, 1, 2);

  test.each([
    ["an equal log", 3, 2],
    ["a longer log", 4, 2],
    ["a shorter log with a higher last term", 1, 3],
  ])(
    "S11 updates the receiver's term, and is granted if the candidate has %s",
    (_, lastLogIndex, lastLogTerm) => {
      const server = new LoneServer({ term: 2, log });
      expect(server.tell(ask(5, lastLogIndex, lastLogTerm))).toMatchObject([
        { term: 5, granted: true },
      ]);
      expect(server.raft.status()).toMatchObject({ role: "follower", term: 5, votedFor: "n2" });
    },
  );

  test.each([
    ["a shorter log", 2, 2],
    ["a longer log with a lower last term", 9, 1],
  ])(
    "S11 updates the receiver's term, but is rejected if the candidate has %s",
    (_, lastLogIndex, lastLogTerm) => {
      const server = new LoneServer({ term: 2, log });
      const response = server.tell(ask(5, lastLogIndex, lastLogTerm));
      expect(response).toMatchObject([{ term: 5, granted: false, reason: "logBehind" }]);
      expect(server.raft.status()).toMatchObject({
        role: "follower",
        term: 5,
        votedFor: undefined,
      });
    },
  );

  test("S11 only resets the election timer if the vote is granted", () => {
    const server = new LoneServer({ term: 2, log });
    const deadline = server.raft.nextDeadline();
    server.wait(100);
    server.tell(ask(5, 1, 1));
    expect(server.raft.nextDeadline(), "rejected").toBe(deadline);
    server.tell(ask(6, 3, 2));
    expect(server.raft.nextDeadline(), "granted").toBe(100 + 225);
  });
});

describe("S12 two vote requests in the same term", () => {
  test("S12 the first candidate gets the vote every time it asks, and others are rejected", () => {
    const server = new LoneServer();
    expect(server.tell(ask(1, 0, 0, "n2"))).toMatchObject([{ granted: true }]);
    expect(server.tell(ask(1, 0, 0, "n2"))).toMatchObject([{ granted: true }]);
    expect(server.tell(ask(1, 0, 0, "n3"))).toMatchObject([
      { granted: false, reason: "alreadyVoted" },
    ]);
  });

  test("S12 the vote and term are persisted before the response is sent", () => {
    const server = new LoneServer();
    server.raft.step({ ...ask(1), to: "n1" }, 0);
    const ready = server.ready();
    expect(ready.messages).toEqual([]);
    expect(ready.write?.hardState).toEqual({ term: 1, votedFor: "n2" });
    expect(server.completeWrites()).toMatchObject([{ type: "voteResponse", granted: true }]);
  });

  test("S12 a node doesn't vote twice, even after a crash and restart", () => {
    const server = new LoneServer({ term: 1, votedFor: "n2" });
    expect(server.tell(ask(1, 9, 1, "n3"))).toMatchObject([
      { granted: false, reason: "alreadyVoted" },
    ]);
    expect(server.tell(ask(1, 9, 1, "n2"))).toMatchObject([{ granted: true }]);
  });
});

describe("S13 a candidate that hears from a leader", () => {
  const candidate = () => {
    const server = new LoneServer({ protection: { preVote: false }, term: 4 });
    server.wait(225);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 5 });
    return server;
  };

  test.each([5, 6])("S13 follows it if its term (%i) is the same or higher", (term) => {
    const server = candidate();
    server.tell({ type: "heartbeatRequest", from: "n3", term, commitIndex: 0, round: 1 });
    expect(server.raft.status()).toMatchObject({ role: "follower", term, leaderId: "n3" });
  });

  test("S13 follows it and accepts its entries if the append is from the same term", () => {
    const server = candidate();
    const response = server.tell({
      type: "appendRequest",
      from: "n3",
      term: 5,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: logOf(5),
      leaderCommit: 0,
    });
    expect(response).toMatchObject([{ type: "appendResponse", accepted: true, matchIndex: 1 }]);
    expect(server.raft.status()).toMatchObject({ role: "follower", leaderId: "n3", lastIndex: 1 });
  });

  test("S13 ignores it if its term is lower, and responds with the current term", () => {
    const server = candidate();
    const response = server.tell({
      type: "heartbeatRequest",
      from: "n3",
      term: 4,
      commitIndex: 0,
      round: 1,
    });
    expect(response).toMatchObject([{ type: "heartbeatResponse", term: 5 }]);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 5 });
  });
});

describe("S14 a message with a higher term makes any server a follower in that term", () => {
  const messages = [
    { type: "heartbeatRequest", from: "n2", term: 9, commitIndex: 0, round: 1 },
    { type: "heartbeatResponse", from: "n2", term: 9, round: 1 },
    { type: "appendResponse", from: "n2", term: 9, accepted: true, matchIndex: 0 },
    { type: "voteResponse", from: "n2", term: 9, granted: false, reason: "olderTerm" },
    {
      type: "preVoteResponse",
      from: "n2",
      term: 9,
      campaignTerm: 1,
      granted: false,
      reason: "olderTerm",
    },
    ask(9, 100, 8),
  ] as const;

  test.each(messages)("S14 $type", (message) => {
    const server = new LoneServer({ protection: { preVote: false, leaderLease: false } });
    server.wait(225);
    server.tell(message);
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 9 });
  });

  test("S14 unless it's a vote request that's rejected because of the leader lease", () => {
    const server = new LoneServer();
    server.tell({ type: "heartbeatRequest", from: "n3", term: 1, commitIndex: 0, round: 1 });
    expect(server.tell(ask(9, 100, 8))).toMatchObject([
      { term: 1, granted: false, reason: "hearsLeader" },
    ]);
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 1, leaderId: "n3" });
  });

  test("S14 unless it's a pre-vote request, even one that's granted", () => {
    const server = new LoneServer({ term: 3 });
    const request = { type: "preVoteRequest", from: "n2", term: 8, campaignTerm: 9 } as const;
    const response = server.tell({ ...request, lastLogIndex: 0, lastLogTerm: 0 });
    expect(response).toMatchObject([{ term: 3, campaignTerm: 9, granted: true }]);
    expect(server.raft.status()).toMatchObject({ term: 3, votedFor: undefined });
  });
});

test("S15 a leader that sees a higher term fails its reads and follows the new leader", () => {
  const server = new LoneServer();
  server.elect();
  expect(server.raft.status()).toMatchObject({ role: "leader", term: 1 });
  const proposal = server.raft.propose(new Uint8Array(1));
  const read = server.raft.readIndex();
  server.messages();

  server.raft.step(
    { type: "heartbeatResponse", from: "n2", to: "n1", term: 7, round: 1 },
    server.now,
  );
  const ready = server.ready();
  expect(ready.rejectedReads).toMatchObject([
    { readId: read.accepted ? read.readId : 0, reason: "leadershipLost" },
  ]);
  expect(ready.events).toContainEqual(
    expect.objectContaining({ type: "steppedDown", reason: "higherTerm" }),
  );
  expect(
    server.raft.proposalStatus({ index: proposal.accepted ? proposal.index : 0, term: 1 }),
  ).toBe("pending");
  expect(server.raft.propose(new Uint8Array(1))).toMatchObject({
    accepted: false,
    reason: "notLeader",
  });

  server.tell({ type: "heartbeatRequest", from: "n3", term: 7, commitIndex: 0, round: 1 });
  expect(server.raft.status()).toMatchObject({ role: "follower", term: 7, leaderId: "n3" });
});
