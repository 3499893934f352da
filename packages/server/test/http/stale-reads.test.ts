// `max_age_ms` at real nodes whose idle leader has slowed its heartbeats.

import { expect, test } from "vitest";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const path = "/v1/counters?consistency=stale&max_age_ms=100";

async function idleCluster(): Promise<VirtualCluster> {
  const cluster = await VirtualCluster.start({ raft: { adaptive: true } });
  while ((cluster.service("n2").node.raft.currentStatus().stateAgeMs ?? 0) < 150) {
    await cluster.clock.run(10);
  }
  return cluster;
}

test.each(["n1", "n2"])(
  "%s serves a read of limited age between two idle heartbeats",
  async (id) => {
    await using cluster = await idleCluster();
    expect(await cluster.settle(cluster.get(id, path))).toMatchObject({ status: 200 });
  },
);

test.each(["n1", "n2"])("%s rejects a read of limited age while it is cut off", async (id) => {
  await using cluster = await idleCluster();
  cluster.loses = () => true;
  expect(await cluster.settle(cluster.get(id, path))).toMatchObject({
    status: 503,
    json: { code: "QUORATE_STALE_TOO_OLD", maxAgeMs: 100, retryable: true },
  });
});

test("a node that never had a leader is too old for any limit", async () => {
  await using cluster = new VirtualCluster();
  await cluster.startEmpty("n1");
  expect(await cluster.get("n1", path)).toMatchObject({
    status: 503,
    json: { code: "QUORATE_STALE_TOO_OLD", ageMs: null },
  });
});
