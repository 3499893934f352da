// Scenarios S16 to S24: how a write is persisted, committed and applied, and how divergent logs are
// repaired.
import { describe, expect, test } from "vitest";
import { type Message, Raft } from "../../src/index.ts";
import { Cluster } from "../support/cluster.ts";
import { bytes, electByHand, entryOf, LoneServer, logOf, text } from "../support/lone-server.ts";

/** Returns an append request from the leader, n2. */
function offer(
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  entries = logOf(),
  leaderCommit = 0,
) {
  return {
    type: "appendRequest",
    from: "n2",
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  } as const;
}

describe("S16 a write on the leader", () => {
  test("S16 is only committed and applied once a majority has persisted it", () => {
    const server = new LoneServer();
    server.elect();
    server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 });
    const proposed = server.raft.propose(bytes("x = 1"));
    expect(proposed).toEqual({ accepted: true, index: 2, term: 1 });

    const ready = server.ready();
    expect(
      ready.write?.entries.map(({ index }) => index),
      "written",
    ).toEqual([2]);
    expect(ready.messages, "sent in parallel with the leader's own write").toContainEqual(
      expect.objectContaining({ type: "appendRequest", to: "n2", prevLogIndex: 1 }),
    );
    server.completeWrites();
    expect(server.raft.status(), "one of three is no majority").toMatchObject({
      commitIndex: 1,
      lastApplied: 1,
    });

    server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 2 });
    expect(server.raft.status()).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(server.raft.proposalStatus({ index: 2, term: 1 })).toBe("committed");
  });

  test("S16 is applied by the followers once they learn the commit index", () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.elect();
    cluster.run(100);
    const followers = cluster.ids.filter((id) => id !== leader);
    cluster.propose(leader, "x = 1");
    cluster.run(1);
    for (const id of followers) {
      expect([cluster.stored(id), cluster.applied(id)]).toEqual([["x = 1"], []]);
    }
    cluster.run(60);
    for (const id of followers) expect(cluster.applied(id)).toEqual(["x = 1"]);
  });
});

describe("S17 the commit index", () => {
  test("S17 is sent with the next heartbeat, even if there are no more commands", () => {
    const server = new LoneServer();
    server.tell(offer(1, 0, 0, logOf(1)));
    expect(server.raft.status().commitIndex).toBe(0);
    server.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 1, round: 1 });
    expect(server.raft.status()).toMatchObject({ commitIndex: 1, lastApplied: 1 });
  });

  test("S17 is sent with the next append", () => {
    const server = new LoneServer();
    server.tell(offer(1, 0, 0, logOf(1)));
    server.tell(offer(1, 1, 1, [], 1));
    expect(server.raft.status().commitIndex).toBe(1);
  });

  test("S17 never advances past the entries that the follower has verified", () => {
    const server = new LoneServer({ term: 1, log: logOf(1, 1, 1) });
    server.tell(offer(2, 1, 1, [], 3));
    expect(server.raft.status(), "indexes 2 and 3 were not compared").toMatchObject({
      commitIndex: 1,
      lastIndex: 3,
    });
  });

  test("S17 in a heartbeat never exceeds the follower's match index", () => {
    const server = new LoneServer();
    server.elect();
    server.raft.propose(bytes("x"));
    server.messages();
    const said = server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: 2,
    });
    const heartbeats = (messages: readonly Message[]) =>
      messages.flatMap((each) =>
        each.type === "heartbeatRequest" ? [[each.to, each.commitIndex, each.round]] : [],
      );
    expect(heartbeats(said)).toEqual([["n2", 2, 0]]);
    expect(heartbeats(server.wait(50))).toEqual([
      ["n2", 2, 2],
      ["n3", 0, 2],
    ]);
  });

  test("S17 is sent to up-to-date followers immediately, without asking for a response", () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.elect();
    cluster.run(100);
    cluster.loseMessages((message) => message.type === "heartbeatRequest" && message.round > 0);
    cluster.propose(leader, "x");
    cluster.run(3);
    for (const id of cluster.ids) expect(cluster.applied(id)).toEqual(["x"]);
    const follower = new LoneServer();
    expect(
      follower.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0, round: 0 }),
    ).toEqual([]);
    expect(follower.raft.status().leaderId).toBe("n2");
  });

  test("S17 isn't sent separately if an outgoing append will carry it", () => {
    const server = new LoneServer();
    server.elect();
    for (const from of ["n2", "n3"]) {
      server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex: 1 });
    }
    server.raft.propose(bytes("x"));
    server.messages();
    server.raft.propose(bytes("y"));
    const said = server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: 2,
    });
    expect(said.map(({ type }) => type)).toEqual(["appendRequest", "appendRequest"]);
  });

  test("advances towards a reported commit as entries arrive, without a notification", () => {
    const server = new LoneServer({ term: 1, log: [entryOf(1, 1, "a")] });
    expect(() => server.raft.reportCommitted({ index: Infinity, term: 1 })).toThrow("`index`");
    expect(() => server.raft.reportCommitted({ index: 9, term: Number.NaN })).toThrow("`term`");
    for (const index of [2, 1]) server.raft.reportCommitted({ index, term: 1 });
    server.messages();
    expect(server.raft.lastCommitted).toEqual({ index: 1, term: 1 });

    server.tell(offer(1, 1, 1, [entryOf(2, 1, "b"), entryOf(3, 1, "c")]));

    expect(server.raft.lastCommitted).toEqual({ index: 2, term: 1 });
  });

  test("ignores a reported commit on an empty server, which might join another cluster", () => {
    const server = new LoneServer();
    server.raft.reportCommitted({ index: 9, term: 1 });
    server.tell(offer(1, 0, 0, [entryOf(1, 1, "a")]));
    expect(server.raft.status()).toMatchObject({ lastIndex: 1, commitIndex: 0 });
  });

  test.each([1, 3])("ignores a reported term %i commit if the entry is from term 2", (term) => {
    const server = new LoneServer({ term: 3, log: [entryOf(1, 2, "a")] });
    server.raft.reportCommitted({ index: 1, term });
    server.messages();
    expect(server.raft.lastCommitted).toEqual({ index: 0, term: 0 });
  });
});

