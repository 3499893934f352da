// Tests how a leader handles responses from a store other than the recorded one, and what a server
// reports about its own store. A store is a server's persistent state, identified by its
// incarnation.
import { describe, expect, test } from "vitest";
import { logOf, LoneServer } from "../support/lone-server.ts";

const voters = ["n1", "n2", "n3"];
const records = voters.map((id) => ({ id, incarnation: `${id} a` }));
const configuration = { voters, learners: ["n4"], records };
const stored = { type: "appendResponse", term: 1, accepted: true, matchIndex: 1 } as const;
const echo = (from: string, round = 1) =>
  ({ type: "heartbeatResponse", from, to: "n1", term: 1, round }) as const;
const peerOf = (server: LoneServer, peer: string) =>
  server.raft.status().peers.find(({ id }) => id === peer);

/**
 * Returns leader n1 after the recorded stores of n2 and n3 have acknowledged its first entry. n4 is
 * a learner.
 */
function leader(): LoneServer {
  const protection = { checkQuorum: false };
  const server = new LoneServer({ incarnation: "n1 a", configuration, protection });
  server.elect(new Map(records.map(({ id, incarnation }) => [id, incarnation])));
  for (const from of ["n2", "n3"]) server.tell({ ...stored, from }, `${from} a`);
  return server;
}

test.each([
  ["n1 a", { handled: false, reason: "lostEntries" }],
  ["n1 b", { handled: true }],
  [undefined, { handled: true }],
])("only the recorded store reports lost committed entries: %s", (incarnation, result) => {
  const { raft } = new LoneServer(incarnation === undefined ? {} : { incarnation, configuration });
  const header = { from: "n2", to: "n1", term: 1 };
  const heartbeat = { type: "heartbeatRequest", ...header, commitIndex: 1, round: 1 } as const;
  expect(raft.step(heartbeat, 0)).toEqual(result);
});

describe("a voter's response from an unexpected store", () => {
  test("is ignored every time, but only reported once", () => {
    const { raft, now } = leader();
    const respond = () => raft.step({ ...echo("n2"), incarnation: "n2 b" }, now);
    const ignored = { handled: false, reason: "incarnationMismatch" };
    expect([respond(), respond()]).toEqual([ignored, ignored]);
    expect(raft.ready().events.filter(({ type }) => type === "incarnationChanged")).toEqual([
      { type: "incarnationChanged", peer: "n2", incarnation: "n2 b", expected: "n2 a" },
    ]);
  });

  test("shows in the status, but isn't a replacement if the recorded store responds", () => {
    const server = leader();
    server.now += 1;
    server.tell(echo("n2"), "n2 b");
    expect(server.raft.explain()).toMatch(/"n2" .* different store .* until it is readmitted/);
    server.tell(echo("n2"), "n2 a");
    expect(server.raft.explain()).not.toContain("different store");
    expect(peerOf(server, "n2")?.mismatchedIncarnation).toBe("n2 b");
  });

  test("isn't treated as a replacement if it has no incarnation", () => {
    const server = leader();
    server.now += 1;
    server.tell(echo("n2"));
    expect(server.raft.explain()).not.toContain("different store");
  });

  test("doesn't cause an unrelated membership change to reset the voter's progress", () => {
    const server = leader();
    server.tell(echo("n2"), "n2 b");
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n5" }] });
    expect(server.raft.status().configurationIndex).toBe(2);
    expect(peerOf(server, "n2")).toMatchObject({ matchIndex: 1, mismatchedIncarnation: "n2 b" });
  });

  test.each([
    { silentMs: 299, pauseMs: 0, isVoter: true },
    { silentMs: 300, pauseMs: 0, isVoter: false },
    { silentMs: 399, pauseMs: 100, isVoter: true },
    { silentMs: 400, pauseMs: 100, isVoter: false },
  ])(
    "after $silentMs ms of silence and a $pauseMs ms pause leaves it a voter: $isVoter",
    ({ silentMs, pauseMs, isVoter }) => {
      const server = leader();
      server.raft.expectPause(pauseMs, server.now);
      server.now += silentMs;
      server.tell(echo("n3"), "n3 a");
      server.tell(echo("n2"), "n2 b");
      expect(server.raft.status().configuration.voters.includes("n2")).toBe(isVoter);
    },
  );
});

