// Tests what the Raft thesis says about log compaction (chapter 5) and client interaction (chapter
// 6), with one test per claim.
import { describe, expect, test } from "vitest";
import { encodeConfiguration, Raft, type SnapshotRequest } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { bytes, entryOf, LoneServer, logOf } from "../support/lone-server.ts";

const accepted = { type: "appendResponse", accepted: true } as const;
const configuration = { voters: ["n1", "n2", "n3"], learners: [] };

function chunk(lastIncludedIndex: number, lastIncludedTerm: number, term = 5): SnapshotRequest {
  const place = {
    lastIncludedIndex,
    lastIncludedTerm,
    configuration: encodeConfiguration(configuration),
  };
  const content = {
    sizeBytes: 3,
    checksum: 1,
    offsetBytes: 0,
    sequence: 1,
    data: new Uint8Array(3),
  };
  return { type: "snapshotRequest", from: "n2", to: "n1", term, ...place, ...content };
}

/**
 * Returns a leader that has applied all five of its entries. Follower n2 is up to date, while n3
 * only has the first entry.
 */
function leader(): LoneServer {
  const server = new LoneServer();
  server.elect();
  for (const from of ["n2", "n3"]) server.tell({ ...accepted, from, term: 1, matchIndex: 1 });
  for (let index = 2; index <= 5; index++) server.raft.propose(bytes(`${index}`));
  server.messages();
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 5 });
  return server;
}

describe("5.1 snapshotting", () => {
  test("5.1 compaction discards entries but remembers the last included index and term", () => {
    const server = leader();
    server.raft.compact(4);
    expect(server.raft.status()).toMatchObject({ firstIndex: 5, lastIndex: 5 });
    const [, n3] = server.raft.status().peers;
    expect(n3).toMatchObject({ id: "n3", matchIndex: 1 });
    server.raft.propose(bytes("6"));
    expect(server.ready().messages).toContainEqual(
      expect.objectContaining({ to: "n2", prevLogIndex: 5, prevLogTerm: 1 }),
    );
  });

  test("5.1 the consistency check still works for the first entry after the snapshot", () => {
    const server = leader();
    server.raft.compact(5);
    server.raft.propose(bytes("6"));
    expect(server.ready().messages).toContainEqual(
      expect.objectContaining({ to: "n2", prevLogIndex: 5, prevLogTerm: 1 }),
    );
  });

  test("5.1 a snapshot includes the latest configuration as of its last entry", () => {
    const server = leader();
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n4" }] });
    expect(server.raft.configurationAt(5)).toEqual(configuration);
  });

  test("5.1 a restarted server treats everything in its snapshot as committed", () => {
    const log = { base: { index: 7, term: 2 }, lastIndex: 7, termRuns: [] };
    const raft = new Raft(
      { id: "n1", configuration, random: () => 0.5 },
      { hardState: { term: 2, votedFor: undefined }, log, configurations: [], applied: 7 },
    );
    expect(raft.status()).toMatchObject({
      commitIndex: 7,
      lastApplied: 7,
      lastIndex: 7,
      lastTerm: 2,
    });
  });
});

describe("5.3 sending a snapshot", () => {
  test("5.3 the leader sends a snapshot if it has discarded an entry a follower needs", () => {
    const server = leader();
    server.raft.compact(5);
    server.raft.step(
      {
        type: "appendResponse",
        from: "n3",
        to: "n1",
        term: 1,
        accepted: false,
        prevLogIndex: 4,
        hintIndex: 1,
        hintTerm: 1,
      },
      server.now,
    );
    expect(server.raft.ready().snapshotNeeded).toEqual(["n3"]);
  });

  test("5.3 step 1: a chunk from an older term is rejected", () => {
    const server = new LoneServer({ term: 6 });
    expect(server.raft.step(chunk(3, 2), 0)).toEqual({ handled: false, reason: "olderTerm" });
  });

  test("5.3 step 6: if the log has the snapshot's last entry, later entries are kept", () => {
    const server = new LoneServer({ term: 2, log: logOf(1, 2, 2, 2) });
    server.raft.step(chunk(2, 2), 0);
    server.raft.snapshotInstalled({ index: 2, term: 2, configuration });
    expect(server.raft.status()).toMatchObject({ firstIndex: 3, lastIndex: 4 });
  });

  test("5.3 step 7: if the log doesn't have the snapshot's last entry, it's discarded", () => {
    const server = new LoneServer({ term: 2, log: logOf(1, 2, 2, 2) });
    server.raft.step(chunk(3, 4), 0);
    server.raft.snapshotInstalled({ index: 3, term: 4, configuration });
    expect(server.raft.status()).toMatchObject({ firstIndex: 4, lastIndex: 3, lastTerm: 4 });
  });

  test("5.3 step 8: the follower loads the snapshot's configuration", () => {
    const server = new LoneServer({ members: ["n1"] });
    server.raft.step(chunk(3, 4), 0);
    server.raft.snapshotInstalled({ index: 3, term: 4, configuration });
    expect(server.raft.status().configuration).toEqual(configuration);
  });

  test("5.3 a snapshot chunk counts as contact with the leader", () => {
    const server = new LoneServer();
    server.wait(200);
    server.raft.step(chunk(3, 2), server.now);
    expect(server.raft.nextDeadline()).toBe(200 + 225);
  });
});

