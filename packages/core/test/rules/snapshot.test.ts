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
  test.each([1, 2])("up to index %i is a no-op after compacting up to index 2", (index) => {
    const server = following();
    server.tell({ ...append, entries: logOf(1, 1, 1), leaderCommit: 3 });
    server.raft.compact(2);
    server.ready();
    expect(server.raft.compact(index)).toEqual(base);
    expect(server.ready().compactTo).toBeUndefined();
  });

  test.each<[string, (raft: Raft) => unknown]>([
    ["requested locally", (raft) => raft.compact(1)],
    ["caused by a snapshot", (raft) => raft.snapshotInstalled(snapshot)],
  ])("%s keeps a later configuration", (_, compact) => {
    const server = following();
    const entries = [...logOf(1, 1), configurationEntry(3, withLearner)];
    server.tell({ ...append, entries, leaderCommit: 1 });
    compact(server.raft);
    expect(server.raft.latestConfiguration).toEqual({ index: 3, configuration: withLearner });
  });
});

describe("a snapshot", () => {
  test("from an older term is answered with the current term", () => {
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

  test("that ends at the commit index is ignored as stale", () => {
    const server = following();
    server.tell({ ...append, entries: logOf(1, 1), leaderCommit: 2 });
    expect(server.raft.snapshotInstalled(snapshot)).toBe(false);
  });

  test("isn't acknowledged if there's no known leader", () => {
    const server = new LoneServer({ term: 1 });
    expect(server.raft.snapshotInstalled(snapshot)).toBe(true);
    expect(server.messages()).toEqual([]);
  });

  test("that lists a removed server as a member again clears its isRemoved flag", () => {
    const server = following();
    const removal = configurationEntry(2, { voters: ["n2", "n3"], learners: [] });
    server.tell({ ...append, entries: [entryOf(1, 1), removal], leaderCommit: 2 });
    expect(server.raft.status().isRemoved).toBe(true);
    server.raft.snapshotInstalled({ ...snapshot, index: 9 });
    expect(server.raft.status().isRemoved).toBe(false);
  });

  test("is only requested once, however many heartbeats the peer acknowledges", () => {
    const server = elected({ log: logOf(1, 1), term: 1 });
    server.tell(acknowledgement(server, "n2"));
    server.raft.compact(2);
    step(server, rejectedAppend(server, "n3"));
    expect(server.ready().snapshotNeeded).toEqual(["n3"]);
    step(server, { type: "heartbeatResponse", from: "n3", term: 2, round: 1 });
    expect(server.ready()).toMatchObject({ snapshotNeeded: [], messages: [] });
  });
});

describe("an append that conflicts with the snapshot's last entry", () => {
  function installed(): LoneServer {
    const server = following();
    server.raft.snapshotInstalled(snapshot);
    server.messages();
    return server;
  }

  test("is rejected if the conflict is in prevLogTerm", () => {
    const messages = installed().tell({ ...append, term: 2, prevLogIndex: 2, prevLogTerm: 2 });
    expect(messages).toMatchObject([{ accepted: false }]);
  });

  test("is ignored if the conflict is in one of its entries", () => {
    const result = step(installed(), { ...append, term: 2, entries: logOf(1, 2) });
    expect(result).toEqual({ handled: false, reason: "contradictsCommitted" });
  });
});

test("an append from a second leader in the same term is treated as malformed", () => {
  const result = step(following(), { ...append, from: "n3" });
  expect(result).toEqual({ handled: false, reason: "malformed" });
});
