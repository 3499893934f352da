// Single-input tests for membership changes, covering preconditions, joint configurations and
// removed members.
import { describe, expect, test } from "vitest";
import type { ChangeRequest } from "../../src/index.ts";
import { bytes, LoneServer } from "../support/lone-server.ts";
import {
  acknowledgement,
  append,
  appendsTo,
  configurationEntry,
  elected,
  following,
  leading,
  step,
  takeEvents,
  threeVoters,
} from "./situations.ts";

const removeN3 = { changes: [{ type: "remove", id: "n3" }] } as const;

function addVoters(...ids: readonly string[]): ChangeRequest {
  return {
    changes: ids.flatMap((id) => [
      { type: "addLearner", id },
      { type: "promote", id },
    ]),
  };
}

describe("a change", () => {
  const rejected = { accepted: false, leaderId: "n1" };

  test("with an expectedIndex is only accepted if it matches the current configuration", () => {
    const { raft } = leading();
    expect(raft.proposeConfiguration({ ...removeN3, expectedIndex: 1 })).toStrictEqual({
      ...rejected,
      reason: "configurationChanged",
    });
    expect(raft.proposeConfiguration({ ...removeN3, expectedIndex: 0 }).accepted).toBe(true);
  });

  test("that adds a voter directly treats it as lagging by the whole log", () => {
    const server = leading({ limits: { maxPromotionLag: 1 } });
    server.raft.propose(bytes("x"));
    expect(server.raft.proposeConfiguration(addVoters("n4"))).toEqual({
      ...rejected,
      reason: "notCaughtUp",
      id: "n4",
    });
  });

  test("doesn't rely on a voter that has never responded to this leader", () => {
    const server = new LoneServer();
    server.elect();
    server.tell(acknowledgement(server, "n3"));
    const result = server.raft.proposeConfiguration(removeN3);
    expect(result).toEqual({ ...rejected, reason: "awaitingVoters" });
    server.tell(acknowledgement(server, "n2"));
    expect(server.raft.proposeConfiguration(removeN3)).toMatchObject({ accepted: true });
  });

  test("doesn't rely on the voters it adds to reach a quorum", () => {
    const result = leading().raft.proposeConfiguration(addVoters("n4", "n5", "n6"));
    expect(result).toEqual({ ...rejected, reason: "wouldLoseQuorum" });
  });

  test("doesn't rely on a voter that has just responded from a different store", () => {
    const records = [{ id: "n2", incarnation: "old" }];
    const server = new LoneServer({ configuration: { ...threeVoters, records } });
    server.elect();
    server.tell(acknowledgement(server, "n2"), "old");
    server.now += 1;
    server.tell(acknowledgement(server, "n2"), "new");
    expect(server.raft.proposeConfiguration(removeN3)).toEqual({
      ...rejected,
      reason: "wouldLoseQuorum",
    });
  });

  test("immediately commits entries that the new majority already has", () => {
    const server = leading({ members: ["n1", "n3"] });
    server.raft.propose(bytes("x"));
    server.messages();
    server.raft.proposeConfiguration(removeN3);
    expect(server.raft.status().commitIndex).toBe(2);
  });
});

describe("a joint configuration", () => {
  test("keeps exactly one record for each demoted or removed voter", () => {
    const records = [
      { id: "n2", address: "two" },
      { id: "n3", address: "three" },
    ];
    const { raft } = leading({ configuration: { ...threeVoters, records } });
    raft.proposeConfiguration({ changes: [{ type: "demote", id: "n2" }, ...removeN3.changes] });
    expect(raft.status().configuration).toEqual({
      voters: ["n1"],
      learners: ["n2"],
      outgoing: threeVoters.voters,
      records,
    });
  });

  test("isn't finalized by a new leader until it has committed in its own term", () => {
    const joint = { voters: ["n1", "n2", "n4"], learners: [], outgoing: threeVoters.voters };
    const server = following();
    server.tell({ ...append, entries: [configurationEntry(1, joint)], leaderCommit: 1 });
    server.elect();
    expect(server.raft.status()).toMatchObject({ role: "leader", configurationIndex: 1 });
    server.tell(acknowledgement(server, "n2"));
    expect(server.raft.status().configurationIndex).toBe(3);
  });
});

describe("a removed member isn't sent the entry that removes it", () => {
  test("if it has never accepted any entries", () => {
    const server = elected();
    server.tell(acknowledgement(server, "n2"));
    server.raft.proposeConfiguration(removeN3);
    server.messages();
    expect(appendsTo("n3", server.tell(acknowledgement(server, "n2")))).toEqual([]);
  });

  test("if the entries it's missing are no longer cached", () => {
    const server = leading({ limits: { maxCachedBytes: 1 } });
    server.raft.propose(bytes("x"));
    server.raft.proposeConfiguration(removeN3);
    server.messages();
    server.tell(acknowledgement(server, "n2", 2));
    expect(appendsTo("n3", server.tell(acknowledgement(server, "n2", 3)))).toEqual([]);
  });

  test("if it has since been added back", () => {
    const server = leading();
    server.raft.proposeConfiguration(removeN3);
    server.messages();
    step(server, acknowledgement(server, "n2"));
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n3" }] });
    server.messages();
    expect(appendsTo("n3", server.tell(acknowledgement(server, "n2")))).toEqual([]);
  });
});

test("a caught-up learner isn't promoted unless a promotion was requested", () => {
  const records = [{ id: "n4", address: "four" }];
  const { raft } = leading({ configuration: { ...threeVoters, learners: ["n4"], records } });
  expect(raft.status().configuration.learners).toEqual(["n4"]);
});

test("a leader that readmits itself as a learner steps down on commit and reports why", () => {
  const server = leading();
  server.raft.proposeConfiguration({
    changes: [{ type: "readmit", id: "n1", incarnation: "new" }],
  });
  server.messages();
  for (const peer of ["n2", "n3"]) step(server, acknowledgement(server, peer));
  const detail = expect.stringMatching(/"n1" is not a voter .* index 2/);
  expect(takeEvents(server, "steppedDown")).toEqual([
    { type: "steppedDown", term: 1, reason: "removed", detail },
  ]);
});