describe("S18 when a leader with [a,b,c] sends c", () => {
  const a = entryOf(1, 1, "a");
  const b = entryOf(2, 1, "b");
  const c = entryOf(3, 1, "c");

  test("S18 a follower with [a] rejects it", () => {
    const server = new LoneServer({ term: 1, log: [a] });
    expect(server.tell(offer(1, 2, 1, [c]))).toMatchObject([
      { accepted: false, prevLogIndex: 2, hintIndex: 1 },
    ]);
    expect(server.disk.map(text)).toEqual(["a"]);
  });

  test("S18 a follower with [a,b] accepts it", () => {
    const server = new LoneServer({ term: 1, log: [a, b] });
    expect(server.tell(offer(1, 2, 1, [c]))).toMatchObject([{ accepted: true, matchIndex: 3 }]);
    expect(server.disk.map(text)).toEqual(["a", "b", "c"]);
  });
});

test("S19 a prevLogTerm mismatch is rejected, and the log is then repaired to [a,c,d]", () => {
  const [a, b] = [entryOf(1, 1, "a"), entryOf(2, 1, "b")];
  const [c, d] = [entryOf(2, 2, "c"), entryOf(3, 2, "d")];
  const raft0 = new LoneServer({ term: 1, log: [a, b] });
  const rejected = raft0.tell(offer(2, 2, 2, [d]));
  expect(rejected).toMatchObject([{ accepted: false, prevLogIndex: 2, hintIndex: 2, hintTerm: 1 }]);
  expect(raft0.disk.map(text)).toEqual(["a", "b"]);

  expect(raft0.tell(offer(2, 1, 1, [c, d]))).toMatchObject([{ accepted: true, matchIndex: 3 }]);
  expect(raft0.disk.map(text)).toEqual(["a", "c", "d"]);
});

test("S20 an entry stored on a majority survives, because a node without it can't win", () => {
  const cluster = new Cluster({ size: 3, protection: { preVote: false, leaderLease: false } });
  cluster.electThis("s1");
  cluster.isolate("s3");
  cluster.propose("s1", "b");
  cluster.run(10);
  cluster.heal();
  cluster.isolate("s1");
  for (let attempt = 0; attempt < 5; attempt++) {
    cluster.campaign("s3");
    cluster.run(10);
    expect(cluster.status("s3").role).toBe("candidate");
  }
  const rejections = cluster.events("s2").filter((event) => event.type === "voteRejected");
  expect(rejections.map(({ reason }) => reason)).toContain("logBehind");
  cluster.runUntil(() => cluster.status("s2").role === "leader");
  cluster.heal();
  cluster.run(1_000);
  for (const id of cluster.ids) expect(cluster.applied(id)).toEqual(["b"]);
});

