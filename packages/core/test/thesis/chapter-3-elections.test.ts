// Tests what chapter 3 of the Raft thesis says about terms and elections, with one test per claim.
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";
import { LoneServer, logOf } from "../support/lone-server.ts";

const withoutPreVote = { protection: { preVote: false, leaderLease: false } };
const five = ["n1", "n2", "n3", "n4", "n5"];
const heartbeat = { type: "heartbeatRequest", from: "n2", commitIndex: 0, round: 1 } as const;

function ask(from: string, term: number, lastLogIndex = 0, lastLogTerm = 0) {
  return { type: "voteRequest", from, term, lastLogIndex, lastLogTerm, isTransfer: false } as const;
}

/** Returns a candidate in term 1. */
function candidate(members: readonly string[] = ["n1", "n2", "n3"]): LoneServer {
  const server = new LoneServer({ members, ...withoutPreVote });
  server.wait(225);
  return server;
}

describe("3.3 terms", () => {
  test("3.3 each term begins with an election, and a term may end without a leader", () => {
    const server = candidate();
    for (const from of ["n2", "n3"]) {
      server.tell({ type: "voteResponse", from, term: 1, granted: false });
    }
    server.wait(225);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 2 });
  });

  test("3.3 a server adopts a higher term from any message", () => {
    const server = new LoneServer(withoutPreVote);
    server.tell(ask("n2", 7));
    expect(server.raft.status().term).toBe(7);
  });

  test("3.3 a candidate whose term is out of date immediately becomes a follower", () => {
    const server = candidate();
    server.tell({ type: "voteResponse", from: "n2", term: 3, granted: false, reason: "olderTerm" });
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 3 });
  });

  test("3.3 a leader whose term is out of date immediately becomes a follower", () => {
    const server = new LoneServer();
    server.elect();
    server.tell({ type: "appendResponse", from: "n2", term: 3, accepted: true, matchIndex: 0 });
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 3 });
  });

  test("3.3 a request with a stale term is rejected", () => {
    const server = new LoneServer({ term: 5 });
    expect(server.tell(ask("n2", 4, 9, 4))).toMatchObject([{ granted: false, term: 5 }]);
  });

  test("3.3 a server's term never decreases", () => {
    const server = new LoneServer({ term: 5 });
    server.tell({ ...heartbeat, term: 4 });
    expect(server.raft.status()).toMatchObject({ term: 5, leaderId: undefined });
  });
});

describe("3.4 leader election", () => {
  test("3.4 a server starts as a follower", () => {
    expect(new LoneServer().raft.status().role).toBe("follower");
  });

  test("3.4 a server remains a follower as long as it hears from a leader", () => {
    const server = new LoneServer();
    for (let round = 1; round <= 20; round++) {
      server.wait(140);
      server.tell({ ...heartbeat, term: 1, round });
    }
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 1 });
  });

  test("3.4 a server remains a follower as long as it keeps granting votes", () => {
    const server = new LoneServer(withoutPreVote);
    for (let term = 1; term <= 20; term++) {
      server.wait(200);
      server.tell(ask("n2", term));
    }
    expect(server.raft.status()).toMatchObject({ role: "follower", term: 20 });
  });

  test("3.4 a follower starts an election if it hears nothing for an election timeout", () => {
    const server = new LoneServer(withoutPreVote);
    expect(server.wait(224)).toEqual([]);
    expect(server.wait(1).map(({ type }) => type)).toEqual(["voteRequest", "voteRequest"]);
  });

  test("3.4 a new candidate increments its term and votes for itself", () => {
    expect(candidate().raft.status()).toMatchObject({ role: "candidate", term: 1, votedFor: "n1" });
  });

  test("3.4 a candidate requests votes from all other servers in parallel", () => {
    const server = new LoneServer({ members: five, ...withoutPreVote });
    expect(server.wait(225).map(({ to }) => to)).toEqual(["n2", "n3", "n4", "n5"]);
  });

  test("3.4 a candidate wins if a majority votes for it in the same term", () => {
    const server = candidate(five);
    server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
    expect(server.raft.status().role).toBe("candidate");
    server.tell({ type: "voteResponse", from: "n4", term: 1, granted: true });
    expect(server.raft.status().role).toBe("leader");
  });

  test("3.4 each server votes for at most one candidate per term, the first to ask", () => {
    const server = new LoneServer(withoutPreVote);
    expect(server.tell(ask("n3", 1))).toMatchObject([{ granted: true }]);
    expect(server.tell(ask("n2", 1))).toMatchObject([{ granted: false, reason: "alreadyVoted" }]);
    expect(server.tell(ask("n2", 2))).toMatchObject([{ granted: true }]);
  });

  test("3.4 a new leader immediately sends heartbeats to prevent further elections", () => {
    const server = candidate();
    const said = server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
    const heartbeats = said.filter(({ type }) => type === "heartbeatRequest");
    expect(heartbeats.map(({ to, term }) => [to, term])).toEqual([
      ["n2", 1],
      ["n3", 1],
    ]);
  });

  test("3.4 a candidate recognizes a leader whose term is at least as high as its own", () => {
    for (const term of [1, 2]) {
      const server = candidate();
      server.tell({ ...heartbeat, term });
      expect(server.raft.status()).toMatchObject({ role: "follower", leaderId: "n2", term });
    }
  });

  test("3.4 a candidate rejects a leader with a lower term and remains a candidate", () => {
    const server = new LoneServer({ ...withoutPreVote, term: 4 });
    server.wait(225);
    server.tell({ ...heartbeat, term: 4 });
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 5 });
  });

  test("3.4 after a split vote, a candidate times out and tries again in a new term", () => {
    const server = candidate(["n1", "n2", "n3", "n4"]);
    server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
    for (const from of ["n3", "n4"]) {
      server.tell({ type: "voteResponse", from, term: 1, granted: false });
    }
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 1 });
    server.wait(225);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 2 });
  });

  test("3.4 election timeouts are chosen at random from a fixed interval", () => {
    for (const chance of [0, 0.3, 0.999]) {
      const deadline = new LoneServer({ random: () => chance }).raft.nextDeadline();
      expect(deadline).toBe(150 + chance * 150);
    }
  });

  test("3.4 a candidate picks a new random timeout at the start of each election", () => {
    const chances = [0.1, 0.9];
    const server = new LoneServer({ ...withoutPreVote, random: () => chances.shift() ?? 0.5 });
    server.wait(165);
    expect(server.raft.status().role).toBe("candidate");
    expect(server.raft.nextDeadline()).toBe(165 + 285);
  });

  test("3.4 randomized timeouts elect a leader quickly, regardless of the seed", () => {
    for (let seed = 1; seed <= 30; seed++) {
      const cluster = new Cluster({ size: 5, seed, ...withoutPreVote });
      for (let ms = 0; ms < 3_000 && cluster.leader() === undefined; ms += 50) cluster.run(50);
      expect(cluster.leader(), `seed ${seed}`).toBeDefined();
    }
  });
});

