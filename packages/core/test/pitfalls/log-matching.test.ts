// Tests pitfalls in log matching and in how the leader tracks each peer's log.
import { describe, expect, test } from "vitest";
import { Raft } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { bytes, entryOf, LoneServer, logOf } from "../support/lone-server.ts";

const append = { type: "appendRequest", from: "n2" } as const;
const accepted = { type: "appendResponse", accepted: true } as const;

test("P01 figure 8: an old term's entry only commits along with a current-term entry", () => {
  const leader = new LoneServer({
    members: ["n1", "n2", "n3", "n4", "n5"],
    term: 3,
    log: logOf(1, 2),
  });
  leader.elect();
  for (const from of ["n2", "n3", "n4", "n5"]) {
    leader.tell({ ...accepted, from, term: 4, matchIndex: 2 });
  }
  expect(leader.raft.status().commitIndex, "although all servers have index 2").toBe(0);
  for (const from of ["n2", "n3"]) leader.tell({ ...accepted, from, term: 4, matchIndex: 3 });
  expect(leader.raft.status().commitIndex).toBe(3);
});

test("P15 the commit index never goes beyond the verified prefix of the log", () => {
  const server = new LoneServer({ term: 2, log: logOf(1, 1, 1, 2, 2) });
  server.tell({
    ...append,
    term: 3,
    prevLogIndex: 3,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 5,
  });
  expect(server.raft.status()).toMatchObject({ commitIndex: 3, lastApplied: 3 });
});

test("P16 a server that lost its tail ignores a heartbeat's commit index beyond its log", () => {
  const server = new LoneServer();
  server.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 3_730, round: 1 });
  expect(server.raft.status()).toMatchObject({ commitIndex: 0, leaderId: "n2" });
});

test("P17 a delayed append doesn't truncate newer entries that it doesn't conflict with", () => {
  const server = new LoneServer({ term: 1, log: logOf(1, 1, 1, 1, 1) });
  const [, second, third] = logOf(1, 1, 1);
  const entries = [second, third].filter((entry) => entry !== undefined);
  const said = server.tell({
    ...append,
    term: 1,
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries,
    leaderCommit: 0,
  });
  expect(said).toMatchObject([{ accepted: true, matchIndex: 3 }]);
  expect(server.raft.status().lastIndex).toBe(5);
});

/**
 * Returns the leader of a two-server cluster with `count` entries in its log, all of which have
 * been sent to n2.
 */
function leaderWithEntries(count: number): LoneServer {
  const server = new LoneServer({ members: ["n1", "n2"] });
  server.elect();
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 1 });
  for (let index = 2; index <= count; index++) server.raft.propose(bytes(`${index}`));
  server.messages();
  return server;
}

test("P18 out-of-order acknowledgements never lower matchIndex", () => {
  const server = leaderWithEntries(5);
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 5 });
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 1 });
  expect(server.raft.status().peers).toMatchObject([{ matchIndex: 5, nextIndex: 6 }]);
  expect(server.raft.status().commitIndex).toBe(5);
});

test("P18 an earlier term's acknowledgement is ignored, since the log may have changed", () => {
  const server = leaderWithEntries(5);
  server.tell({ type: "heartbeatRequest", from: "n2", term: 2, commitIndex: 0, round: 1 });
  server.elect();
  expect(server.raft.status()).toMatchObject({ role: "leader", term: 3 });
  const result = server.raft.step(
    { ...accepted, from: "n2", to: "n1", term: 1, matchIndex: 5 },
    server.now,
  );
  expect(result).toEqual({ handled: false, reason: "staleResponse" });
  expect(server.raft.status().peers).toMatchObject([{ matchIndex: 0 }]);
});

test("P18 an acknowledgement beyond the end of the leader's log is ignored", () => {
  const server = leaderWithEntries(5);
  const result = server.raft.step(
    { ...accepted, from: "n2", to: "n1", term: 1, matchIndex: 6 },
    server.now,
  );
  expect(result).toEqual({ handled: false, reason: "malformed" });
});

describe("P19 stale rejections", () => {
  const rejected = {
    type: "appendResponse",
    from: "n2",
    to: "n1",
    term: 1,
    accepted: false,
  } as const;

  test("P19 are ignored for an index that's known to match", () => {
    const server = leaderWithEntries(5);
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 5 });
    const result = server.raft.step(
      { ...rejected, prevLogIndex: 3, hintIndex: 0, hintTerm: 0 },
      server.now,
    );
    expect(result).toEqual({ handled: false, reason: "staleResponse" });
    expect(server.raft.status().peers).toMatchObject([
      { mode: "replicate", matchIndex: 5, nextIndex: 6 },
    ]);
  });

  test("P19 are ignored for an index that's no longer being probed", () => {
    const server = new LoneServer({ members: ["n1", "n2"], term: 1, log: logOf(1, 1, 1, 1, 1) });
    server.elect();
    const rejection = { ...rejected, term: 2 };
    server.raft.step({ ...rejection, prevLogIndex: 5, hintIndex: 3, hintTerm: 1 }, server.now);
    expect(server.raft.status().peers).toMatchObject([{ mode: "probe", nextIndex: 4 }]);
    const result = server.raft.step(
      { ...rejection, prevLogIndex: 5, hintIndex: 1, hintTerm: 1 },
      server.now,
    );
    expect(result).toEqual({ handled: false, reason: "staleResponse" });
    expect(server.raft.status().peers).toMatchObject([{ mode: "probe", nextIndex: 4 }]);
  });
});

