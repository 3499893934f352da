// Tests that every queue and cache in the core is bounded, and that requests over a limit are
// rejected with a reason.
import { describe, expect, test } from "vitest";
import { encodeConfiguration } from "../src/index.ts";
import { bytes, entryOf, LoneServer, logOf } from "./support/lone-server.ts";

const accepted = { type: "appendResponse", accepted: true } as const;

function leader(limits: Parameters<typeof limited>[0] = {}): LoneServer {
  const server = limited(limits);
  server.elect();
  for (const from of ["n2", "n3"]) server.tell({ ...accepted, from, term: 1, matchIndex: 1 });
  return server;
}

function limited(
  limits: NonNullable<ConstructorParameters<typeof LoneServer>[0]>["limits"] & object,
): LoneServer {
  return new LoneServer({ limits });
}

describe("a leader rejects", () => {
  test("a command that's too large, but accepts one that just fits", () => {
    const server = leader({ maxCommandBytes: 8 });
    expect(server.raft.propose(new Uint8Array(9))).toEqual({
      accepted: false,
      reason: "tooLarge",
      leaderId: "n1",
    });
    expect(server.raft.propose(new Uint8Array(8))).toMatchObject({ accepted: true });
  });

  test("a change that makes the configuration too large, but not one that shrinks it", () => {
    const addition = { changes: [{ type: "addLearner", id: "n4" }] } as const;
    const grown = encodeConfiguration({ voters: ["n1", "n2", "n3"], learners: ["n4"] }).length;
    const fitting = leader({ maxConfigurationBytes: grown });
    expect(fitting.raft.proposeConfiguration(addition)).toMatchObject({ accepted: true });
    const full = leader({ maxConfigurationBytes: grown - 1 });
    expect(full.raft.proposeConfiguration(addition)).toMatchObject({ reason: "tooLarge" });
    const removal = { changes: [{ type: "remove", id: "n3" }] } as const;
    const overfull = leader({ maxConfigurationBytes: 1 });
    expect(overfull.raft.proposeConfiguration(removal)).toMatchObject({ accepted: true });
  });

  test("commands while too many bytes are uncommitted, until some of them commit", () => {
    const server = leader({ maxUncommittedBytes: 3 * (64 + 8) });
    for (let count = 0; count < 3; count++) {
      expect(server.raft.propose(new Uint8Array(8)).accepted).toBe(true);
    }
    expect(server.raft.propose(new Uint8Array(8))).toEqual({
      accepted: false,
      reason: "busy",
      leaderId: "n1",
    });
    server.messages();
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 2 });
    expect(server.raft.propose(new Uint8Array(8)).accepted).toBe(true);
    expect(server.raft.propose(new Uint8Array(8))).toMatchObject({ reason: "busy" });
  });

  test("reads while too many are pending", () => {
    const server = leader({ maxPendingReads: 2 });
    for (let count = 0; count < 2; count++) expect(server.raft.readIndex().accepted).toBe(true);
    expect(server.raft.readIndex()).toEqual({ accepted: false, reason: "busy", leaderId: "n1" });
  });
});

describe("a batch stays within the limit", () => {
  test("for one message, but always contains at least one entry", () => {
    const server = leader({ maxAppendBytes: 2 * (64 + 8) });
    for (const size of [8, 8, 8, 500]) server.raft.propose(new Uint8Array(size));
    const appends = server
      .messages()
      .filter((message) => message.type === "appendRequest" && message.to === "n2");
    expect(
      appends.map((append) => append.type === "appendRequest" && append.entries.length),
    ).toEqual([2, 1, 1]);
  });

  test("for the state machine, which must apply each batch before it gets the next", () => {
    const server = limited({ maxApplyBytes: 2 * (64 + 3) });
    const append = {
      type: "appendRequest",
      from: "n2",
      to: "n1",
      term: 1,
      prevLogIndex: 0,
      prevLogTerm: 0,
    } as const;
    server.raft.step({ ...append, entries: logOf(1, 1, 1, 1, 1), leaderCommit: 5 }, 0);
    const { write } = server.raft.ready();
    server.raft.persisted(write?.sequence ?? 0);
    const batches: (readonly number[])[] = [];
    for (let turn = 0; turn < 3; turn++) {
      const { committed } = server.raft.ready();
      expect(server.raft.ready().committed, "not before the last one is applied").toEqual([]);
      batches.push(committed.map(({ index }) => index));
      server.raft.applied(committed.at(-1)?.index ?? 0);
    }
    expect(batches).toEqual([[1, 2], [3, 4], [5]]);
  });

  test("for in-flight bytes as well as in-flight messages", () => {
    const server = leader({ maxAppendBytes: 72, maxInflightBytes: 100 });
    for (let count = 0; count < 5; count++) server.raft.propose(new Uint8Array(8));
    server.messages();
    expect(server.raft.status().peers).toMatchObject([
      { inflightMessages: 2, inflightBytes: 144 },
      { inflightMessages: 2, inflightBytes: 144 },
    ]);
  });
});

