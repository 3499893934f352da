// Tests for common mistakes in implementing leadership transfer (thesis 3.10).
import { describe, expect, test } from "vitest";
import type { Message } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { bytes, LoneServer } from "../support/lone-server.ts";

const accepted = { type: "appendResponse", accepted: true } as const;

function toldToCampaign(messages: readonly Message[]): readonly string[] {
  return messages.filter(({ type }) => type === "timeoutNow").map(({ to }) => to);
}

/**
 * Returns the leader of a three-node cluster in which n2 is up to date and n3 only has the first
 * entry.
 */
function leader(): LoneServer {
  const server = new LoneServer();
  server.elect();
  server.raft.propose(bytes("x"));
  server.messages();
  server.tell({ ...accepted, from: "n3", term: 1, matchIndex: 1 });
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 2 });
  return server;
}

test("the target takes over within a round trip, without waiting for an election timeout", () => {
  const cluster = new Cluster({ size: 3 });
  const old = cluster.elect();
  cluster.run(100);
  const [target = ""] = cluster.ids.filter((id) => id !== old);
  expect(cluster.transferLeadership(old, target)).toEqual({ accepted: true, to: target });
  cluster.run(10);
  expect(cluster.leader()).toBe(target);
  expect(cluster.status(old)).toMatchObject({ role: "follower", term: 2 });
});

test("a lagging target is brought up to date first", () => {
  const server = leader();
  expect(server.raft.transferLeadership("n3")).toEqual({ accepted: true, to: "n3" });
  expect(toldToCampaign(server.messages())).toEqual([]);
  expect(toldToCampaign(server.tell({ ...accepted, from: "n3", term: 1, matchIndex: 2 }))).toEqual([
    "n3",
  ]);
  expect(toldToCampaign(server.wait(20)), "once").toEqual([]);
});

test("the most up-to-date voter is chosen if no target is given", () => {
  const server = leader();
  expect(server.raft.transferLeadership()).toEqual({ accepted: true, to: "n2" });
  expect(toldToCampaign(server.messages())).toEqual(["n2"]);
});

describe("P69 writes during a transfer", () => {
  test("P69 are rejected from the moment the transfer starts until it ends", () => {
    const server = leader();
    server.raft.transferLeadership("n3");
    const rejected = { accepted: false, reason: "transferring", leaderId: "n3" };
    expect(server.raft.propose(bytes("y"))).toEqual(rejected);
    server.tell({ ...accepted, from: "n3", term: 1, matchIndex: 2 });
    expect(server.raft.propose(bytes("y"))).toEqual(rejected);
  });

  test("P69 are accepted again when the transfer is aborted after an election timeout", () => {
    const server = leader();
    server.raft.transferLeadership("n3");
    for (let round = 0; round < 3; round++) {
      server.wait(100);
      server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round: 1 });
    }
    expect(server.raft.status()).toMatchObject({ role: "leader", transferringTo: undefined });
    expect(server.raft.propose(bytes("y"))).toMatchObject({ accepted: true });
  });
});

describe("P71 the transfer target", () => {
  test("P71 skips the pre-vote and bypasses the leader lease", () => {
    const target = new LoneServer();
    target.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0, round: 1 });
    const said = target.tell({ type: "timeoutNow", from: "n2", term: 1 });
    expect(said).toMatchObject([
      { type: "voteRequest", to: "n2", term: 2, isTransfer: true },
      { type: "voteRequest", to: "n3", term: 2, isTransfer: true },
    ]);
    const voter = new LoneServer({ id: "n3" });
    voter.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0, round: 1 });
    const request = {
      type: "voteRequest",
      from: "n1",
      term: 2,
      lastLogIndex: 0,
      lastLogTerm: 0,
    } as const;
    expect(voter.tell({ ...request, isTransfer: false })).toMatchObject([
      { granted: false, reason: "hearsLeader" },
    ]);
    expect(voter.tell({ ...request, isTransfer: true })).toMatchObject([{ granted: true }]);
  });

  test("P71 keeps campaigning after a delayed heartbeat from the old leader", () => {
    const target = new LoneServer();
    target.tell({ type: "timeoutNow", from: "n2", term: 1 });
    target.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0, round: 9 });
    expect(target.raft.status()).toMatchObject({ role: "candidate", term: 2 });
  });

  test("P71 ignores a timeoutNow from an older term", () => {
    const target = new LoneServer({ term: 5 });
    const result = target.raft.step({ type: "timeoutNow", from: "n2", to: "n1", term: 4 }, 0);
    expect(result).toEqual({ handled: false, reason: "olderTerm" });
    expect(target.raft.status()).toMatchObject({ role: "follower", term: 5 });
  });
});

describe("P72 a transfer", () => {
  test.each([
    ["n1", "alreadyLeader"],
    ["n9", "notAVoter"],
  ])("P72 to %s is rejected with %s", (to, reason) => {
    const server = leader();
    expect(server.raft.transferLeadership(to)).toMatchObject({ accepted: false, reason });
    expect(server.raft.propose(bytes("y"))).toMatchObject({ accepted: true });
  });

  test("P72 to a learner is rejected without blocking proposals", () => {
    const server = new LoneServer({ configuration: { voters: ["n1", "n2"], learners: ["n3"] } });
    server.elect();
    expect(server.raft.transferLeadership("n3")).toMatchObject({
      accepted: false,
      reason: "notAVoter",
    });
    expect(server.raft.propose(bytes("y"))).toMatchObject({ accepted: true });
  });

  test("P72 to a removed or demoted server is rejected, and so is a removal mid-transfer", () => {
    for (const type of ["remove", "demote"] as const) {
      const server = leader();
      server.raft.proposeConfiguration({ changes: [{ type, id: "n3" }] });
      expect(server.raft.transferLeadership("n3")).toMatchObject({ reason: "notAVoter" });
      expect(server.raft.transferLeadership("n2")).toMatchObject({ accepted: true });
      const change = { changes: [{ type: "remove", id: "n2" }] } as const;
      expect(server.raft.proposeConfiguration(change)).toMatchObject({ reason: "transferring" });
    }
  });

  test("P72 is rejected on a follower, during another transfer, or with only one voter", () => {
    expect(new LoneServer().raft.transferLeadership("n2")).toMatchObject({ reason: "notLeader" });
    const server = leader();
    server.raft.transferLeadership("n2");
    expect(server.raft.transferLeadership("n3")).toMatchObject({ reason: "inProgress" });
    const alone = new LoneServer({ members: ["n1"] });
    alone.wait(300);
    expect(alone.raft.transferLeadership()).toMatchObject({ reason: "noOtherVoter" });
  });
});
