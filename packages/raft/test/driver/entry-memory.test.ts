// A node frees its large entries, but only if nothing else could still be using them.

import { keepingNoBytes } from "@quorate/contracts/adapter-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import type { TestOptions } from "../support/cluster.ts";
import { FreeingCluster, largeCommand, NameList } from "../support/freeing-cluster.ts";

const names = ["a", "b", "c", "d", "e", "f"];

async function started(optionsOf: (cluster: FreeingCluster, id: string) => TestOptions) {
  const cluster = new FreeingCluster(3);
  onTestFinished(() => cluster.close());
  for (const id of cluster.ids) await cluster.start(id, optionsOf(cluster, id));
  const leader = cluster.node(await cluster.elect());
  const proposeAll = async () => {
    for (const name of names) await cluster.clock.settle(leader.propose(largeCommand(name)));
    await cluster.clock.run(500);
  };
  return { cluster, leader, proposeAll };
}

test("the leader and its followers free large commands after applying them", async () => {
  const { cluster, proposeAll } = await started(() => ({}));
  await proposeAll();
  expect(cluster.freedCount).toBe(3 * names.length);
  for (const node of cluster.nodes.values()) {
    expect((await cluster.clock.settle(node.query("all", { forward: true }))).result).toEqual(
      names,
    );
  }
});

test("the caller's own array is never freed", async () => {
  const { cluster, leader, proposeAll } = await started(() => ({}));
  const command = new Uint8Array(largeCommand("mine"));
  await cluster.clock.settle(leader.propose(command));
  await proposeAll();
  expect(command).toHaveLength(200_000);
});

test.each<[string, Parameters<typeof started>[0]]>([
  ["the storage may keep them", (cluster, id) => ({ storage: cluster.storage(id) })],
  ["the transport may keep them", (cluster, id) => ({ transport: cluster.transport(id) })],
  [
    "the state machine shares them",
    () => ({ stateMachine: Object.assign(new NameList(), { zeroCopy: true }) }),
  ],
])("no entries are freed if %s", async (_, optionsOf) => {
  const { cluster, proposeAll } = await started(optionsOf);
  await proposeAll();
  expect(cluster.written).toHaveLength(3 * names.length);
  expect(cluster.freedCount).toBe(0);
});

test("no entries are freed once a running adapter has been patched", async () => {
  const storages: ReturnType<FreeingCluster["storage"]>[] = [];
  const { cluster, proposeAll } = await started((own, id) => {
    const storage = keepingNoBytes(own.storage(id));
    storages.push(storage);
    return { storage };
  });
  for (const storage of storages) storage.write = storage.write.bind(storage);
  await proposeAll();
  expect(cluster.freedCount).toBe(0);
});

test("an adapter that was only patched for a while can keep what it saw", async () => {
  const storages: ReturnType<FreeingCluster["storage"]>[] = [];
  const { cluster, leader, proposeAll } = await started((own, id) => {
    const storage = keepingNoBytes(own.storage(id));
    storages.push(storage);
    return { storage };
  });
  const spies = storages.map((storage) => vi.spyOn(storage, "write"));
  // This command is small enough to stay in the log's cache until the later ones evict it.
  await cluster.clock.settle(leader.propose(largeCommand("seen", 20_000)));
  await cluster.clock.run(500);
  const seen = spies.flatMap(({ mock }) => mock.calls.flatMap(([write]) => write.entries));
  for (const spy of spies) spy.mockRestore();
  await proposeAll();
  expect(seen.map(({ data }) => data.length)).toEqual([20_000, 20_000, 20_000]);
});

test("a node stops rather than write a command whose buffer is gone", async () => {
  const { cluster, leader } = await started(() => ({
    stateMachine: Object.assign(new NameList(), { zeroCopy: true }),
  }));
  const command = new Uint8Array(largeCommand("lost"));
  const proposing = leader.propose(command);
  command.buffer.transfer();
  await expect(cluster.clock.settle(proposing)).rejects.toThrow(
    /buffer of log entry \d+ was detached/,
  );
  expect(leader.currentStatus().state).toBe("failed");
  expect(cluster.written).toEqual([]);
});
