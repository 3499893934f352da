// Frees entries while messages are lost, leaders change, nodes restart and snapshots replace logs.
// Using a freed entry stops the node or damages a command, and either one fails the run.

import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { mulberry } from "@quorate/testkit/random";
import { expect, test } from "vitest";
import { FreeingCluster, largeCommand, NameList } from "../support/freeing-cluster.ts";

async function run(seed: number): Promise<number> {
  const random = mulberry(seed);
  const pick = <Item>(items: readonly Item[]): Item =>
    items[Math.floor(random() * items.length)] as Item;
  const cluster = new FreeingCluster(3, random);
  const { clock, faults, ids } = cluster;
  const start = (id: string) => {
    const stateMachine = new NameList();
    const apply = stateMachine.apply.bind(stateMachine);
    const applySlowly = async (batch: Parameters<typeof apply>[0]) => {
      await new Promise<void>((resolve) => clock.schedule(clock.now() + 40 * random(), resolve));
      return apply(batch);
    };
    if (random() < 0.3) Object.assign(stateMachine, { apply: applySlowly });
    return clock.settle(cluster.start(id, { stateMachine }));
  };
  for (const id of ids) await start(id);
  await cluster.elect();

  const acknowledged: string[] = [];
  const calls: Promise<unknown>[] = [];
  const propose = (id: string) => {
    const name = `command-${calls.length}`;
    const command = largeCommand(name, pick([64, 3000, 30_000, 70_000]));
    const proposing = cluster.node(id).propose(command, { forward: true, timeoutMs: 20_000 });
    calls.push(proposing.then(() => acknowledged.push(name)).catch(() => undefined));
  };
  const actions: ((id: string) => void | Promise<void>)[] = [
    (id: string) =>
      faults.partition(
        [id],
        ids.filter((other) => other !== id),
      ),
    () => faults.heal(),
    () => faults.set({}, { drop: 0.05, duplicate: 0.2, reorder: 0.2, delayMs: [0, 20] }),
    (id: string) =>
      void calls.push(
        cluster
          .node(id)
          .takeSnapshot()
          .catch(() => undefined),
      ),
    async (id: string) => {
      expect(cluster.node(id).currentStatus()).toMatchObject({ state: "running" });
      await clock.settle(cluster.node(id).close({ handOver: false }));
      await start(id);
    },
  ];
  for (let step = 0; step < 40; step += 1) {
    await pick(actions)(pick(ids));
    for (let count = pick([0, 1, 8]); count > 0; count -= 1) propose(pick(ids));
    await clock.run(pick([1, 30, 700]));
  }
  faults.heal();
  await clock.settle(Promise.all(calls));
  await clock.run(10_000);

  const lists: (readonly string[])[] = [];
  for (const id of ids) {
    lists.push((await clock.settle(cluster.node(id).query("all", { forward: true }))).result);
  }
  const [list = []] = lists;
  expect(lists).toEqual([list, list, list]);
  expect(list).toEqual(expect.arrayContaining(acknowledged));
  expect(new Set(list).size).toBe(list.length);
  await clock.settle(cluster.close());
  return cluster.freedCount;
}

test("no node uses an entry after freeing it", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 20, deep: 400 })),
    run,
    expectGoals: (counts) => expect(Math.max(...counts)).toBeGreaterThan(50),
  });
});