describe("entries that are evicted from memory", () => {
  test("are read from storage for a peer that has fallen behind the cache", () => {
    const server = leader({ maxCachedBytes: 5 * (64 + 8) });
    for (let count = 0; count < 50; count++) server.raft.propose(new Uint8Array(8));
    server.messages();
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 51 });
    const rejection = {
      type: "appendResponse",
      from: "n3",
      to: "n1",
      term: 1,
      accepted: false,
    } as const;
    server.raft.step({ ...rejection, prevLogIndex: 50, hintIndex: 1, hintTerm: 1 }, server.now);
    expect(server.raft.ready().logReads).toMatchObject([{ firstIndex: 2 }]);
  });

  test("end just before `firstCachedIndex`", () => {
    const server = leader({ maxCachedBytes: 5 * (64 + 8) });
    for (let count = 0; count < 50; count++) server.raft.propose(new Uint8Array(8));
    server.messages();
    expect(server.raft.firstCachedIndex).toBe(1);
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 51 });
    // The cache can grow to twice its limit before anything is evicted.
    const cachedCount = 52 - server.raft.firstCachedIndex;
    expect(cachedCount).toBeGreaterThanOrEqual(5);
    expect(cachedCount).toBeLessThanOrEqual(10);
  });

  test("include most that every peer has, but none that a peer needs if they fit the cache", () => {
    const server = leader({ maxCachedBytes: 1024 * 1024 });
    for (let count = 0; count < 12; count++) server.raft.propose(new Uint8Array(64 * 1024));
    server.messages();
    const readsFor = (from: string, prevLogIndex: number): readonly object[] => {
      const rejection = {
        type: "appendResponse",
        from,
        to: "n1",
        term: 1,
        accepted: false,
      } as const;
      server.raft.step({ ...rejection, prevLogIndex, hintIndex: 1, hintTerm: 1 }, server.now);
      return server.raft.ready().logReads;
    };
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 13 });
    expect(readsFor("n3", 13)).toEqual([]);
    server.tell({ ...accepted, from: "n3", term: 1, matchIndex: 13 });
    server.raft.propose(new Uint8Array(8));
    server.messages();
    server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 14 });
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n4" }] });
    server.messages();
    expect(readsFor("n4", 14)).toMatchObject([{ firstIndex: 2 }]);
  });

  test("include any of a slow state machine's backlog that doesn't fit in the cache", () => {
    const { raft } = leader({ maxCachedBytes: 5 * (64 + 8) });
    for (let index = 2; index <= 50; index++) {
      raft.propose(new Uint8Array(8));
      raft.persisted(raft.ready().write?.sequence ?? 0);
      raft.step({ ...accepted, from: "n2", to: "n1", term: 1, matchIndex: index }, 0);
    }
    raft.applied(2);
    expect(raft.ready().logReads).toContainEqual(expect.objectContaining({ firstIndex: 3 }));
  });

  test("are read back for the state machine after a restart", () => {
    const server = new LoneServer({ term: 1, log: logOf(1, 1, 1) });
    server.tell({
      type: "appendRequest",
      from: "n2",
      term: 1,
      prevLogIndex: 3,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 3,
    });
    expect(server.applied.map(({ index }) => index)).toEqual([1, 2, 3]);
  });

  test("aren't applied if a snapshot replaces them while they're being read", () => {
    const server = new LoneServer({ term: 1, log: logOf(1, 1, 1) });
    const append = {
      type: "appendRequest",
      from: "n2",
      to: "n1",
      term: 1,
      prevLogIndex: 3,
      prevLogTerm: 1,
    } as const;
    server.raft.step({ ...append, entries: [], leaderCommit: 1 }, 0);
    const [logRead] = server.raft.ready().logReads;
    const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
    server.raft.snapshotInstalled({ index: 3, term: 1, configuration });
    server.raft.logRead(logRead?.logReadId ?? 0, [entryOf(1, 1)]);
    expect(server.raft.ready().committed).toEqual([]);
    expect(server.raft.status().lastApplied).toBe(3);
  });

  test("aren't sent if the peer is removed or the leader steps down during the read", () => {
    for (const loseInterest of [removeN2, hearOfALaterTerm]) {
      const server = new LoneServer({ members: ["n1", "n2", "n3"], term: 1, log: logOf(1, 1, 1) });
      server.elect();
      server.tell({ ...accepted, from: "n3", term: 2, matchIndex: 4 });
      const rejection = {
        type: "appendResponse",
        from: "n2",
        to: "n1",
        term: 2,
        accepted: false,
        prevLogIndex: 3,
      } as const;
      server.raft.step({ ...rejection, hintIndex: 0, hintTerm: 0 }, server.now);
      const [logRead] = server.raft.ready().logReads;
      loseInterest(server);
      server.raft.logRead(logRead?.logReadId ?? 0, logOf(1, 1, 1));
      const appends = server.raft
        .ready()
        .messages.filter((message) => message.type === "appendRequest");
      expect(appends.filter(({ to }) => to === "n2")).toEqual([]);
    }
  });
});

