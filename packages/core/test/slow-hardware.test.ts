// Tests how a server handles elections and leadership when disks or network links are slow. The
// randomized election timeout is fixed at 225 ms.
import { describe, expect, test } from "vitest";
import type { Message } from "../src/index.ts";
import { bytes, LoneServer } from "./support/lone-server.ts";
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
  for (const end = server.now + ms; server.now < end; ) {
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

/**
 * Commits a series of entries one at a time. The followers persist each entry immediately, while
 * the leader takes `writeMs`. Returns the types of the messages that the leader sent.
 */
function writeSlowly(server: LoneServer, writeMs: number, slowWriteMs?: number): readonly string[] {
  const messages: Message[] = [];
  for (let count = 0; count < 6; count += 1) {
    server.raft.propose(bytes("x"));
    for (let ms = 0; ms < writeMs; ms += 100) {
      const { lastIndex: matchIndex } = server.raft.status();
      for (const from of ["n2", "n3"]) {
        const header = { from, to: "n1", term: 1 };
        const report = slowWriteMs !== undefined && { slowWriteMs };
        server.raft.step({ type: "heartbeatResponse", ...header, round: 1, ...report }, server.now);
        server.raft.step(
          { type: "appendResponse", ...header, accepted: true, matchIndex },
          server.now,
        );
      }
      messages.push(...waitForDisk(server, 100));
    }
    server.completeWrites();
  }
  return messages.map(({ type }) => type);
}

describe("a leader with a slow disk", () => {
  const leader = () => {
    const server = new LoneServer();
    server.elect();
    return server;
  };

  test("hands over to a follower with a fast disk", () => {
    const server = leader();
    expect(writeSlowly(server, 900)).toContain("timeoutNow");
    expect(server.raft.status().slowWriteMs).toBe(900);
  });

  test("stays leader if the other disks are also slow", () => {
    expect(writeSlowly(leader(), 900, 600)).not.toContain("timeoutNow");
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
