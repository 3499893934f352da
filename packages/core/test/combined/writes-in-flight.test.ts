// Tests the durability rules while several disk writes are in flight. This catches shortcuts that
// only work for one write at a time, such as acknowledging a duplicate request immediately because
// it doesn't need a write of its own.
import { describe, expect, test } from "vitest";
import { encodeConfiguration, type Entry, type Message } from "../../src/index.ts";
import {
  acknowledgement,
  append,
  heartbeat,
  leading,
  step,
  threeVoters,
  tickAfter,
} from "../rules/situations.ts";
import { bytes, entryOf, logOf, LoneServer } from "../support/lone-server.ts";

type Input = Parameters<typeof step>[1];

const voteRequest = {
  type: "voteRequest",
  from: "n3",
  term: 2,
  lastLogIndex: 9,
  lastLogTerm: 1,
  isTransfer: true,
} as const;

const chunk = {
  type: "snapshotRequest",
  from: "n2",
  term: 1,
  lastIncludedIndex: 2,
  lastIncludedTerm: 1,
  configuration: encodeConfiguration(threeVoters),
  sizeBytes: 2,
  offsetBytes: 0,
  data: bytes("x"),
  sequence: 1,
} as const;

describe("a follower only acknowledges an entry once that entry's write completes", () => {
  const first = appendOf(1, [entryOf(1, 1)]);
  const second = appendOf(1, [entryOf(2, 1)]);
  const third = appendOf(1, [entryOf(3, 1)]);
  const probe = { ...third, entries: [] };

  // Each row lists the indexes that are acknowledged immediately, followed by those acknowledged
  // after each write.
  test.each<[string, Input[], number[][]]>([
    ["for three appends", [first, second, third], [[], [1], [2], [3]]],
    ["if an append is repeated", [first, second, second], [[], [1], [2, 2]]],
    ["if appends overlap", [first, appendOf(1, logOf(1, 1))], [[], [1], [2]]],
    ["if the leader probes", [first, second, probe], [[], [1], [2, 2]]],
    ["if it's already committed", [first, { ...second, leaderCommit: 2 }], [[], [1], [2]]],
    ["if a snapshot covers it", [first, { ...second, leaderCommit: 2 }, chunk], [[], [1], [2, 2]]],
    [
      "if it replaces entries in flight",
      [appendOf(1, logOf(1, 1, 1)), appendOf(2, logOf(1, 2)), appendOf(2, logOf(1, 2))],
      [[], [3], [2, 2]],
    ],
    ["if only the term is new", [first, { ...first, term: 2 }], [[], [1], [1]]],
  ])("%s", (_name, inputs, expected) => {
    const sent = sentAfterEachWrite(new LoneServer(), inputs);
    expect(sent.map((messages) => messages.flatMap(matchIndexOf))).toEqual(expected);
  });

  test("if it replaces entries that were already durable", () => {
    const server = new LoneServer({ log: logOf(1, 1, 1), term: 1 });
    const replacement = appendOf(2, logOf(1, 2));
    const sent = sentAfterEachWrite(server, [{ ...heartbeat, term: 2 }, replacement, replacement]);
    expect(sent.map((messages) => messages.flatMap(matchIndexOf))).toEqual([[], [], [2, 2]]);
  });
});

describe("a vote is only sent once its own write completes", () => {
  const rejected = { ...voteRequest, from: "n2", lastLogIndex: 0, lastLogTerm: 0 };

  // Each row lists the terms of the votes that are sent immediately, followed by those sent after
  // each write.
  test.each<[string, Input[], number[][]]>([
    ["when queued behind a log write", [appendOf(1, logOf(1, 1)), voteRequest], [[], [], [2]]],
    ["when queued behind a term change", [rejected, voteRequest], [[], [], [2]]],
    ["when queued behind a vote", [voteRequest, { ...voteRequest, term: 3 }], [[], [2], [3]]],
    ["if the request is repeated", [voteRequest, voteRequest], [[], [2, 2]]],
  ])("%s", (_name, inputs, expected) => {
    const sent = sentAfterEachWrite(new LoneServer({ log: logOf(1), term: 1 }), inputs);
    expect(sent.map((messages) => messages.flatMap(termOfGrant))).toEqual(expected);
  });
});

describe("a candidate whose vote is queued behind another write", () => {
  const inputs: Input[] = [appendOf(1, logOf(1)), { type: "timeoutNow", from: "n2", term: 1 }];

  test("only requests votes after both writes", () => {
    const sent = sentAfterEachWrite(new LoneServer(), inputs);
    const types = sent.map((messages) => messages.map(({ type }) => type));
    expect(types).toEqual([[], ["appendResponse"], ["voteRequest", "voteRequest"]]);
  });

  test("only counts its own vote after both writes", () => {
    const server = new LoneServer({ members: ["n1"] });
    deliver(server, inputs);
    expect(afterEachWrite(server, () => server.raft.isLeader)).toEqual([false, true]);
  });
});

