// A burst of reads lets the event loop run, so that the node's writes continue.

import { SlowWork } from "@quorate/node/fixtures";
import { expect, test } from "vitest";
import { VirtualCluster } from "./support/virtual-cluster.ts";

test.each(["confirmed", "stale"])("a burst of %s reads runs in several turns", async (kind) => {
  const slow = () => {
    work.step();
    return null;
  };
  const cluster = await VirtualCluster.start([], {
    setup: (connection) => connection.function("slow", slow),
  });
  const work: SlowWork = new SlowWork(cluster.clock);
  const reader = kind === "stale" ? cluster.leader.stale : cluster.leader;

  await cluster.settle(Promise.all(Array.from({ length: 40 }, () => reader.sql`select slow()`)));

  expect(work.mostStepsInTurn).toBe(10);
});
