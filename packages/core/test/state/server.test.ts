// Tests a server's state transitions, separately from the rules that trigger them.
import { describe, expect, test } from "vitest";
import { InvariantViolation } from "../../src/index.ts";
import { startElection } from "../../src/rules/election.ts";
import { heartbeat, leading, step } from "../rules/situations.ts";
import { bareServer } from "../support/bare-server.ts";
import { entryOf } from "../support/lone-server.ts";

describe("a leader that sees a higher term", () => {
  test("reports both the old and the new term", () => {
    const server = leading();
    step(server, { ...heartbeat, term: 4 });
    expect(server.ready().events).toContainEqual({
      type: "steppedDown",
      term: 1,
      reason: "higherTerm",
      detail: expect.stringMatching(/in term 4, .* term 1$/),
    });
  });

  test("rejects its own reads, without mistaking a follower's request for one of them", () => {
    const server = leading();
    server.raft.readIndex();
    step(server, { type: "readIndexRequest", from: "n3", term: 1, requestId: 77 });
    step(server, { ...heartbeat, term: 2 });
    expect(server.ready().rejectedReads).toEqual([{ readId: 1, reason: "leadershipLost" }]);
  });
});

test("a candidate yields to a more up-to-date log again in each new election", () => {
  const server = bareServer();
  for (const now of [0, 1_000]) {
    server.now = now;
    startElection(server, { isTransfer: false });
    server.backoff.yieldToBetterLog(server);
    expect(server.electionDeadline).toBe(now + 225 + 300);
  }
});

test("takeOutput leaves no output behind", () => {
  const server = bareServer();
  startElection(server, { isTransfer: false });
  server.takeOutput();
  expect(Object.values(server.takeOutput()).flat()).toEqual([undefined, undefined]);
});

describe("the server stops", () => {
  test("if it can't decode a configuration entry", () => {
    expect(() => bareServer().append([{ ...entryOf(1, 1), kind: "configuration" }])).toThrow(
      new InvariantViolation("configuration entry 1 doesn't contain a valid configuration"),
    );
  });

  test("if it has no configuration left", () => {
    const server = bareServer();
    server.configurations.truncateFrom(0);
    expect(() => server.configuration).toThrow(
      new InvariantViolation("the current configuration is missing"),
    );
  });
});
