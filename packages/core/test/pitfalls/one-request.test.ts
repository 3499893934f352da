// Tests requests that contain several membership changes. The result must not depend on the order
// in which the changes are listed.
import { describe, expect, test } from "vitest";
import type { MembershipChange } from "../../src/index.ts";
import { LoneServer } from "../support/lone-server.ts";

const addLearner = (id: string): MembershipChange => ({ type: "addLearner", id });
const promote = (id: string): MembershipChange => ({ type: "promote", id });
const remove = (id: string): MembershipChange => ({ type: "remove", id });

/** Returns a leader that has committed its first entry. */
function leader(): LoneServer {
  const server = new LoneServer();
  server.elect();
  server.tell({ type: "appendResponse", from: "n2", term: 1, accepted: true, matchIndex: 1 });
  return server;
}

describe("P84 a single request", () => {
  const replacement = [remove("n1"), addLearner("n2"), promote("n2")];

  test.each([
    ["first", replacement],
    ["last", replacement.toReversed()],
  ])("P84 can replace the only voter, with the removal listed %s", (_, changes) => {
    const server = new LoneServer({ members: ["n1"] });
    server.wait(300);
    expect(server.raft.proposeConfiguration({ changes, force: true })).toMatchObject({
      accepted: true,
    });
    expect(server.raft.status().configuration).toEqual({
      voters: ["n2"],
      learners: [],
      outgoing: ["n1"],
    });
  });

  test.each([
    [[remove("n2"), addLearner("n2")]],
    [[remove("n2"), remove("n2")]],
    [[{ type: "demote", id: "n2" } as const, remove("n2")]],
  ])("P84 is rejected if its changes contradict each other: %o", (changes) => {
    for (const listed of [changes, changes.toReversed()]) {
      expect(leader().raft.proposeConfiguration({ changes: listed })).toMatchObject({
        accepted: false,
        reason: "contradictory",
        id: "n2",
      });
    }
  });
});