describe("a leader with three writes in flight", () => {
  test.each([
    { members: ["n1"], acknowledging: [] },
    { members: ["n1", "n2"], acknowledging: ["n2"] },
    { members: ["n1", "n2", "n3"], acknowledging: ["n2"] },
    { members: ["n1", "n2", "n3", "n4", "n5"], acknowledging: ["n2", "n3"] },
  ])("commits one entry per write if only $acknowledging of $members acknowledged", (cluster) => {
    const server = withThreeWrites(cluster.members);
    for (const peer of cluster.acknowledging) step(server, acknowledgement(server, peer));
    expect(afterEachWrite(server, () => server.raft.status().commitIndex)).toEqual([2, 3, 4]);
  });

  test("applies one entry per write, even if its followers have committed them all", () => {
    const server = withThreeWrites(["n1", "n2", "n3"]);
    for (const peer of ["n2", "n3"]) step(server, acknowledgement(server, peer));
    expect(afterEachWrite(server, () => indexesToApply(server))).toEqual([[2], [3], [4]]);
  });

  test("doesn't mistake a duplicate acknowledgement for a later append or another peer", () => {
    const server = withThreeWrites(["n1", "n2", "n3"]);
    const firstAppend = acknowledgement(server, "n2", 2);
    deliver(server, [firstAppend, firstAppend, firstAppend]);
    expect(server.raft.status().commitIndex).toBe(1);
    expect(afterEachWrite(server, () => server.raft.status().commitIndex)).toEqual([2, 2, 2]);
  });

  test("doesn't count those writes towards the next leader's replacement entries", () => {
    const server = withThreeWrites(["n1", "n2", "n3"]);
    deliver(server, [{ ...appendOf(2, [entryOf(2, 2), entryOf(3, 2)]), leaderCommit: 3 }]);
    expect(afterEachWrite(server, () => indexesToApply(server))).toEqual([[], [], [], [2, 3]]);
  });

  test("doesn't count those writes towards entries after a snapshot that replaces its log", () => {
    const server = withThreeWrites(["n1", "n2", "n3"]);
    step(server, { ...heartbeat, term: 2 });
    server.raft.snapshotInstalled({ index: 2, term: 2, configuration: threeVoters });
    deliver(server, [{ ...appendOf(2, [entryOf(3, 2)]), prevLogTerm: 2, leaderCommit: 3 }]);
    expect(afterEachWrite(server, () => indexesToApply(server))).toEqual([[], [], [], [3]]);
  });
});

test("two truncations before a single write remove entries from the lower index onwards", () => {
  const server = new LoneServer({ log: logOf(1, 1, 1), term: 1 });
  step(server, appendOf(2, logOf(1, 2, 2)));
  server.tell(appendOf(3, logOf(1, 2, 3)));
  expect(server.disk).toEqual(logOf(1, 2, 3));
});

test("entries that are replaced while their write is in flight are removed from disk", () => {
  const server = new LoneServer();
  deliver(server, [appendOf(1, logOf(1, 1, 1)), appendOf(2, logOf(1, 2))]);
  server.completeWrites();
  expect(server.disk).toEqual(logOf(1, 2));
});

test("with three rounds in flight, a response only confirms reads made before its round", () => {
  const server = leading();
  const rounds = [1, 2, 3].flatMap(() => {
    server.raft.readIndex();
    tickAfter(server, 50);
    const [request] = server.messages();
    return request?.type === "heartbeatRequest" ? [request.round, request.round] : [];
  });
  const confirmed = rounds.map((round) => {
    step(server, { type: "heartbeatResponse", from: "n2", term: 1, round });
    return server.ready().confirmedReads.map(({ readId }) => readId);
  });
  expect(confirmed).toEqual([[1], [], [2], [], [3], []]);
});

/** Returns an append request in `term`. The preceding entry, if there is one, has term 1. */
function appendOf(term: number, entries: readonly Entry[]) {
  const prevLogIndex = (entries[0]?.index ?? 1) - 1;
  return { ...append, term, prevLogIndex, prevLogTerm: Math.min(1, prevLogIndex), entries };
}

/** Returns a leader with a separate write in flight for each of entries 2, 3 and 4. */
function withThreeWrites(members: readonly string[]): LoneServer {
  const server = leading({ members });
  for (const command of ["a", "b", "c"]) {
    server.raft.propose(bytes(command));
    server.ready();
  }
  return server;
}

/**
 * Delivers each input in a separate turn without completing any writes, and returns the messages
 * that the server sent.
 */
function deliver(server: LoneServer, inputs: readonly Input[]): readonly Message[] {
  return inputs.flatMap((input) => {
    step(server, input);
    return server.ready().messages;
  });
}

/**
 * Completes the pending writes one at a time, and returns the result of calling `observe` after
 * each.
 */
function afterEachWrite<Observed>(server: LoneServer, observe: () => Observed): Observed[] {
  return server.pendingWrites.splice(0).map(({ sequence }) => {
    server.raft.persisted(sequence);
    return observe();
  });
}

function sentAfterEachWrite(server: LoneServer, inputs: readonly Input[]) {
  const atOnce = deliver(server, inputs);
  return [atOnce, ...afterEachWrite(server, () => server.ready().messages)];
}

function indexesToApply(server: LoneServer): number[] {
  return server.ready().committed.map(({ index }) => index);
}

function matchIndexOf(message: Message): number[] {
  return message.type === "appendResponse" && message.accepted ? [message.matchIndex] : [];
}

function termOfGrant(message: Message): number[] {
  return message.type === "voteResponse" && message.granted ? [message.term] : [];
}
