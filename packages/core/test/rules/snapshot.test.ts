// Single-input tests for log compaction and snapshots, including replication at the snapshot
// boundary.
import { describe, expect, test } from "vitest";
import { encodeConfiguration, type Raft } from "../../src/index.ts";
import { bytes, entryOf, logOf, LoneServer } from "../support/lone-server.ts";
import {
  acknowledgement,
  append,
  configurationEntry,
  elected,
  following,
  rejectedAppend,
  step,
  threeVoters,
} from "./situations.ts";

const base = { index: 2, term: 1 };
const snapshot = { ...base, configuration: threeVoters };
const withLearner = { ...threeVoters, learners: ["n4"] };

describe("compaction", () => {
  test.each([1, 2])("up to %i changes nothing after a compaction up to 2", (index) => {
    const server = following();
    server.tell({ ...append, entries: logOf(1, 1, 1), leaderCommit: 3 });
    server.raft.compact(2);
    server.ready();
    expect(server.raft.compact(index)).toEqual(base);
    expect(server.ready().compactTo).toBeUndefined();
  });

  test.each<[string, (raft: Raft) => unknown]>([
    ["by the server itself", (raft) => raft.compact(1)],
    ["by a received snapshot", (raft) => raft.snapshotInstalled(snapshot)],
  ])("%s keeps a later configuration", (_, compact) => {
    const server = following();
    const entries = [...logOf(1, 1), configurationEntry(3, withLearner)];
    server.tell({ ...append, entries, leaderCommit: 1 });
    compact(server.raft);
    expect(server.raft.latestConfiguration).toEqual({ index: 3, configuration: withLearner });
  });
});

describe("a snapshot", () => {
  test("of an older term gets the present term", () => {
    const chunk = { lastIncludedIndex: 2, sequence: 7 };
    const messages = new LoneServer({ term: 3 }).tell({
      type: "snapshotRequest",
      from: "n2",
      term: 1,
      ...chunk,
      lastIncludedTerm: 1,
      configuration: encodeConfiguration(threeVoters),
      sizeBytes: 10,
      offsetBytes: 0,
      data: bytes("x"),
    });
    expect(messages).toEqual([
      { type: "snapshotResponse", from: "n1", to: "n2", term: 3, ...chunk, receivedBytes: 0 },
    ]);
  });

  test("that ends at the commit index is outdated", () => {
    const server = following();
    server.tell({ ...append, entries: logOf(1, 1), leaderCommit: 2 });
    expect(server.raft.snapshotInstalled(snapshot)).toBe(false);
  });

  test("is not acknowledged if no leader is known", () => {
    const server = new LoneServer({ term: 1 });
    expect(server.raft.snapshotInstalled(snapshot)).toBe(true);
    expect(server.messages()).toEqual([]);
  });

  test("that contains a removed server again ends its removal", () => {
    const server = following();
    const removal = configurationEntry(2, { voters: ["n2", "n3"], learners: [] });
    server.tell({ ...append, entries: [entryOf(1, 1), removal], leaderCommit: 2 });
    expect(server.raft.status().isRemoved).toBe(true);
    server.raft.snapshotInstalled({ ...snapshot, index: 9 });
    expect(server.raft.status().isRemoved).toBe(false);
  });

  test("is requested once, however many heartbeats the peer acknowledges", () => {
    const server = elected({ log: logOf(1, 1), term: 1 });
    server.tell(acknowledgement(server, "n2"));
    server.raft.compact(2);
    step(server, rejectedAppend(server, "n3"));
    expect(server.ready().snapshotNeeded).toEqual(["n3"]);
    step(server, { type: "heartbeatResponse", from: "n3", term: 2, round: 1 });
    expect(server.ready()).toMatchObject({ snapshotNeeded: [], messages: [] });
  });
});

describe("an append that contradicts the last entry of the snapshot", () => {
  function installed(): LoneServer {
    const server = following();
    server.raft.snapshotInstalled(snapshot);
    server.messages();
    return server;
  }

  test("in its previous entry is rejected", () => {
    const messages = installed().tell({ ...append, term: 2, prevLogIndex: 2, prevLogTerm: 2 });
    expect(messages).toMatchObject([{ accepted: false }]);
  });

  test("in one of its entries is ignored", () => {
    const result = step(installed(), { ...append, term: 2, entries: logOf(1, 2) });
    expect(result).toEqual({ handled: false, reason: "contradictsCommitted" });
  });
});

test("an append of a second leader in one term is malformed", () => {
  const result = step(following(), { ...append, from: "n3" });
  expect(result).toEqual({ handled: false, reason: "malformed" });
});
