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

test("the state of a follower is as old as the last message of its leader", () => {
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

test("the state of a leader is as old as its last contact with a majority", () => {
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

test("a leader shows the target of its transfer", () => {
  const { raft } = leading();
  raft.transferLeadership("n3");
  expect(raft.status().transferringTo).toBe("n3");
});

describe("the contact timeout includes", () => {
  test("the pause that the leader has announced", () => {
    const server = following();
    server.tell({ ...heartbeat, nextWithinMs: 250 });
    expect(server.raft.status().contactTimeoutMs).toBe(300 + 200);
  });

  test("the time in which an idle leader requests no responses", () => {
    const server = leading({ members: ["n1", "n2"], timing: { adaptive: true } });
    for (let round = 2; round <= 11; round++) {
      tickAfter(server, 50);
      server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round });
    }
    expect(server.raft.status().contactTimeoutMs).toBe(300 + 250);
  });
});

test("a learner that responds from a new store starts again with an empty log", () => {
  const server = leading({ configuration: { voters: ["n1", "n2"], learners: ["n3"] } });
  const response = { type: "heartbeatResponse", from: "n3", term: 1 } as const;
  const learner = () => server.raft.status().peers.find(({ id }) => id === "n3");
  server.tell({ ...response, round: 1 }, "old");
  expect(learner()).toMatchObject({ mode: "replicate", matchIndex: 1 });
  tickAfter(server, 50);
  server.tell({ ...response, round: 2 }, "new");
  expect(learner()).toMatchObject({ mode: "probe", matchIndex: 0 });
});

describe("the explanation", () => {
  test("of a leader that has committed everything is one line", () => {
    expect(leading().raft.explain()).toBe("n1 leads term 1. Committed up to 1 of 1.");
  });

  test("of a voter that has lost its store says what it waits for", () => {
    const records = [{ id: "n1", incarnation: "old" }];
    const log = [configurationEntry(1, { ...threeVoters, records })];
    expect(new LoneServer({ log, term: 1, incarnation: "new" }).raft.explain()).toBe(
      "n1 restarted with another store than the one it voted with, " +
        "and waits for a leader to readmit it.",
    );
  });

  test("of a candidate in a joint configuration names both majorities, and all voters", () => {
    const joint = { voters: ["n1"], outgoing: threeVoters.voters, learners: [] };
    const { raft } = new LoneServer({ log: [configurationEntry(1, joint)], term: 1 });
    raft.campaign();
    expect(raft.explain()).toBe(
      "n1 requests pre-votes for term 2: needs 2 of 3 old and 1 of 1 new votes.\n" +
        "Granted: n1. Rejected: none. No response: n2, n3.",
    );
  });

  test("of a candidate that still stores its vote does not list itself as silent", () => {
    const { raft } = new LoneServer({ protection: { preVote: false } });
    raft.campaign();
    expect(raft.explain()).toBe(
      "n1 requests votes for term 1: needs 2 of 3 votes.\n" +
        "Granted: none. Rejected: none. No response: n2, n3.",
    );
  });
});
