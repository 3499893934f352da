// Tests how a server measures slow votes and when it backs off. The random election timeout is
// fixed at 225 ms.
import { describe, expect, test } from "vitest";
import { bareServer } from "../support/bare-server.ts";
import { logOf, LoneServer } from "../support/lone-server.ts";
import { expire, timeoutOf } from "../support/lone-timer.ts";

const request = {
  type: "voteRequest",
  from: "n1",
  term: 3,
  lastLogIndex: 2,
  lastLogTerm: 2,
  isTransfer: false,
} as const;
const vote = { type: "voteResponse", from: "n3", term: 3, granted: true } as const;
const logBehind = { ...vote, granted: false, reason: "logBehind" } as const;
const backoffOf = (server: LoneServer) => server.raft.status().electionBackoffMs;

/**
 * Returns n2 as a candidate in term 3 with the given backoff. Its last log entry has index 2 and
 * term 2.
 */
function candidate(backoffMs = 0): LoneServer {
  const protection = { preVote: false };
  const server = new LoneServer({ id: "n2", log: logOf(1, 2), term: 2, protection });
  server.tell({ type: "timeoutNow", from: "n1", term: 2, ...(backoffMs > 0 && { backoffMs }) });
  return server;
}

/** Delivers a message and returns how far it postponed the server's next election. */
function postponedMs(server: LoneServer, message: Parameters<LoneServer["tell"]>[0]): number {
  const before = timeoutOf(server);
  server.tell(message);
  return timeoutOf(server) - before;
}

describe("the election backoff", () => {
  test("grows if the candidate is slow to persist its own vote", () => {
    const server = candidate();
    expire(server);
    server.ready();
    server.raft.tick(server.now + 200);
    server.completeWrites();
    expect(backoffOf(server)).toBe(1.5 * 200 - 150);
  });

  test.each([
    ["alreadyVoted", 150],
    ["hearsLeader", 0],
  ] as const)("after a late %s rejection is %i ms", (reason, backoffMs) => {
    const server = candidate();
    server.now += 200;
    server.tell({ ...vote, granted: false, reason });
    expect(backoffOf(server)).toBe(backoffMs);
  });

  test("at most triples the timeout that the election started with", () => {
    const server = candidate(300);
    server.now += 10_000;
    server.tell(vote);
    expect(backoffOf(server)).toBe(3 * (150 + 300) - 150);
  });

  test("ignores a vote for a term in which this server didn't campaign", () => {
    const server = candidate();
    server.now += 200;
    server.tell({ ...vote, term: 2 });
    expect(backoffOf(server)).toBe(0);
  });

  test("ignores a vote that arrives after the first commit", () => {
    const server = candidate();
    server.tell(vote);
    server.tell({ type: "appendResponse", from: "n3", term: 3, accepted: true, matchIndex: 3 });
    server.wait(25);
    server.now += 200;
    server.tell({ ...vote, from: "n1" });
    expect(backoffOf(server)).toBe(0);
  });

  test("only remembers the start times of the last sixteen elections", () => {
    const server = bareServer();
    for (server.term = 1; server.term <= 17; server.term += 1) {
      server.now = 10 * server.term;
      server.backoff.onElectionStarted(server);
    }
    server.now = 20 + 200;
    server.backoff.onVoteResponse(server, { ...vote, to: "n1", term: 1 });
    expect(server.backoff.ms).toBe(1.5 * 200 - 150);
  });

  test.each([
    [0, undefined],
    [300, 300],
  ])("of %i ms is sent in a vote request as %s", (backoffMs, sent) => {
    const server = candidate(backoffMs);
    expire(server);
    const expected = { ...request, from: "n2", to: "n1", term: 4, backoffMs: sent };
    expect(server.messages()[0]).toEqual(expected);
  });

  test("doesn't delay the next pre-vote", () => {
    const server = new LoneServer({ id: "n2" });
    server.tell({ ...request, backoffMs: 300 });
    expire(server);
    expect(server.raft.status()).toMatchObject({ role: "preCandidate", electionBackoffMs: 300 });
    expect(timeoutOf(server)).toBe(225);
  });

  test("doesn't extend the timeout while the leader is known", () => {
    const server = candidate(300);
    server.tell({ type: "heartbeatRequest", from: "n1", term: 3, commitIndex: 0, round: 1 });
    expect(backoffOf(server)).toBe(300);
    expect(timeoutOf(server)).toBe(225);
  });
});

describe("a candidate with an outdated log", () => {
  test("waits an extra maximum timeout plus three backoffs, once per election", () => {
    const server = candidate(300);
    expect(postponedMs(server, logBehind)).toBe(300 + 900);
    expect(postponedMs(server, { ...logBehind, from: "n1" })).toBe(0);
    expire(server);
    server.messages();
    expect(postponedMs(server, { ...logBehind, term: 4 })).toBe(300 + 900);
  });

  test("waits longer even if it has already seen a rival while votes were fast", () => {
    const server = candidate();
    expect(postponedMs(server, request)).toBe(0);
    expect(postponedMs(server, logBehind)).toBe(300);
  });
});

describe("when votes are slow", () => {
  test.each([
    ["n1", 2, 2, 900],
    ["n3", 2, 2, 0],
    ["n1", 1, 2, 0],
    ["n1", 2, 1, 0],
    ["n3", 3, 2, 900],
  ])("n2 yields to %s, whose log ends at %i:%i, for %i ms", (from, index, term, ms) => {
    const rival = { ...request, from, lastLogIndex: index, lastLogTerm: term };
    expect(postponedMs(candidate(300), rival)).toBe(ms);
  });

  test("a second candidate doesn't make a voter wait longer", () => {
    const server = new LoneServer({ id: "n2" });
    server.tell({ ...request, from: "n3", backoffMs: 300 });
    expect(postponedMs(server, request)).toBe(0);
  });
});