test("S21 a new leader overwrites an uncommitted entry, and the proposal is reported lost", () => {
  const cluster = new Cluster({ size: 3 });
  cluster.electThis("s1");
  cluster.run(100);
  cluster.isolate("s1");
  const b = cluster.propose("s1", "b");
  const proposal = { index: b.accepted ? b.index : 0, term: b.accepted ? b.term : 0 };
  expect(cluster.raft("s1").proposalStatus(proposal)).toBe("pending");
  cluster.runUntil(() => cluster.leaders().some((id) => id !== "s1"));
  const next = cluster.leaders().find((id) => id !== "s1") ?? "";
  cluster.run(20);
  cluster.propose(next, "c");
  cluster.run(20);

  cluster.heal();
  cluster.runUntil(() => cluster.applied("s1").includes("c"));
  expect(cluster.stored("s1")).toEqual(["c"]);
  expect(cluster.raft("s1").proposalStatus(proposal)).toBe("lost");
  expect(cluster.events("s1")).toContainEqual(
    expect.objectContaining({
      type: "entriesTruncated",
      fromIndex: proposal.index,
      leaderId: next,
    }),
  );
});

test("S21 a truncated entry isn't reported lost while another server could commit it", () => {
  const server = new LoneServer({ term: 1, log: logOf(1, 1) });
  server.tell(offer(2, 1, 1, [entryOf(2, 2)]));
  expect(server.raft.proposalStatus({ index: 2, term: 1 })).toBe("indeterminate");
  server.tell(offer(2, 2, 2, [], 2));
  expect(server.raft.proposalStatus({ index: 2, term: 1 })).toBe("lost");
});

describe("S22 when a follower is far behind or has diverged", () => {
  /**
   * Exchanges messages between a leader and a follower until their logs match. Returns the number
   * of rejected appends and the terms in the follower's final log.
   */
  function bringInLine(leaderTerms: readonly number[], followerTerms: readonly number[]) {
    const term = Math.max(...leaderTerms, ...followerTerms) + 1;
    const leader = new LoneServer({
      members: ["n1", "n2"],
      log: logOf(...leaderTerms),
      term: term - 1,
    });
    const follower = new LoneServer({
      id: "n2",
      members: ["n1", "n2"],
      log: logOf(...followerTerms),
      term: term - 1,
    });
    leader.elect();
    let rounds = 0;
    let rejections = 0;
    const isDone = () =>
      follower.disk.length === leader.disk.length && follower.disk.at(-1)?.term === term;
    let requests: readonly Message[] = [];
    for (; rounds < 1_000 && !isDone(); rounds++) {
      if (requests.length === 0) requests = leader.wait(50);
      const responses = requests.flatMap((request) => follower.tell(request));
      rejections += responses.filter(
        (response) => response.type === "appendResponse" && !response.accepted,
      ).length;
      requests = responses.flatMap((response) => leader.tell(response));
    }
    return { rejections, follower: follower.disk.map((entry) => entry.term) };
  }

  test("S22 the leader finds the match point in one step, however long the gap", () => {
    const leader = Array<number>(5_000).fill(1);
    const { rejections, follower } = bringInLine(leader, leader.slice(0, 3));
    expect(rejections).toBe(1);
    expect(follower.length).toBe(5_001);
  });

  test("S22 the number of probes depends on the number of terms, not entries", () => {
    const leader = [...Array<number>(10).fill(1), ...Array<number>(1_000).fill(8)];
    const tail = [2, 3, 4].flatMap((term) => Array<number>(3_000).fill(term));
    const { rejections, follower } = bringInLine(leader, [...Array<number>(10).fill(1), ...tail]);
    expect(rejections).toBeLessThanOrEqual(3 + 2);
    expect(follower.slice(0, -1)).toEqual(leader);
  });

  test("S22 the leader pipelines batches of entries once it has found the match point", () => {
    const server = new LoneServer({
      members: ["n1", "n2"],
      limits: { maxAppendBytes: 1_000, maxInflightMessages: 4 },
    });
    server.elect();
    server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 });
    for (let count = 0; count < 100; count++) server.raft.propose(bytes("x".repeat(36)));
    const appends = server.messages().filter((message) => message.type === "appendRequest");
    expect(appends.map(({ entries }) => entries.length)).toEqual([10, 10, 10, 10]);
    expect(appends.map(({ prevLogIndex }) => prevLogIndex)).toEqual([1, 11, 21, 31]);
    const next = server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: 21,
    });
    expect(next.map((message) => message.type === "appendRequest" && message.prevLogIndex)).toEqual(
      [41, 51],
    );
  });

  test("S22 the leader switches to a snapshot if the missing entries were compacted", () => {
    const compacted = {
      base: { index: 50, term: 1 },
      lastIndex: 60,
      termRuns: [{ firstIndex: 51, term: 1 }],
    };
    const options = {
      id: "n1",
      configuration: { voters: ["n1", "n2", "n3"], learners: [] },
      random: () => 0.5,
    };
    const raft = new Raft(options, {
      hardState: { term: 1, votedFor: undefined },
      log: compacted,
      configurations: [],
      applied: 60,
    });
    raft.tick(0);
    electByHand(raft, 300);
    const reject = (from: string, prevLogIndex: number, hintIndex: number) => {
      const rejection = {
        type: "appendResponse",
        from,
        to: "n1",
        term: 2,
        accepted: false,
        prevLogIndex,
      } as const;
      raft.step({ ...rejection, hintIndex, hintTerm: 1 }, 300);
      const ready = raft.ready();
      for (const { logReadId } of ready.logReads) raft.logRead(logReadId, []);
      return ready;
    };
    expect(reject("n3", 60, 55).logReads, "n3 is served from storage").toMatchObject([
      { firstIndex: 56, lastIndex: 61 },
    ]);
    const { events, snapshotNeeded } = reject("n2", 60, 3);
    expect(snapshotNeeded).toEqual(["n2"]);
    expect(events).toContainEqual(
      expect.objectContaining({ type: "peerBehindLog", peer: "n2", firstIndex: 51 }),
    );
    expect(raft.status().peers.find(({ id }) => id === "n2")).toMatchObject({ mode: "snapshot" });
  });
});

