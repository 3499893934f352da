// Tests how a server finds out about its own removal, and what it does as a result.
import { expect, test } from "vitest";
import { encodeConfiguration } from "../../src/index.ts";
import { entryOf, LoneServer } from "../support/lone-server.ts";

test("a committed removal still applies when a new leader contacts the server", () => {
  const data = encodeConfiguration({ voters: ["n2", "n3"], learners: [] });
  const log = [entryOf(1, 1), { index: 2, term: 1, kind: "configuration", data } as const];
  const server = new LoneServer({ log, term: 1 });
  const heartbeat = { type: "heartbeatRequest", commitIndex: 2, round: 1 } as const;
  server.tell({ ...heartbeat, from: "n2", term: 1 });
  server.tell({ ...heartbeat, from: "n3", term: 2 });
  expect(server.raft.status()).toMatchObject({ leaderId: "n3", isRemoved: true });
});

test.each([
  [0, "voteRequest", 2],
  [2, "preVoteRequest", 1],
])("a removal report turns on pre-vote even if it's disabled (index %d)", (index, type, term) => {
  const server = new LoneServer({ log: [entryOf(1, 1)], term: 1, protection: { preVote: false } });
  server.raft.reportRemoval(index);
  const requests = server.wait(server.raft.nextDeadline() - server.now);
  expect(requests).toMatchObject([
    { type, term },
    { type, term },
  ]);
});

test("a server accepts a removal that replaced its own uncommitted configuration", () => {
  const data = encodeConfiguration({ voters: ["n1", "n2", "n3"], learners: ["n4"] });
  const log = [entryOf(1, 1), { index: 2, term: 1, kind: "configuration", data } as const];
  const server = new LoneServer({ log, term: 1, protection: { preVote: false } });
  server.raft.reportRemoval(2);
  const requests = server.wait(server.raft.nextDeadline() - server.now);
  expect(requests).toMatchObject([{ type: "preVoteRequest" }, { type: "preVoteRequest" }]);
  expect(server.raft.status().isRemoved).toBe(true);
});