describe("6.1 and 6.2 finding the leader", () => {
  test("6.2 a follower rejects a request and tells the client who the leader is", () => {
    const server = new LoneServer();
    server.tell({ type: "heartbeatRequest", from: "n3", term: 1, commitIndex: 0, round: 1 });
    expect(server.raft.propose(bytes("x"))).toEqual({
      accepted: false,
      reason: "notLeader",
      leaderId: "n3",
    });
  });

  test("6.2 a leader steps down if it can't reach a majority within an election timeout", () => {
    const server = new LoneServer();
    server.elect();
    server.wait(299);
    expect(server.raft.isLeader).toBe(true);
    server.wait(1);
    expect(server.raft.isLeader).toBe(false);
  });

  test("6.2 a follower forgets its leader when it starts an election", () => {
    const server = new LoneServer();
    server.tell({ type: "heartbeatRequest", from: "n3", term: 1, commitIndex: 0, round: 1 });
    server.wait(225);
    expect(server.raft.status().leaderId).toBeUndefined();
  });
});

test("6.3 without sessions, a command that's retried after a crash is applied twice", () => {
  const cluster = new Cluster({ size: 3 });
  const first = cluster.elect();
  cluster.propose(first, "add 1");
  cluster.runUntil(() => cluster.applied(first).length === 1);
  cluster.crash(first);
  const second = cluster.elect();
  cluster.propose(second, "add 1");
  cluster.run(100);
  expect(cluster.applied(second)).toEqual(["add 1", "add 1"]);
});

describe("6.4 read-only queries", () => {
  test("6.4 step 1: a new leader holds reads until its empty entry has committed", () => {
    const server = new LoneServer({ term: 1, log: logOf(1) });
    server.elect();
    server.raft.readIndex();
    const round =
      server.wait(50).find((message) => message.type === "heartbeatRequest")?.round ?? 0;
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 2, round },
      server.now,
    );
    expect(server.ready().confirmedReads).toEqual([]);
    server.raft.step({ ...accepted, from: "n2", to: "n1", term: 2, matchIndex: 2 }, server.now);
    const next =
      server.ready().messages.find((message) => message.type === "heartbeatRequest")?.round ?? 0;
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 2, round: next },
      server.now,
    );
    expect(server.ready().confirmedReads, "the empty entry is committed").toEqual([
      { readId: 1, index: 2 },
    ]);
  });

  test("6.4 step 2: the read index is the commit index at the time the read arrives", () => {
    const server = leader();
    server.raft.readIndex();
    server.raft.propose(bytes("later"));
    const round =
      server.messages().find((message) => message.type === "heartbeatRequest")?.round ?? 0;
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 6 });
    server.raft.step(
      { type: "heartbeatResponse", from: "n2", to: "n1", term: 1, round },
      server.now,
    );
    expect(server.ready().confirmedReads).toEqual([{ readId: 1, index: 5 }]);
  });

  test("6.4 step 3: the leader waits for a majority to acknowledge a heartbeat round", () => {
    const server = leader();
    server.raft.readIndex();
    const round =
      server.ready().messages.find((message) => message.type === "heartbeatRequest")?.round ?? 0;
    expect(server.ready().confirmedReads).toEqual([]);
    server.raft.step(
      { type: "heartbeatResponse", from: "n3", to: "n1", term: 1, round },
      server.now,
    );
    expect(server.ready().confirmedReads).toHaveLength(1);
  });

  test("6.4 a single heartbeat round confirms any number of reads", () => {
    const server = leader();
    for (let count = 0; count < 50; count++) server.raft.readIndex();
    const rounds = server.ready().messages.filter((message) => message.type === "heartbeatRequest");
    expect(new Set(rounds.map(({ round }) => round)).size).toBe(1);
  });

  test("6.4 a follower can serve a read by asking the leader for the read index", () => {
    const cluster = new Cluster({ size: 3 });
    const leading = cluster.elect();
    cluster.run(100);
    const [follower = ""] = cluster.ids.filter((id) => id !== leading);
    cluster.propose(leading, "x");
    cluster.run(10);
    cluster.readIndex(follower, { forward: true });
    cluster.run(60);
    expect(cluster.confirmedReads(follower)).toMatchObject([{ index: 2 }]);
  });

  test("6.4.1 after a confirmed read, reads don't need messages until the lease expires", () => {
    const server = new LoneServer();
    server.elect();
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 1 });
    server.raft.readIndex();
    server.messages();
    server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round: 2 });
    expect(server.raft.lease).toEqual({ index: 1, until: server.now + 22.5 });
    expect(server.messages()).toEqual([]);
  });
});

test("replication continues with the entries that follow a snapshot", () => {
  const server = new LoneServer({ term: 2, log: logOf(1, 2) });
  server.raft.step(chunk(5, 4), 0);
  server.raft.snapshotInstalled({ index: 5, term: 4, configuration });
  server.messages();
  const append = {
    type: "appendRequest",
    from: "n2",
    term: 5,
    prevLogIndex: 5,
    prevLogTerm: 4,
    leaderCommit: 6,
  } as const;
  expect(server.tell({ ...append, entries: [entryOf(6, 5)] })).toMatchObject([
    { accepted: true, matchIndex: 6 },
  ]);
});
