// Tests whether a node may continue alone after its cluster was restored somewhere else.

import { expect, test } from "vitest";
import { reported } from "../support/fleet.ts";
import { hasLed, Pair } from "../support/pair.ts";

/**
 * Restarts a node from a pair that has been restored twice: first as the cluster "first", and then
 * from that cluster as "second".
 */
async function restartAfterRestores(survivingIds: readonly string[]) {
  const pair = new Pair();
  const [leader] = await pair.form();
  const { clusterId } = leader.raft;
  await pair.crash();
  pair.objects.set(`descents/first-${clusterId}-2-${clusterId}-2-0`, new Uint8Array(0));
  pair.objects.set("descents/second-first-3-first-3-0", new Uint8Array(0));
  for (const id of survivingIds) pair.addSegment(id, 3);
  const node = await pair.restart(leader);
  await pair.clock.run(12_000);
  return { pair, node };
}

test("forks that have been cleaned up don't block a failover", async () => {
  const { node } = await restartAfterRestores([]);
  expect(hasLed(node)).toBe(true);
});

test.each(["first", "second"])("a node waits until the %s successor is removed", async (id) => {
  const { pair, node } = await restartAfterRestores([id]);
  expect(hasLed(node)).toBe(false);
  expect(reported(node).at(-1)).toMatch(/replaced by a restored one.*keep this node's data/);

  for (const key of pair.objects.keys()) if (key.startsWith(id)) pair.objects.delete(key);
  await pair.clock.run(2000);
  expect(hasLed(node)).toBe(true);
});

test("a node that ran alone doesn't lead the old cluster after a restore", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const { clusterId } = leader.raft;
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  await pair.crash();
  pair.objects.set(`descents/first-${clusterId}-2-${clusterId}-2-0`, new Uint8Array(0));
  pair.addSegment("first", 3);

  const node = await pair.restart(leader);
  await pair.clock.run(12_000);

  expect(hasLed(node)).toBe(false);
  expect(reported(node).at(-1)).toMatch(/replaced by a restored one.*keep this node's data/);
});
