// Tests the timing fields in a server's status, and the text returned by `explain()`.
import { describe, expect, test } from "vitest";
import {
  acknowledgement,
  configurationEntry,
  following,
  heartbeat,
  leading,
  threeVoters,
  tickAfter,
} from "./rules/situations.ts";
import { LoneServer } from "./support/lone-server.ts";

test("a follower's state age is the time since it last heard from the leader", () => {
  const server = following();
  server.now = 100;
  server.tell(heartbeat);
  expect(server.raft.status(130)).toMatchObject({
    leaderHeardMsAgo: 30,
    stateAgeMs: 30,
    transferringTo: undefined,
    peers: [],
  });
});

test("a leader's state age is the time since it last heard from a majority", () => {
  const server = leading();
  server.now += 10;
  server.tell(acknowledgement(server, "n2"));
  expect(server.raft.status(server.now + 30)).toMatchObject({
    leaderHeardMsAgo: undefined,
    stateAgeMs: 30,
    peers: [
      { id: "n2", lastContactMs: 30, silentMs: 30 },
      { id: "n3", lastContactMs: 40, silentMs: 40 },
    ],
  });
});

test("a leader reports the target of its leadership transfer", () => {
  const { raft } = leading();
  raft.transferLeadership("n3");
  expect(raft.status().transferringTo).toBe("n3");
});

describe("the contact timeout includes", () => {
  test("any pause that the leader has announced", () => {
    const server = following();
    server.tell({ ...heartbeat, nextWithinMs: 250 });
    expect(server.raft.status().contactTimeoutMs).toBe(300 + 200);
  });

  test("the period during which an idle leader doesn't ask for responses", () => {
    const server = leading({ members: ["n1", "n2"], timing: { adaptive: true } });
    for (let round = 2; round <= 11; round++) {
      tickAfter(server, 50);
      server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round });
    }
    expect(server.raft.status().contactTimeoutMs).toBe(300 + 250);
  });
});

test("a learner that responds from a new store is assumed to have an empty log", () => {
  const server = leading({ configuration: { voters: ["n1", "n2"], learners: ["n3"] } });
  const response = { type: "heartbeatResponse", from: "n3", term: 1 } as const;
  const learner = () => server.raft.status().peers.find(({ id }) => id === "n3");
  server.tell({ ...response, round: 1 }, "old");
  expect(learner()).toMatchObject({ mode: "replicate", matchIndex: 1 });
  tickAfter(server, 50);
  server.tell({ ...response, round: 2 }, "new");
  expect(learner()).toMatchObject({ mode: "probe", matchIndex: 0 });
});

describe("explain()", () => {
  test("returns a single line for a leader that has committed everything", () => {
    expect(leading().raft.explain()).toBe(
      'Node "n1" is the leader in term 1 and has committed 1 of 1 entries.',
    );
  });

  test("says what a voter that lost its store is waiting for", () => {
    const records = [{ id: "n1", incarnation: "old" }];
    const log = [configurationEntry(1, { ...threeVoters, records })];
    expect(new LoneServer({ log, term: 1, incarnation: "new" }).raft.explain()).toBe(
      'Node "n1" restarted with a different store from the one it voted with, ' +
        "and is waiting for a leader to readmit it.",
    );
  });

  test("lists both majorities and all voters for a candidate in a joint configuration", () => {
    const joint = { voters: ["n1"], outgoing: threeVoters.voters, learners: [] };
    const { raft } = new LoneServer({ log: [configurationEntry(1, joint)], term: 1 });
    raft.campaign();
    expect(raft.explain()).toBe(
      'Node "n1" is requesting pre-votes for term 2 and needs 2 of 3 old and 1 of 1 new votes.\n' +
        "Granted: n1. Rejected: none. No response: n2, n3.",
    );
  });

  test("doesn't list a candidate as unresponsive while it's persisting its own vote", () => {
    const { raft } = new LoneServer({ protection: { preVote: false } });
    raft.campaign();
    expect(raft.explain()).toBe(
      'Node "n1" is requesting votes for term 1 and needs 2 of 3 votes.\n' +
        "Granted: none. Rejected: none. No response: n2, n3.",
    );
  });
});
