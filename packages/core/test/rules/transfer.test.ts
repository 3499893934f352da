// Single-input tests for leadership transfer, covering target selection, the timeout and election
// backoff.
import { describe, expect, test } from "vitest";
import { bytes, LoneServer } from "../support/lone-server.ts";
import {
  acknowledgement,
  elected,
  heartbeat,
  leading,
  step,
  threeVoters,
  tickAfter,
} from "./situations.ts";

const withoutCheckQuorum = { protection: { checkQuorum: false } };
const timeoutNow = { type: "timeoutNow", from: "n2", term: 1 } as const;
/**
 * A heartbeat response in which n2 reports a slow disk, which adds 200 ms to the timeout for a
 * transfer to n2.
 */
const slowDisk = {
  type: "heartbeatResponse",
  from: "n2",
  term: 1,
  round: 1,
  slowWriteMs: 100,
} as const;

test.each<[string, Record<string, number>, string]>([
  ["the voter with the most entries", { n3: 2, n2: 1 }, "n3"],
  ["the voter with the most entries, whoever responds first", { n2: 2, n3: 1 }, "n2"],
  ["the last voter to respond in a tie", { n2: 2, n3: 2 }, "n3"],
  ["the last voter to respond in a tie, whatever its ID", { n3: 2, n2: 2 }, "n2"],
  ["never a learner", { n2: 1, n4: 2 }, "n2"],
])("the default target is %s", (_, matchIndexes, to) => {
  const server = elected({ configuration: { ...threeVoters, learners: ["n4"] } });
  server.raft.propose(bytes("x"));
  for (const [peer, matchIndex] of Object.entries(matchIndexes)) {
    server.now += 1;
    server.tell(acknowledgement(server, peer, matchIndex));
  }
  expect(server.raft.transferLeadership()).toEqual({ accepted: true, to });
});

describe("a transfer", () => {
  test("times out after the extended election timeout plus the target's delays", () => {
    const server = leading(withoutCheckQuorum);
    server.tell(slowDisk);
    server.raft.expectPause(100, server.now);
    server.raft.transferLeadership("n2");
    tickAfter(server, 599);
    expect(server.raft.status().transferringTo).toBe("n2");
    tickAfter(server, 1);
    expect(server.raft.status().transferringTo).toBeUndefined();
  });

  test("to a slow target makes the leader back off until the transfer is aborted", () => {
    const server = leading(withoutCheckQuorum);
    server.tell(slowDisk);
    server.raft.transferLeadership("n2");
    expect(server.messages()).toMatchObject([{ type: "timeoutNow", backoffMs: 50 }]);
    expect(server.raft.status().electionBackoffMs).toBe(50);
    tickAfter(server, 500);
    expect(server.raft.status().electionBackoffMs).toBe(0);
  });

  test("that's aborted before the first commit doesn't clear the election backoff", () => {
    const server = new LoneServer(withoutCheckQuorum);
    server.tell({ ...timeoutNow, backoffMs: 100 });
    server.tell({ type: "voteResponse", from: "n2", term: 2, granted: true });
    server.raft.transferLeadership("n2");
    tickAfter(server, 450);
    expect(server.raft.status()).toMatchObject({
      role: "leader",
      transferringTo: undefined,
      electionBackoffMs: 100,
    });
  });
});

test("a leader ignores a timeoutNow from its own term", () => {
  const server = leading();
  expect(step(server, timeoutNow)).toEqual({ handled: false, reason: "staleResponse" });
  expect(server.raft.status()).toMatchObject({ role: "leader", term: 1 });
});

test("a successful transfer to the preferred leader doesn't delay the next one", () => {
  const records = [{ id: "n2", priority: 1 }];
  const server = new LoneServer({
    ...withoutCheckQuorum,
    configuration: { ...threeVoters, records },
  });
  for (const term of [1, 3]) {
    server.elect();
    server.tell(acknowledgement(server, "n2"));
    server.now += 3_000;
    server.tell({ type: "heartbeatResponse", from: "n2", term, round: 1 });
    server.wait(1);
    expect(server.raft.status()).toMatchObject({ term, transferringTo: "n2" });
    server.tell({ ...heartbeat, term: term + 1 });
  }
});
