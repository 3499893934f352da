// Tests nodes that come back with an empty disk, a disk that has lost entries or a different member
// list. Also covers automatic promotion and reads on followers.
import { memoryDisk } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { membersOf, TestCluster, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

async function withWords(
  words: readonly string[],
): Promise<{ leaderId: string; others: readonly string[] }> {
  cluster = await TestCluster.started(3);
  const leaderId = await cluster.elect();
  for (const text of words) {
    const written = cluster.node(leaderId).propose(word(text));
    await cluster.clock.run(20);
    await written;
  }
  return { leaderId, others: cluster.ids.filter((id) => id !== leaderId) };
}

async function wipe(id: string): Promise<WordList> {
  await cluster.node(id).close({ timeoutMs: 0 });
  cluster.disks.set(id, memoryDisk());
  const machine = new WordList();
  await cluster.start(id, { stateMachine: machine });
  return machine;
}

test("P55 a node whose disk was replaced catches up and becomes a voter again", async () => {
  const { leaderId, others } = await withWords(["a", "b"]);
  const machine = await wipe(others[0] ?? "");
  await cluster.clock.run(2_000);
  expect(machine.words).toEqual(["a", "b"]);
  const { configuration } = cluster.node(leaderId).currentStatus();
  expect(configuration.voters.toSorted()).toEqual(cluster.ids);
});

test("P55 two wiped nodes out of three don't bootstrap a new cluster", async () => {
  const { leaderId, others } = await withWords(["a"]);
  await cluster.node(leaderId).close({ timeoutMs: 0 });
  for (const id of others) await wipe(id);
  await cluster.clock.run(5_000);
  for (const id of others) {
    expect(cluster.node(id).currentStatus()).toMatchObject({ term: 0, lastIndex: 0 });
  }
});

test("P12 a node that lost acknowledged entries stops with an error and doesn't vote", async () => {
  const { others } = await withWords(["a", "b", "c"]);
  const [victim = ""] = others;
  await cluster.node(victim).close({ timeoutMs: 0 });
  const disk = cluster.disks.get(victim);
  disk?.entries.splice(2);
  await cluster.start(victim);
  await cluster.clock.run(200);
  const failed = await rejectionOf(cluster.node(victim).query("all", { consistency: "stale" }));
  expect(failed).toMatchObject({
    code: "QUORATE_LOG_CORRUPT",
    hint: expect.stringContaining("Check the disk, move the data directory aside"),
  });
  expect(cluster.node(victim).currentStatus().state).toBe("failed");
});

test.each([
  ["fewer members", ["n1"]],
  ["different members", ["n1", "n9"]],
  ["only unknown nodes", ["n8", "n9"]],
])("a member that restarts listing %s stays in its cluster", async (_title, voters) => {
  await withWords(["a"]);
  const { clusterId } = cluster.node("n1");
  await cluster.node("n1").close({ timeoutMs: 0 });
  const machine = new WordList();
  await cluster.start("n1", { members: membersOf(voters), stateMachine: machine });
  await cluster.clock.run(2_000);
  expect(machine.words).toEqual(["a"]);
  expect(cluster.node("n1").currentStatus()).toMatchObject({
    clusterId,
    configuration: { voters: cluster.ids },
  });
});

test("a learner added with promotes: true is promoted automatically", async () => {
  cluster = new TestCluster(4);
  const initialVoters = { voters: ["n1", "n2", "n3"], learners: [] };
  for (const id of cluster.ids) {
    await cluster.start(id, { members: membersOf(initialVoters.voters) });
  }
  const leader = cluster.node(await cluster.elect());
  const added = leader.changeMembership([
    { type: "addLearner", id: "n4", address: "host:1", promotes: true },
  ]);
  await cluster.clock.run(500);
  await added;
  const { configuration } = leader.currentStatus();
  expect(configuration.voters).toContain("n4");
  expect(configuration.records).toContainEqual(
    expect.objectContaining({ id: "n4", address: "host:1" }),
  );
});

test("a follower serves a linearizable read after checking with the leader", async () => {
  const { leaderId, others } = await withWords(["a"]);
  const written = cluster.node(leaderId).propose(word("b"));
  await cluster.clock.run(20);
  await written;
  const results = others.map((id) => cluster.node(id).query("all", { forward: true }));
  await cluster.clock.run(50);
  for (const result of await Promise.all(results)) {
    expect(result).toMatchObject({ result: ["a", "b"], consistency: "linearizable" });
  }
});

test("a follower's read fails if it can't reach any leader", async () => {
  const { others } = await withWords(["a"]);
  cluster.isolate(others[0] ?? "");
  const read = rejectionOf(cluster.node(others[0] ?? "").query("all", { forward: true }));
  await cluster.clock.run(3_000);
  expect(await read).toMatchObject({ code: "QUORATE_NO_LEADER", outcome: "none", retryable: true });
});
