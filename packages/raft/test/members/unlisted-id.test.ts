// A node whose `id` isn't in `members` is told so, but can still join a cluster and restart.
import { memoryDisk, memoryLogStorage } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { RaftNode } from "../../src/index.ts";
import { TestCluster, WordList } from "../support/cluster.ts";

const unlisted = 'the `id` "N1" isn\'t one of the names in `members` ("n1", "n2")';

function newCluster(): TestCluster {
  const cluster = new TestCluster(2);
  onTestFinished(() => cluster.close());
  return cluster;
}

test.each([
  { n1: "127.0.0.1:1", n2: "127.0.0.1:2" },
  { n1: { peer: "127.0.0.1:1" }, n2: {} },
])("startup fails if the transport needs an address from %j", async (members) => {
  const starting = RaftNode.start({
    id: "N1",
    members,
    storage: memoryLogStorage(),
    transport: (address) => newCluster().network.listen(address),
    stateMachine: new WordList(),
  });
  await expect(starting).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining(unlisted),
  });
});

test("an unlisted ID doesn't hide another problem with the transport", async () => {
  const starting = RaftNode.start({
    id: "n3",
    members: { n1: "127.0.0.1:1", n2: "127.0.0.1:2" },
    storage: memoryLogStorage(),
    transport() {
      throw new Error("the secret is too short");
    },
    stateMachine: new WordList(),
  });
  await expect(starting).rejects.toThrow("the secret is too short");
});

test.each([
  ["are down", []],
  ["have formed a cluster", ["n1", "n2"]],
])("a node that doesn't need an address explains its wait if the members %s", async (_, ids) => {
  const cluster = newCluster();
  for (const id of ids) await cluster.start(id);
  await cluster.clock.run(2000);
  const node = await cluster.start("N1");
  await expect(cluster.clock.settle(node.ready({ timeoutMs: 5000 }))).rejects.toMatchObject({
    message: expect.stringContaining(unlisted),
    hint: expect.stringContaining("if `id` or `members` is wrong"),
  });
});

test("a node can join and restart without being listed", async () => {
  const cluster = newCluster();
  for (const id of cluster.ids) await cluster.start(id);
  const { leader } = await cluster.roles();
  cluster.disks.set("n3", memoryDisk());
  const joining = await cluster.start("n3");
  await cluster.clock.settle(leader.changeMembership([{ type: "addLearner", id: "n3" }]));
  await cluster.clock.settle(joining.ready());
  await cluster.clock.settle(joining.close());

  const restarted = await cluster.start("n3");
  await cluster.clock.settle(restarted.ready());

  expect(restarted.currentStatus().conditions).toEqual([]);
});
