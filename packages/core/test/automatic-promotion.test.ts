// Tests that a leader automatically promotes a learner that was added with `promotes`.
import { describe, expect, test } from "vitest";
import { LoneServer } from "./support/lone-server.ts";

const add = { type: "addLearner", id: "n4", promotes: true } as const;

/**
 * Returns the leader of a three-voter cluster that has committed 20 commands and then added n4 as a
 * learner with `promotes: true`.
 */
function withPromise(): LoneServer {
  const server = new LoneServer({ limits: { maxPromotionLag: 5 } });
  server.elect();
  for (let count = 0; count < 20; count++) server.raft.propose(Uint8Array.of(count));
  acknowledge(server, "n2");
  expect(server.raft.proposeConfiguration({ changes: [add] })).toMatchObject({ accepted: true });
  acknowledge(server, "n2");
  return server;
}

function acknowledge(
  server: LoneServer,
  from: string,
  matchIndex = server.raft.status().lastIndex,
): void {
  server.messages();
  server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex });
}

const voters = (server: LoneServer) => server.raft.status().configuration.voters;

describe("a learner that was added with `promotes`", () => {
  test("is promoted once its lag is within the limit, which clears the flag", () => {
    const server = withPromise();
    acknowledge(server, "n4", 16);
    expect(voters(server)).not.toContain("n4");
    acknowledge(server, "n4", 17);
    expect(voters(server)).toContain("n4");
    expect(server.raft.status().configuration.records).toBeUndefined();
  });

  test("isn't promoted before its first response, however short the log is", () => {
    const server = new LoneServer();
    server.elect();
    acknowledge(server, "n2");
    server.raft.proposeConfiguration({ changes: [add] });
    acknowledge(server, "n2");
    expect(voters(server)).not.toContain("n4");
  });

  test("isn't promoted while it's unresponsive, but is once it comes back", () => {
    const server = withPromise();
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n5" }] });
    acknowledge(server, "n4");
    for (let round = 1; round < 8; round++) {
      server.wait(50);
      for (const from of ["n2", "n3"]) {
        server.tell({ type: "heartbeatResponse", from, term: 1, round });
      }
    }
    acknowledge(server, "n2");
    expect(voters(server)).not.toContain("n4");
    acknowledge(server, "n4");
    expect(voters(server)).toContain("n4");
  });

  test("is promoted by the next leader, which finds the flag in its log", () => {
    const server = withPromise();
    const log = server.disk;
    const next = new LoneServer({ log, term: 1, limits: { maxPromotionLag: 5 } });
    next.elect();
    next.tell({ type: "appendResponse", from: "n2", term: 2, accepted: true, matchIndex: 22 + 1 });
    next.tell({ type: "appendResponse", from: "n4", term: 2, accepted: true, matchIndex: 22 + 1 });
    expect(voters(next)).toContain("n4");
  });

  test("isn't promoted while another membership change is in progress", () => {
    const server = withPromise();
    server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n5" }] });
    acknowledge(server, "n4");
    expect(voters(server)).not.toContain("n4");
    acknowledge(server, "n2");
    expect(voters(server)).toContain("n4");
  });
});

test("a learner that was added without `promotes` stays a learner", () => {
  const server = new LoneServer();
  server.elect();
  acknowledge(server, "n2");
  server.raft.proposeConfiguration({ changes: [{ type: "addLearner", id: "n4" }] });
  acknowledge(server, "n2");
  acknowledge(server, "n4");
  server.wait(100);
  expect(voters(server)).not.toContain("n4");
});
