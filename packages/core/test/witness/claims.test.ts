// Tests when a server in a two-node cluster claims the witness ticket, and what it does after
// winning.
import { describe, expect, test } from "vitest";
import { Raft } from "../../src/index.ts";
import { acknowledgement, append, heartbeat, step, tickAfter } from "../rules/situations.ts";
import { bytes, entryOf, type LoneServer, restoredFrom } from "../support/lone-server.ts";
import { acknowledge, configurationOf, followerIn, leaderOf, pair, twoVoters } from "./pairs.ts";

const alone = { voters: ["n1"], learners: ["n2"], records: [{ id: "n2", promotes: true }] };

function claimAfter(server: LoneServer, ms: number): string | undefined {
  server.wait(ms);
  return server.raft.pollTicketToClaim();
}

describe("a leader", () => {
  /** Like `claimAfter`, except that n2 responds to a heartbeat at the end of the wait. */
  function claimAfterResponse(server: LoneServer, ms: number, disk = {}): string | undefined {
    server.now += ms;
    const { term } = server.raft;
    server.tell({ type: "heartbeatResponse", from: "n2", term, round: 1, ...disk });
    return server.raft.pollTicketToClaim();
  }

  function write(server: LoneServer): void {
    server.raft.propose(bytes("x"));
    server.messages();
    expect(server.raft.pollTicketToClaim()).toBeUndefined();
  }

  test.each([0, 40])("claims after the minimum timeout plus its own %i ms pause", (pauseMs) => {
    const server = leaderOf(pair);
    server.raft.expectPause(pauseMs, server.now);
    expect(claimAfter(server, 149 + pauseMs)).toBeUndefined();
    tickAfter(server, 1);
    expect(server.raft.pollTicketToClaim()).toBe("t1");
  });

  test("claims the ticket when the connection closes, and stops once it has won", () => {
    const { raft, now } = leaderOf(pair);
    raft.reportDisconnect("n2", now);
    expect(raft.pollTicketToClaim()).toBe("t1");
    raft.reportTicketWon("t1", now);
    expect(raft.pollTicketToClaim()).toBeUndefined();
  });

  test("keeps claiming the ticket after stepping down", () => {
    const server = leaderOf(pair);
    expect(claimAfter(server, 200)).toBe("t1");
    expect(claimAfter(server, 100)).toBe("t1");
    expect(server.raft.isLeader).toBe(false);
    expect(claimAfter(server, 225)).toBe("t1");
  });

  test("doesn't claim the ticket just because the cluster is idle", () => {
    const server = leaderOf(pair);
    expect(claimAfterResponse(server, 0)).toBeUndefined();
    expect(claimAfterResponse(server, 5000)).toBeUndefined();
  });

  test.each([
    { disk: {}, pauseMs: 0, limitMs: 1000 },
    { disk: {}, pauseMs: 40, limitMs: 1040 },
    { disk: { slowWriteMs: 700 }, pauseMs: 0, limitMs: 1400 },
  ])("claims if its peer responds but doesn't persist: %j", ({ disk, pauseMs, limitMs }) => {
    const server = leaderOf(pair);
    server.raft.expectPause(pauseMs, server.now);
    write(server);
    expect(claimAfterResponse(server, limitMs - 1, disk)).toBeUndefined();
    expect(claimAfterResponse(server, 1, disk)).toBe("t1");
  });

  test("doesn't claim the ticket while a lagging peer is making progress", () => {
    const server = leaderOf(pair);
    write(server);
    const first = acknowledgement(server, "n2");
    write(server);
    server.now += 999;
    server.tell(first);
    expect(claimAfterResponse(server, 1)).toBeUndefined();
  });

  test("doesn't count time spent waiting for an entry in an earlier term", () => {
    const server = leaderOf(pair);
    write(server);
    server.tell({ ...heartbeat, term: 3 });
    server.win();
    expect(claimAfterResponse(server, 999)).toBeUndefined();
  });

  test("doesn't count time spent waiting before it had a ticket, even after an old win", () => {
    const server = leaderOf(twoVoters);
    server.raft.reportTicketWon("t0", server.now);
    write(server);
    server.raft.offerTicket({ partner: "n2", ticket: "t1" });
    expect(claimAfterResponse(server, 1000)).toBeUndefined();
    expect(claimAfterResponse(server, 1000)).toBe("t1");
  });

  test("that wins keeps its term and its learners, even during a transfer", () => {
    const server = leaderOf({ ...pair, learners: ["n3"] });
    server.raft.transferLeadership("n2");
    server.raft.reportTicketWon("t1", server.now);
    expect(configurationOf(server)).toEqual({ ...alone, learners: ["n3", "n2"] });
    expect(server.raft.lastCommitted).toEqual({ index: 3, term: 2 });
    expect(server.raft.pollTicketToClaim()).toBeUndefined();
  });

  test("continues alone again if the new voter fails while being promoted", () => {
    const server = leaderOf(pair);
    server.raft.reportTicketWon("t1", server.now);
    server.messages();
    server.raft.offerTicket({ partner: "n2", ticket: "t2" });
    acknowledge(server);
    expect(claimAfter(server, 200)).toBe("t2");
    server.raft.reportTicketWon("t2", server.now);
    expect(configurationOf(server)).toEqual(alone);
  });
});

