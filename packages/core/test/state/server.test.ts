// Tests a server's state transitions, separately from the rules that trigger them.
import { describe, expect, test } from "vitest";
import { InvariantViolation } from "../../src/index.ts";
import { startElection } from "../../src/rules/election.ts";
import { heartbeat, leading, step } from "../rules/situations.ts";
import { bareServer } from "../support/bare-server.ts";
import { entryOf } from "../support/lone-server.ts";

describe("a leader that learns of a later term", () => {
  test("reports both terms", () => {
    const server = leading();
    step(server, { ...heartbeat, term: 4 });
    expect(server.ready().events).toContainEqual({
      type: "steppedDown",
      term: 1,
      reason: "higherTerm",
      detail: "another server is in term 4, this leader was in term 1",
    });
  });

  test("rejects its own reads, and does not take a follower's request for one of them", () => {
    const server = leading();
    server.raft.readIndex();
    step(server, { type: "readIndexRequest", from: "n3", term: 1, requestId: 77 });
    step(server, { ...heartbeat, term: 2 });
    expect(server.ready().rejectedReads).toEqual([{ readId: 1, reason: "leadershipLost" }]);
  });
});

test("a candidate yields to a better log in each of its elections", () => {
  const server = bareServer();
  for (const now of [0, 1_000]) {
    server.now = now;
    startElection(server, { isTransfer: false });
    server.backoff.yieldToBetterLog(server);
    expect(server.electionDeadline).toBe(now + 225 + 300);
  }
});

test("no output is left after the outputs were taken", () => {
  const server = bareServer();
  startElection(server, { isTransfer: false });
  server.takeOutput();
  expect(Object.values(server.takeOutput()).flat()).toEqual([undefined, undefined]);
});

describe("the server stops", () => {
  test("at a configuration entry that it cannot read", () => {
    expect(() => bareServer().append([{ ...entryOf(1, 1), kind: "configuration" }])).toThrow(
      new InvariantViolation("entry 1 of kind configuration does not contain one"),
    );
  });

  test("if it has lost every configuration", () => {
    const server = bareServer();
    server.configurations.truncateFrom(0);
    expect(() => server.configuration).toThrow(
      new InvariantViolation("the configuration of the log is missing"),
    );
  });
});
