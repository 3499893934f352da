// A call can overflow its caller's stack at any point. The node must still serve later calls.

import { callWithOverflow } from "@quorate/testkit/overflow";
import { describe, expect, test } from "vitest";
import { Cluster, hit, members, type Node } from "./support/state-cluster.ts";
import { ThreadedCluster } from "./support/threads.ts";

async function startPlain(): Promise<Cluster> {
  const cluster = new Cluster();
  for (const id of members) await cluster.start(id);
  await cluster.settle(Promise.all(members.map((id) => cluster.node(id).ready())));
  return cluster;
}

const calls = {
  write: (node: Node) => node.call.counters.add(hit, { idempotencyKey: node.id, timeoutMs: 100 }),
  read: (node: Node) => node.read.counters.get("hits"),
};

describe.each([
  { name: "without a worker", start: startPlain },
  { name: "with a worker", start: () => ThreadedCluster.start() },
])("$name", ({ start }) => {
  test.each([
    ["write", "defer"],
    ["write", "schedule"],
    ["read", "defer"],
    ["read", "schedule"],
  ] as const)("a %s that overflows in %s leaves every node working", async (kind, method) => {
    const cluster = await start();
    for (const node of cluster.nodes.values()) {
      const own = { name: node.id, by: 1 };
      await cluster.settle(node.call.counters.add(own));
      await cluster.clock.run(10);

      callWithOverflow(cluster.clock, method, () => calls[kind](node));

      expect(await cluster.settle(node.call.counters.add(own))).toBe(2);
      expect(await cluster.settle(node.read.counters.get(node.id))).toBe(2);
    }
  });
});