describe("a follower", () => {
  test("claims the ticket after one failed campaign since it last heard from a leader", () => {
    const server = followerIn(pair);
    expect(claimAfter(server, 449)).toBeUndefined();
    expect(claimAfter(server, 1)).toBe("t1");
    server.tell(heartbeat);
    expect(claimAfter(server, 0)).toBeUndefined();
    expect(claimAfter(server, 449)).toBeUndefined();
  });

  test("claims the ticket on its first campaign if the connection has closed", () => {
    const server = followerIn(pair, { timing: { adaptive: true } });
    server.raft.reportDisconnect("n2", server.now);
    expect(claimAfter(server, 149)).toBeUndefined();
    expect(claimAfter(server, 76)).toBe("t1");
  });

  test("doesn't claim the ticket while its disk is stalled", () => {
    const server = followerIn(pair);
    step(server, { ...append, prevLogIndex: 1, prevLogTerm: 1, entries: [entryOf(2, 1)] });
    server.ready();
    for (const ms of [225, 225, 550]) tickAfter(server, ms);
    expect(server.raft.pollTicketToClaim()).toBeUndefined();
    server.completeWrites();
    expect(server.raft.pollTicketToClaim()).toBe("t1");
  });

  test("that's suspended doesn't claim the ticket or use a win until it resumes", () => {
    const server = followerIn(pair);
    server.wait(450);
    server.raft.suspend();
    expect(server.raft.pollTicketToClaim()).toBeUndefined();
    server.raft.reportTicketWon("t1", server.now);
    expect(configurationOf(server)).toEqual(pair);
    server.raft.resume();
    server.wait(225);
    expect(configurationOf(server)).toEqual(alone);
  });

  test("that wins doesn't become leader until its own vote is durable", () => {
    const server = followerIn(pair);
    server.raft.reportTicketWon("t1", server.now);
    step(server, { type: "voteResponse", from: "n2", term: 2, granted: false });
    expect(server.raft.status().role).toBe("candidate");
    expect(server.messages()[0]).toMatchObject({ type: "voteRequest", isTransfer: false });
    expect(server.raft.isLeader).toBe(true);
  });

  test.each([
    ["is joining", { ...pair, outgoing: ["n2"] }],
    ["is leaving", { ...pair, voters: ["n2"], outgoing: ["n1", "n2"] }],
    ["has lost its store", { ...pair, records: [{ id: "n1", incarnation: "lost" }] }],
  ])("that %s doesn't claim or use the ticket", (_, configuration) => {
    const server = followerIn(configuration, { incarnation: "new" });
    expect(claimAfter(server, 450)).toBeUndefined();
    server.raft.reportTicketWon("t1", server.now);
    expect(configurationOf(server)).toEqual(configuration);
  });
});

describe("a snapshot", () => {
  test("preserves the ticket for a server that restarts from it", () => {
    const configuration = leaderOf(pair).raft.configurationAt(2);
    const log = { base: { index: 2, term: 2 }, lastIndex: 2, termRuns: [] };
    const raft = new Raft(
      { id: "n1", configuration: twoVoters, random: () => 0.5, witness: true },
      { ...restoredFrom([], 2), log, configuration, applied: 2 },
    );
    const claims = [0, 225, 450].map((now) => {
      raft.tick(now);
      return raft.pollTicketToClaim();
    });
    expect(claims).toEqual([undefined, undefined, "t1"]);
  });

  test("from the leader overrides the ticket in the log", () => {
    const server = followerIn(pair);
    const configuration = { ...pair, ticket: "t2" };
    server.raft.snapshotInstalled({ index: 9, term: 1, configuration });
    server.raft.reportTicketWon("t1", server.now);
    expect(claimAfter(server, 450)).toBe("t2");
  });
});

test.each([
  { silentMs: 1000, adapts: true },
  { silentMs: 1001, adapts: false },
  { silentMs: 1000, isLost: true, adapts: false },
  { silentMs: 1000, witness: false, adapts: false },
  { silentMs: 1000, voters: ["n1", "n3"], adapts: false },
])("a leader running alone adapts its timeouts to its partner's stalls: %j", (given) => {
  const { silentMs, isLost = false, witness = true, voters = ["n1"], adapts } = given;
  const server = leaderOf({ voters, learners: ["n2"] }, { witness, timing: { adaptive: true } });
  const { raft } = server;
  let round = 1;
  const respond = (from: string) =>
    server.tell({ type: "heartbeatResponse", from, term: raft.term, round });
  const sendHeartbeats = () => {
    raft.checkPeers(server.now);
    tickAfter(server, 0);
    round += 1;
    respond("n3");
  };
  respond("n2");
  for (const _ of ["first stall", "second stall"]) {
    sendHeartbeats();
    if (isLost) sendHeartbeats();
    server.now += silentMs;
    respond("n2");
  }
  expect(raft.status().contactTimeoutMs > 2000).toBe(adapts);
});
