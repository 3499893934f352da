// Tests how a server handles elections and leadership when disks or network links are slow. The
// randomized election timeout is fixed at 225 ms.
import { describe, expect, test } from "vitest";
import type { Message } from "../src/index.ts";
import { bytes, LoneServer } from "./support/lone-server.ts";
import { ScriptedLeader } from "./support/scripted-leader.ts";
import { timeoutOf } from "./support/lone-timer.ts";

const protection = { preVote: false };
const request = {
  type: "voteRequest",
  lastLogIndex: 0,
  lastLogTerm: 0,
  isTransfer: false,
} as const;

/**
 * Advances the clock by `ms` without completing any writes, and returns the messages sent in the
 * meantime.
 */
function waitForDisk(server: LoneServer, ms: number): readonly Message[] {
  const messages = [...server.ready().messages];
  for (const end = server.now + ms; server.now < end;) {
    server.now += 1;
    server.raft.tick(server.now);
    messages.push(...server.ready().messages);
  }
  return messages;
}

/**
 * Returns a candidate in term 2 that has just received a vote for term 1, 300 ms after requesting
 * it.
 */
function lateCandidate(id = "n1"): LoneServer {
  const server = new LoneServer({ id, protection });
  server.wait(225 + 300);
  server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
  return server;
}

describe("a candidate", () => {
  test("doesn't start another election while its vote is being persisted", () => {
    const server = new LoneServer({ protection });
    waitForDisk(server, 225 + 900);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 1 });
  });

  test("extends its election timeout after a late vote", () => {
    const server = lateCandidate();
    server.wait(timeoutOf(server));
    expect(server.raft.status()).toMatchObject({ term: 3, electionBackoffMs: 300 });
    expect(timeoutOf(server)).toBe(225 + 375);
  });

  test("doesn't extend its timeout if votes never arrive", () => {
    const server = new LoneServer({ protection });
    server.wait(20 * 225);
    expect(timeoutOf(server)).toBe(225);
  });

  test("at most triples its timeout after a single very late vote", () => {
    const server = new LoneServer({ protection });
    server.wait(40 * 225);
    server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
    expect(server.raft.status().electionBackoffMs).toBe(300);
  });

  test.each([
    ["n1", 0],
    ["n3", 900],
  ])("%s waits an extra %i ms for its rival n2 when votes are slow", (id, yieldedMs) => {
    const server = lateCandidate(id);
    const before = timeoutOf(server);
    server.tell({ ...request, from: "n2", term: 2 });
    expect(timeoutOf(server) - before).toBe(yieldedMs);
  });

  test("returns to its normal timeout after the first commit", () => {
    const server = lateCandidate();
    server.tell({ type: "voteResponse", from: "n2", term: 2, granted: true });
    server.wait(700);
    expect(server.raft.isLeader, "it waits for the first responses").toBe(true);
    expect(server.raft.leaderId).toBe("n1");
    server.tell({ type: "appendResponse", from: "n2", term: 2, accepted: true, matchIndex: 1 });
    expect(server.raft.status()).toMatchObject({ electionBackoffMs: 0, contactTimeoutMs: 300 });
  });
});

describe("a voter", () => {
  test("waits longer than the candidate it voted for", () => {
    const server = new LoneServer();
    server.tell({ ...request, from: "n2", term: 1, backoffMs: 1000 });
    expect(timeoutOf(server)).toBe(225 + 3500);
  });

  test("rejects pre-votes while its vote is being persisted", () => {
    const server = new LoneServer();
    const position = { to: "n1", term: 1, lastLogIndex: 0, lastLogTerm: 0 };
    server.raft.step({ ...request, ...position, from: "n2" }, 0);
    server.ready();
    server.raft.step({ type: "preVoteRequest", ...position, from: "n3", campaignTerm: 2 }, 0);
    expect(server.ready().messages).toMatchObject([{ to: "n3", reason: "alreadyVoted" }]);
  });
});

describe("a leader with a slow disk", () => {
  function writeSlowly(followerLagMs: number): ScriptedLeader {
    const leader = new ScriptedLeader();
    Object.assign(leader, { writeMs: 900, commandBytes: 0 });
    leader.setFollowers({ lagMs: followerLagMs });
    for (let count = 0; count < 7; count += 1) {
      leader.raft.propose(bytes("x"));
      leader.run(900);
    }
    return leader;
  }

  test("hands over to a follower with a fast disk", () => {
    const leader = writeSlowly(0);
    expect(leader.eventsOf("resigning")[0]?.detail).toContain("this node's disk");
    expect(leader.eventsOf("transferStarted")).toHaveLength(1);
    expect(leader.raft.status().slowWriteMs).toBe(900);
  });

  test("stays leader if the other disks are also slow", () => {
    expect(writeSlowly(600).eventsOf("resigning")).toEqual([]);
  });

  test("doesn't step down while its disk is working through a backlog", () => {
    const server = new LoneServer({ protection: { checkQuorum: false } });
    server.elect();
    for (const command of ["x", "y"]) {
      server.raft.propose(bytes(command));
      server.ready();
    }
    waitForDisk(server, 900);
    server.raft.persisted(server.pendingWrites.shift()?.sequence ?? 0, server.now);
    waitForDisk(server, 900);
    expect(server.raft.isLeader).toBe(true);
  });
});
