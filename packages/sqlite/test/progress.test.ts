// The reports of a member that applies the log while `openDatabase` waits.

import { healthOf } from "@quorate/raft";
import { expect, it, vi } from "vitest";
import { reportProgress } from "../src/start/progress.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("reports applying the log only if the node is far behind", async () => {
  const cluster = await VirtualCluster.start(["create table t (a)"]);
  const { node, engine } = cluster.follower;
  const warn = vi.spyOn(node, "reportCondition");
  using _ = reportProgress(node, engine, cluster.clock);

  await cluster.settle(cluster.leader.sql`insert into t values (1)`);
  await cluster.clock.run(3500);
  expect(warn).not.toHaveBeenCalled();

  await cluster.settle(cluster.leader.sql`insert into t values (zeroblob(17000000))`);
  await cluster.clock.run(3500);
  expect(warn.mock.calls).toMatchObject([[{ detail: expect.stringMatching(/replaying the log/) }]]);
  expect(healthOf(node).conditions).toContainEqual(warn.mock.calls[0]?.[0]);

  await cluster.clock.run(3500);
  expect(healthOf(node).conditions).not.toContainEqual(warn.mock.calls[0]?.[0]);
});