test("S23 a deposed leader's append is rejected with the newer term, so it steps down", () => {
  const follower = new LoneServer({ id: "n3", term: 5 });
  const rejected = follower.tell({ ...offer(4, 0, 0, logOf(4)), from: "n1" });
  expect(rejected).toMatchObject([{ type: "appendResponse", to: "n1", term: 5, accepted: false }]);
  expect(follower.disk).toEqual([]);

  const old = new LoneServer({ term: 3 });
  old.elect();
  expect(old.raft.status()).toMatchObject({ role: "leader", term: 4 });
  for (const { to: _, ...message } of rejected) old.tell(message);
  expect(old.raft.status()).toMatchObject({ role: "follower", term: 5 });
});

describe("S24 figure 8: entries from earlier terms", () => {
  test("S24 are committed by a later entry from the current term, not by replica count", () => {
    const s1 = new LoneServer({
      members: ["n1", "n2", "n3", "n4", "n5"],
      term: 3,
      log: logOf(1, 2),
    });
    s1.elect();
    expect(s1.raft.status()).toMatchObject({ role: "leader", term: 4, lastIndex: 3 });
    for (const from of ["n2", "n3"]) {
      s1.tell({ type: "appendResponse", from, term: 4, accepted: true, matchIndex: 2 });
    }
    expect(
      s1.raft.status().commitIndex,
      "term 2 is on three of five, and may still be overwritten",
    ).toBe(0);

    for (const from of ["n2", "n3"]) {
      s1.tell({ type: "appendResponse", from, term: 4, accepted: true, matchIndex: 3 });
    }
    expect(s1.raft.status().commitIndex).toBe(3);
  });

  test("S24 can still be overwritten if another server is elected before they commit", () => {
    const s2 = new LoneServer({
      id: "n2",
      members: ["n1", "n2", "n3", "n4", "n5"],
      term: 4,
      log: logOf(1, 2),
    });
    s2.tell({ ...offer(5, 1, 1, [entryOf(2, 3)]), from: "n5" });
    expect(s2.disk.map(({ term }) => term)).toEqual([1, 3]);
  });
});