test("P22 an append that starts in the compacted part of the log isn't a conflict", () => {
  const log = {
    base: { index: 10, term: 2 },
    lastIndex: 12,
    termRuns: [{ firstIndex: 11, term: 2 }],
  };
  const raft = new Raft(
    {
      id: "n1",
      configuration: { voters: ["n1", "n2"], learners: [] },
      random: () => 0.5,
      checkInvariants: true,
    },
    { hardState: { term: 2, votedFor: undefined }, log, configurations: [], applied: 10 },
  );
  const entries = [9, 10, 11].map((index) => entryOf(index, 2));
  raft.step(
    { ...append, to: "n1", term: 2, prevLogIndex: 8, prevLogTerm: 1, entries, leaderCommit: 11 },
    0,
  );
  expect(raft.status()).toMatchObject({ lastIndex: 12, commitIndex: 11 });
  expect(raft.ready().messages).toMatchObject([{ accepted: true, matchIndex: 11 }]);
});

test("P23 skipping 10,000 conflicting entries in three terms takes at most five rejections", () => {
  const terms = [1, ...[2, 3, 4].flatMap((term) => Array<number>(3_333).fill(term))];
  const members = ["n1", "n2"];
  const leader = new LoneServer({
    members,
    term: 8,
    log: logOf(1, ...Array<number>(5_000).fill(8)),
  });
  const follower = new LoneServer({ id: "n2", members, term: 8, log: logOf(...terms) });
  leader.elect();
  let rejections = 0;
  let waiting = leader.wait(50);
  for (let round = 0; round < 200 && waiting.length > 0; round++) {
    const responses = waiting.flatMap((message) => follower.tell(message));
    rejections += responses.filter(
      (response) => response.type === "appendResponse" && !response.accepted,
    ).length;
    waiting = responses.flatMap((response) => leader.tell(response));
  }
  expect(follower.disk.length).toBe(leader.disk.length);
  expect(rejections).toBeGreaterThan(0);
  expect(rejections).toBeLessThanOrEqual(3 + 2);
});

test("P24 a full window reopens after a heartbeat if all of its messages were lost", () => {
  const server = new LoneServer({
    members: ["n1", "n2"],
    limits: { maxAppendBytes: 100, maxInflightMessages: 2 },
  });
  const follower = new LoneServer({ id: "n2", members: ["n1", "n2"] });
  server.elect();
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 1 });
  for (let count = 0; count < 10; count++) server.raft.propose(bytes("x"));
  expect(server.messages().length, "two are in flight, and lost").toBe(2);
  follower.tell({
    ...append,
    from: "n1",
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: logOf(1),
    leaderCommit: 0,
  });

  let waiting = server.wait(50);
  for (let round = 0; round < 40 && waiting.length > 0; round++) {
    waiting = waiting
      .flatMap((message) => follower.tell(message))
      .flatMap((response) => server.tell(response));
  }
  expect(follower.raft.status().lastIndex).toBe(11);
  expect(server.raft.status().commitIndex).toBe(11);
});

test("P25 a follower that misses a commit notice catches up on the next heartbeat", () => {
  const cluster = new Cluster({ size: 3 });
  const leader = cluster.elect();
  cluster.run(100);
  const [follower = ""] = cluster.ids.filter((id) => id !== leader);
  cluster.propose(leader, "x");
  cluster.run(1);
  cluster.cutOneWay(leader, follower);
  cluster.run(60);
  expect(cluster.applied(follower)).toEqual([]);
  cluster.heal();
  cluster.run(50 + 3);
  expect(cluster.applied(follower)).toEqual(["x"]);
});

test("entries that conflict with committed ones are reported and have no effect", () => {
  const server = new LoneServer({ term: 1, log: logOf(1, 1) });
  server.tell({
    ...append,
    term: 1,
    prevLogIndex: 2,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 2,
  });
  const forged = {
    ...append,
    to: "n1",
    term: 2,
    prevLogIndex: 1,
    prevLogTerm: 1,
    leaderCommit: 0,
  } as const;
  expect(server.raft.step({ ...forged, entries: [entryOf(2, 2)] }, 0)).toEqual({
    handled: false,
    reason: "contradictsCommitted",
  });
  expect(server.disk.map(({ term }) => term)).toEqual([1, 1]);
});