test("a store that is readmitted before its first response is assumed to have no entries", () => {
  const server = leader();
  const readmission = { type: "readmit", id: "n2", incarnation: "n2 b" } as const;
  server.raft.proposeConfiguration({ changes: [readmission] });
  server.messages();
  server.tell({ ...stored, from: "n3", matchIndex: 2 }, "n3 a");
  expect(server.raft.status().configuration.voters).toEqual(["n1", "n3"]);
  expect(peerOf(server, "n2")).toMatchObject({ mode: "probe", matchIndex: 0 });
});

describe("a learner without a recorded store", () => {
  const stale = { handled: false, reason: "staleResponse" };

  /**
   * Returns a leader in heartbeat round 2. The learner's store, "n4 a", has confirmed round 1 and
   * acknowledged the first entry.
   */
  function leaderOfLearner(): LoneServer {
    const server = leader();
    server.tell(echo("n4"), "n4 a");
    server.tell({ ...stored, from: "n4" }, "n4 a");
    server.wait(50);
    return server;
  }

  test("keeps its position in the log when it first reports its incarnation", () => {
    const server = leader();
    const probe = { type: "appendRequest", to: "n4", prevLogIndex: 0 };
    expect(server.tell(echo("n4"), "n4 a")).toMatchObject([probe]);
  });

  test("keeps its progress when it's promoted and its store is recorded", () => {
    const server = leaderOfLearner();
    server.raft.proposeConfiguration({ changes: [{ type: "promote", id: "n4" }] });
    expect(server.raft.status().configuration.voters).toContain("n4");
    expect(peerOf(server, "n4")?.matchIndex).toBe(1);
  });

  test("keeps its last contact time when another member is added", () => {
    const server = leaderOfLearner();
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n5" }] });
    expect(peerOf(server, "n4")?.lastContactMs).toBe(50);
  });

  test("has its progress reset if a different store responds to a new round", () => {
    const server = leaderOfLearner();
    expect(peerOf(server, "n4")?.matchIndex).toBe(1);
    server.tell(echo("n4", 2), "n4 b");
    expect(peerOf(server, "n4")?.matchIndex).toBe(0);
  });

  test.each([
    ["is already confirmed", 1],
    ["hasn't started", 3],
  ])("keeps its progress if a different store responds to a round that %s", (_, round) => {
    const server = leaderOfLearner();
    const response = { ...echo("n4", round), incarnation: "n4 b" };
    expect(server.raft.step(response, server.now)).toEqual(stale);
    expect(peerOf(server, "n4")?.matchIndex).toBe(1);
  });

  test("can't respond to a round that started before it was added", () => {
    const { raft, now } = leader();
    raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n5" }] });
    expect(raft.step({ ...echo("n5"), incarnation: "n5 a" }, now)).toEqual(stale);
  });
});

test("a demoted leader that promotes itself before stepping down records its own store", () => {
  const server = new LoneServer({ incarnation: "n1 a", log: logOf(1), term: 1 });
  const { raft } = server;
  const store = (matchIndex: number) => {
    for (const from of ["n2", "n3"]) {
      raft.step({ ...stored, from, to: "n1", term: 2, matchIndex }, server.now);
    }
  };
  server.elect();
  store(2);
  raft.proposeConfiguration({ changes: [{ type: "demote", id: "n1" }] });
  server.messages();
  store(3);
  raft.proposeConfiguration({ changes: [{ type: "promote", id: "n1" }] });
  expect(raft.status().configuration.records).toEqual([{ id: "n1", incarnation: "n1 a" }]);
});

test("a heartbeat only includes the recipient's incarnation once that store has responded", () => {
  const server = leader();
  const heartbeats = server.wait(server.raft.nextDeadline() - server.now);
  const named = heartbeats.filter((heartbeat) => "matchIncarnation" in heartbeat);
  expect(heartbeats.map(({ to }) => to)).toEqual(["n2", "n3", "n4"]);
  expect(named).toMatchObject([{ matchIncarnation: "n2 a" }, { matchIncarnation: "n3 a" }]);
});
