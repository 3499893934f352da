// Tests pitfalls in the promise that the leader lease depends on: after hearing from a leader, a
// server won't vote for anyone until the minimum election timeout has passed (thesis 4.2.3).
import { describe, expect, test } from "vitest";
import type { Message } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { LoneServer } from "../support/lone-server.ts";

const minTimeoutMs = 150;

/**
 * Returns voter n2 after it has timed out once and has just accepted a heartbeat from n1, the
 * leader in term 1.
 */
function promisingVoter(preVote = true): LoneServer {
  const voter = new LoneServer({ id: "n2", protection: { preVote } });
  voter.wait(300);
  voter.tell({ type: "heartbeatRequest", from: "n1", term: 1, commitIndex: 0, round: 1 });
  expect(voter.raft.status()).toMatchObject({ role: "follower", leaderId: "n1", term: 1 });
  return voter;
}

/** Requests a pre-vote and a vote for a later term, and returns the responses. */
function askForVotes(voter: LoneServer): readonly Message[] {
  const term = voter.raft.status().term + 1;
  const log = { lastLogIndex: 9, lastLogTerm: 1 } as const;
  return [
    ...voter.tell({
      type: "preVoteRequest",
      from: "n3",
      term: term - 1,
      campaignTerm: term,
      ...log,
    }),
    ...voter.tell({ type: "voteRequest", from: "n3", term, isTransfer: false, ...log }),
  ];
}

const rejections = [
  { type: "preVoteResponse", granted: false, reason: "hearsLeader" },
  { type: "voteResponse", granted: false, reason: "hearsLeader" },
];
const grants = [
  { type: "preVoteResponse", granted: true },
  { type: "voteResponse", granted: true },
];

describe("P81 a voter rejects votes for one minimum timeout after hearing from a leader", () => {
  test("P81 even if a late pre-vote response has moved it to a later term", () => {
    const voter = promisingVoter();
    voter.tell({
      type: "preVoteResponse",
      from: "n3",
      term: 2,
      campaignTerm: 1,
      granted: false,
      reason: "olderTerm",
    });
    expect(voter.raft.status()).toMatchObject({ leaderId: undefined, term: 2 });
    voter.wait(minTimeoutMs - 1);
    expect(askForVotes(voter)).toMatchObject(rejections);
    voter.wait(1);
    expect(askForVotes(voter)).toMatchObject(grants);
  });

  test("P81 even if a late vote response has moved it to a later term", () => {
    const voter = promisingVoter(false);
    voter.tell({ type: "voteResponse", from: "n3", term: 2, granted: false, reason: "olderTerm" });
    expect(voter.raft.status()).toMatchObject({ leaderId: undefined, term: 2 });
    voter.wait(minTimeoutMs - 1);
    expect(askForVotes(voter)).toMatchObject(rejections);
    voter.wait(1);
    expect(askForVotes(voter)).toMatchObject(grants);
  });

  test.each([true, false])(
    "P81 even if it's told to campaign, which delays its own vote too (pre-vote: %s)",
    (preVote) => {
      const voter = promisingVoter(preVote);
      voter.raft.campaign();
      expect(voter.messages()).toEqual([]);
      expect(voter.wait(minTimeoutMs - 1)).toEqual([]);
      expect(askForVotes(voter)).toMatchObject(rejections);
      expect(voter.wait(1)).toMatchObject([{ to: "n1" }, { to: "n3" }]);
    },
  );
});

test("P81 two followers that are told to campaign still keep their promise to the leader", () => {
  const cluster = new Cluster({ size: 3 });
  cluster.electThis("s1");
  cluster.run(100);
  cluster.isolate("s1");
  for (const follower of ["s2", "s3"]) cluster.campaign(follower);
  const leaderLeaseEnd = cluster.now - (cluster.status("s2").leaderHeardMsAgo ?? 0) + minTimeoutMs;
  cluster.runUntil(() => cluster.leaders().some((id) => id !== "s1"));
  expect(cluster.now).toBeGreaterThanOrEqual(leaderLeaseEnd);
});

describe("a leadership transfer releases followers from their promise", () => {
  const timeoutNow = { type: "timeoutNow", from: "n1", term: 1 } as const;

  test("the target campaigns immediately, and the others vote for it", () => {
    const target = promisingVoter();
    expect(target.tell(timeoutNow)).toMatchObject([
      { type: "voteRequest", to: "n1", term: 2, isTransfer: true },
      { type: "voteRequest", to: "n3", term: 2, isTransfer: true },
    ]);
    const voter = promisingVoter();
    const request = {
      type: "voteRequest",
      from: "n3",
      term: 2,
      lastLogIndex: 9,
      lastLogTerm: 1,
    } as const;
    expect(voter.tell({ ...request, isTransfer: true })).toMatchObject([{ granted: true }]);
  });

  test("timeoutNow from an old leader doesn't release a promise made to a newer one", () => {
    const voter = promisingVoter();
    voter.tell({ type: "heartbeatRequest", from: "n3", term: 2, commitIndex: 0, round: 1 });
    voter.messages();
    expect(voter.tell(timeoutNow)).toEqual([]);
    expect(askForVotes(voter)).toMatchObject(rejections);
    expect(voter.raft.status()).toMatchObject({ role: "follower", leaderId: "n3", term: 2 });
  });
});

test("without the leader lease, a server campaigns and votes whenever it's asked to", () => {
  const voter = new LoneServer({ id: "n2", protection: { leaderLease: false, preVote: false } });
  voter.tell({ type: "heartbeatRequest", from: "n1", term: 1, commitIndex: 0, round: 1 });
  voter.raft.campaign();
  expect(voter.messages()).toMatchObject([{ type: "voteRequest" }, { type: "voteRequest" }]);
  const request = {
    type: "voteRequest",
    from: "n3",
    term: 3,
    lastLogIndex: 9,
    lastLogTerm: 1,
  } as const;
  expect(voter.tell({ ...request, isTransfer: false })).toMatchObject([{ granted: true }]);
});
