// Tests how a server behaves while its driver has suspended it.
import { expect, test } from "vitest";
import { LoneServer } from "../support/lone-server.ts";

function timeOut(server: LoneServer) {
  return server.wait(server.raft.nextDeadline() - server.now);
}

test("a suspended server stops campaigning and doesn't start again until it's resumed", () => {
  const server = new LoneServer({});
  timeOut(server);
  server.raft.suspend();
  expect(server.raft.explain(server.now)).toContain('"n1" is suspended');
  expect(timeOut(server)).toEqual([]);
  server.raft.resume();
  expect(timeOut(server)).toMatchObject([{ type: "preVoteRequest" }, { type: "preVoteRequest" }]);
});

test("a suspended leader steps down", () => {
  const server = new LoneServer({ protection: { preVote: false } });
  timeOut(server);
  server.tell({ type: "voteResponse", from: "n2", term: 1, granted: true });
  server.raft.suspend();
  expect(server.raft.ready().events).toContainEqual({
    type: "steppedDown",
    term: 1,
    reason: "suspended",
    detail: expect.stringContaining("suspended"),
  });
});
