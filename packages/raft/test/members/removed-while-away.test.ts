// Tests how a member finds out that it was removed while it was partitioned or down, given that the
// remaining members reject its messages.
import { afterEach, expect, test, vi } from "vitest";
import type { NodeEvent } from "../../src/index.ts";
import { TestCluster } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

/** Starts three nodes, then isolates one follower and removes it from the cluster. */
async function removing() {
  cluster = await TestCluster.started(3);
  const leaderId = await cluster.elect();
  const removed = cluster.ids.find((id) => id !== leaderId) ?? "";
  cluster.isolate(removed);
  const change = cluster.node(leaderId).changeMembership([{ type: "remove", id: removed }]);
  await cluster.clock.run(2_000);
  const { index } = await change;
  expect(cluster.node(removed).currentStatus().isRemoved, "nothing has reached it yet").toBe(false);
  return { leader: cluster.node(leaderId), removed, index };
}

test("a node removed during a partition finds out later and can be added back", async () => {
  const { leader, removed } = await removing();
  cluster.network.heal();
  await cluster.clock.run(2_000);
  expect(cluster.node(removed).currentStatus()).toMatchObject({
    isRemoved: true,
    leaderId: undefined,
  });
  expect(cluster.node(removed).explain()).toBe(
    `Node "${removed}" was removed from the cluster. Shut it down or add it back.`,
  );

  const added = leader.changeMembership([{ type: "addLearner", id: removed }]);
  await cluster.clock.run(2_000);
  await added;
  const { id: leaderId } = leader.currentStatus();
  expect(cluster.node(removed).currentStatus()).toMatchObject({ isRemoved: false, leaderId });
});

test("a node removed while it was down finds out on restart and reports it once", async () => {
  const { removed, index } = await removing();
  await cluster.node(removed).close({ timeoutMs: 0 });
  cluster.network.heal();
  const events: NodeEvent[] = [];
  await cluster.start(removed, { onEvent: (event) => events.push(event) });
  await cluster.clock.run(5_000);
  expect(cluster.node(removed).currentStatus().isRemoved).toBe(true);
  expect(events.filter(({ type }) => type === "removed")).toEqual([{ type: "removed", index }]);
});

test("a node without an event listener logs that it was removed", async () => {
  const printed = vi.spyOn(console, "error").mockReturnValue();
  await removing();
  cluster.network.heal();
  await cluster.clock.run(2_000);
  const lines = printed.mock.calls.map(([line]) => String(line));
  printed.mockRestore();
  expect(lines.filter((line) => line.includes("was removed from the cluster"))).toHaveLength(1);
});
