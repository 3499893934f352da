// Tests membership changes in a running cluster.
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { membersOf, TestCluster, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

const initialVoters = { voters: ["n1", "n2", "n3"], learners: [] };

/** Starts three initial voters and a spare node, n4, that isn't a member yet. */
async function withSpareNode(): Promise<{ readonly leaderId: string; readonly machine: WordList }> {
  cluster = new TestCluster(4);
  const machine = new WordList();
  for (const id of ["n1", "n2", "n3"]) {
    await cluster.start(id, { members: membersOf(initialVoters.voters) });
  }
  await cluster.start("n4", { members: membersOf(initialVoters.voters), stateMachine: machine });
  const leaderId = await cluster.elect();
  await cluster.clock.run(60);
  return { leaderId, machine };
}

test("a new node joins as a learner, catches up and is promoted to voter", async () => {
  const { leaderId, machine } = await withSpareNode();
  const leader = cluster.node(leaderId);
  const written = leader.propose(word("before"));
  const added = leader.changeMembership([{ type: "addLearner", id: "n4" }]);
  await cluster.clock.run(100);
  await written;
  expect((await added).configuration).toMatchObject({
    voters: ["n1", "n2", "n3"],
    learners: ["n4"],
  });
  expect(machine.words).toEqual(["before"]);

  const promoted = leader.changeMembership([{ type: "promote", id: "n4" }]);
  await cluster.clock.run(100);
  expect((await promoted).configuration).toMatchObject({
    voters: ["n1", "n2", "n3", "n4"],
    learners: [],
  });
  expect(cluster.node("n4").currentStatus().configuration.voters).toContain("n4");
});

test("a leader that removes itself sees the change succeed, and a peer takes over", async () => {
  const { leaderId } = await withSpareNode();
  const removed = cluster.node(leaderId).changeMembership([{ type: "remove", id: leaderId }]);
  await cluster.clock.run(500);
  expect((await removed).configuration.voters).not.toContain(leaderId);
  expect(await cluster.elect()).not.toBe(leaderId);
});

test("restarted nodes use the configuration in the log, not the members option", async () => {
  const { leaderId } = await withSpareNode();
  const changed = cluster.node(leaderId).changeMembership([{ type: "addLearner", id: "n4" }]);
  await cluster.clock.run(100);
  await changed;
  for (const id of cluster.ids) await cluster.node(id).close({ timeoutMs: 0 });
  for (const id of cluster.ids) {
    await cluster.start(id, { members: membersOf(initialVoters.voters) });
  }
  for (const id of cluster.ids) {
    expect(cluster.node(id).currentStatus().configuration).toMatchObject({
      ...initialVoters,
      learners: ["n4"],
    });
  }
});

test("a rejected change has a reason, and an undecided one has an unknown outcome", async () => {
  const { leaderId } = await withSpareNode();
  const leader = cluster.node(leaderId);
  expect(await rejectionOf(leader.changeMembership([{ type: "promote", id: "n4" }]))).toMatchObject(
    {
      code: "QUORATE_CHANGE_REJECTED",
      message: expect.stringContaining('"n4" is not a learner'),
    },
  );
  cluster.isolate(leaderId);
  const unknown = rejectionOf(leader.changeMembership([{ type: "addLearner", id: "n4" }]));
  expect(
    await rejectionOf(leader.changeMembership([{ type: "addLearner", id: "n5" }])),
  ).toMatchObject({
    code: "QUORATE_CHANGE_REJECTED",
    details: { reason: "changeInProgress" },
    retryable: true,
    outcome: "none",
  });
  await cluster.clock.run(500);
  expect(await unknown).toMatchObject({ outcome: "unknown" });
  const isFollower = (id: string) => cluster.node(id).currentStatus().role !== "leader";
  const follower = cluster.node(cluster.ids.find((id) => id !== leaderId && isFollower(id)) ?? "");
  expect(await rejectionOf(follower.changeMembership([]))).toMatchObject({
    code: expect.stringMatching(/NOT_LEADER|NO_LEADER/),
  });
});

test("a removed member stays a peer so it can be told, and is forgotten once stopped", async () => {
  cluster = new TestCluster(3);
  const peers = new Map<string, readonly string[]>();
  for (const id of cluster.ids) {
    const transport = cluster.network.transport(id);
    const setPeers: typeof transport.setPeers = (directory) => {
      peers.set(id, [...directory.keys()]);
      transport.setPeers(directory);
    };
    const { maxMessageBytes } = transport;
    await cluster.start(id, {
      raft: { electionTimeoutMs: [150, 300] },
      transport: {
        maxMessageBytes,
        setPeers,
        send: (message) => transport.send(message),
        start: (receiver) => transport.start(receiver),
        close: () => transport.close(),
      },
    });
  }
  const leaderId = await cluster.elect();
  const removed = cluster.ids.find((id) => id !== leaderId) ?? "";
  const change = cluster.node(leaderId).changeMembership([{ type: "remove", id: removed }]);
  await cluster.clock.run(20);
  await change;
  await cluster.clock.run(270);
  expect(peers.get(leaderId)).toContain(removed);
  expect(cluster.node(removed).currentStatus().isRemoved).toBe(true);
  await cluster.node(removed).close({ timeoutMs: 0 });
  await cluster.clock.run(11_000);
  expect(peers.get(leaderId)).not.toContain(removed);
});
