// What `status` and `leader transfer` print about a database.

import { serve } from "@quorate/server";
import { blockWrites, VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, it } from "vitest";
import { quorate } from "./commands.ts";

it("names the node whose transaction keeps writes waiting", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { leader, follower } = cluster;
  await using service = await serve(leader.node, { access: "open" });
  const finish = await blockWrites(cluster);

  const { stdout } = await cluster.settle(quorate(["status"], service));

  const waiting = `transaction from node "${follower.node.id}" open for 2\\.\\d s  2 writes waiting`;
  expect(stdout).toMatch(new RegExp(`^database 8\\.0 KiB  WAL .* hash \\w{16}  ${waiting}$`, "m"));
  await finish();
});

it("names the active node of a program with standbys", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { leader, follower } = cluster;
  await using service = await serve(leader.node, { access: "open" });
  leader.engine.monitor.activeNodeId = follower.node.id;

  const { stdout } = await cluster.settle(quorate(["status"], service));

  expect(stdout).toMatch(new RegExp(`^database .*  active node ${follower.node.id}$`, "m"));
});

it.each([
  ["stays on the old leader", "leader", /active node "\w".*stop or restart it on that node\n$/],
  ["already runs on the new leader", "follower", /^$/],
] as const)("`leader transfer` when the application %s", async (_, active, notice) => {
  const cluster = await VirtualCluster.start();
  const { leader, follower } = cluster;
  await using service = await serve(leader.node, { access: "open" });
  leader.engine.monitor.activeNodeId = cluster[active].node.id;

  const transfer = quorate(["leader", "transfer", follower.node.id], service);

  expect(await cluster.settle(transfer)).toMatchObject({ stderr: expect.stringMatching(notice) });
});