describe("3.6.1 election restriction", () => {
  const voter = () => new LoneServer({ ...withoutPreVote, term: 3, log: logOf(1, 2, 2) });

  test("3.6.1 a vote request includes the index and term of the candidate's last entry", () => {
    const server = new LoneServer({ ...withoutPreVote, term: 3, log: logOf(1, 2, 2) });
    expect(server.wait(225)[0]).toMatchObject({ lastLogIndex: 3, lastLogTerm: 2 });
  });

  test("3.6.1 the log with the higher last term is more up to date, even if it's shorter", () => {
    expect(voter().tell(ask("n2", 4, 1, 3))).toMatchObject([{ granted: true }]);
    expect(voter().tell(ask("n2", 4, 99, 1))).toMatchObject([
      { granted: false, reason: "logBehind" },
    ]);
  });

  test("3.6.1 if the last terms are equal, the longer log is more up to date", () => {
    expect(voter().tell(ask("n2", 4, 3, 2))).toMatchObject([{ granted: true }]);
    expect(voter().tell(ask("n2", 4, 2, 2))).toMatchObject([
      { granted: false, reason: "logBehind" },
    ]);
  });

  test("3.6.1 a leader has every committed entry from the moment it's elected", () => {
    const cluster = new Cluster({ size: 5, ...withoutPreVote });
    cluster.electThis("s1");
    for (const id of ["s4", "s5"]) cluster.isolate(id);
    cluster.propose("s1", "x");
    cluster.run(20);
    cluster.crash("s1");
    cluster.heal();
    expect(cluster.stored(cluster.elect())).toContain("x");
  });
});

describe("3.9 timing and availability", () => {
  test("3.9 an election timeout that's too close to the heartbeat interval is rejected", () => {
    const tooShort = () =>
      new LoneServer({ timing: { electionTimeoutMs: [100, 200], heartbeatMs: 50 } });
    expect(tooShort).toThrow(
      expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", details: { reason: "timeouts" } }),
    );
  });

  test("3.9 safety doesn't depend on timing, so a long pause only causes an election", () => {
    const server = new LoneServer(withoutPreVote);
    server.raft.tick(1_000_000);
    expect(server.raft.status()).toMatchObject({ role: "candidate", term: 1 });
  });
});

describe("3.10 leadership transfer", () => {
  const leader = () => {
    const server = new LoneServer();
    server.elect();
    for (const from of ["n2", "n3"]) {
      server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex: 1 });
    }
    return server;
  };

  test("3.10 step 1: the prior leader stops accepting requests", () => {
    const server = leader();
    server.raft.transferLeadership("n2");
    expect(server.raft.propose(new Uint8Array(1))).toMatchObject({
      accepted: false,
      reason: "transferring",
    });
  });

  test("3.10 step 2: the prior leader brings the target's log up to date", () => {
    const server = leader();
    server.raft.propose(new Uint8Array(1));
    server.raft.transferLeadership("n2");
    expect(server.messages().map(({ type }) => type)).not.toContain("timeoutNow");
    const said = server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: 2,
    });
    expect(said).toContainEqual({ type: "timeoutNow", from: "n1", to: "n2", term: 1 });
  });

  test("3.10 step 3: the target starts an election without waiting for its timeout", () => {
    const server = new LoneServer();
    server.tell({ ...heartbeat, term: 1 });
    const said = server.tell({ type: "timeoutNow", from: "n2", term: 1 });
    expect(said.map(({ type, term }) => `${type} ${term}`)).toEqual([
      "voteRequest 2",
      "voteRequest 2",
    ]);
  });

  test("3.10 the prior leader steps down when it sees the target's higher term", () => {
    const server = leader();
    server.raft.transferLeadership("n2");
    server.tell({ ...heartbeat, term: 2 });
    expect(server.raft.status()).toMatchObject({
      role: "follower",
      leaderId: "n2",
      transferringTo: undefined,
    });
  });

  test("3.10 if the target fails, the prior leader resumes after an election timeout", () => {
    const server = leader();
    server.raft.transferLeadership("n2");
    for (let round = 2; round <= 4; round++) {
      server.wait(100);
      server.tell({ type: "heartbeatResponse", from: "n3", term: 1, round });
    }
    expect(server.raft.propose(new Uint8Array(1))).toMatchObject({ accepted: true });
  });
});