function removeN2(server: LoneServer): void {
  server.raft.proposeConfiguration({ changes: [{ type: "remove", id: "n2" }], force: true });
}

function hearOfALaterTerm(server: LoneServer): void {
  server.raft.step(
    { type: "heartbeatResponse", from: "n3", to: "n1", term: 9, round: 1 },
    server.now,
  );
}

test("snapshot responses only reach the driver while a snapshot is being sent", () => {
  const server = leader();
  for (let index = 2; index <= 5; index++) server.raft.propose(bytes(`${index}`));
  server.messages();
  server.tell({ ...accepted, from: "n2", term: 1, matchIndex: 5 });
  const progress = {
    type: "snapshotResponse",
    from: "n3",
    to: "n1",
    term: 1,
    lastIncludedIndex: 5,
    receivedBytes: 7,
    sequence: 1,
  } as const;
  expect(server.raft.step(progress, server.now)).toEqual({
    handled: false,
    reason: "staleResponse",
  });
  server.raft.compact(5);
  const rejection = {
    type: "appendResponse",
    from: "n3",
    to: "n1",
    term: 1,
    accepted: false,
    prevLogIndex: 4,
  } as const;
  server.raft.step({ ...rejection, hintIndex: 1, hintTerm: 1 }, server.now);
  expect(server.raft.ready().snapshotNeeded).toEqual(["n3"]);
  expect(server.raft.step(progress, server.now)).toEqual({ handled: true });
  expect(server.raft.ready().snapshotResponses).toEqual([progress]);
});

test("a message is ignored if it's for another server or claims to be from its recipient", () => {
  const server = new LoneServer();
  const heartbeat = { type: "heartbeatRequest", term: 1, commitIndex: 0, round: 1 } as const;
  expect(server.raft.step({ ...heartbeat, from: "n2", to: "n3" }, 0)).toEqual({
    handled: false,
    reason: "notForMe",
  });
  expect(server.raft.step({ ...heartbeat, from: "n1", to: "n1" }, 0)).toEqual({
    handled: false,
    reason: "notForMe",
  });
  expect(server.raft.status().term).toBe(0);
});

test("configuration entries don't count towards the limit on uncommitted bytes", () => {
  const server = new LoneServer({ limits: { maxUncommittedBytes: 1_000, maxCommandBytes: 1_000 } });
  server.elect();
  const acknowledge = () => {
    const { lastIndex } = server.raft.status();
    server.tell({
      type: "appendResponse",
      from: "n2",
      term: 1,
      accepted: true,
      matchIndex: lastIndex,
    });
  };
  acknowledge();
  for (const id of ["n4", "n5", "n6"]) {
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id }] });
    server.messages();
    acknowledge();
  }
  expect(server.raft.propose(new Uint8Array(700))).toMatchObject({ accepted: true });
  expect(server.raft.propose(new Uint8Array(400))).toMatchObject({
    accepted: false,
    reason: "busy",
  });
});
