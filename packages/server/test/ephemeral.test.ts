// A served node without a disk, whose cluster is lost and forms again.

import { connect } from "@quorate/client";
import { memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { expect, onTestFinished, test } from "vitest";
import { serve } from "../src/index.ts";
import { hit, shop, type Shop } from "./support/cluster.ts";
import { VirtualClock } from "./support/virtual-clock.ts";

test("both ports refuse the clients of the lost cluster, and serve new ones", async () => {
  const clock = new VirtualClock();
  const network = memoryNetwork();
  const start = (id: string) =>
    startNode({
      cluster: "counting",
      id,
      members: { a: "a", b: "b" },
      state: shop,
      ephemeral: true,
      transport: () => network.transport(id),
      clock,
      onEvent: () => {},
    });
  const node = await start("a");
  const leadHere = async () => {
    await clock.settle(node.ready());
    if (node.raft.currentStatus().role === "leader") return;
    await clock.settle(other.raft.transferLeadership("a"));
  };
  let other = await start("b");
  const service = await serve(node, { http: 0, client: 0 });
  onTestFinished(async () => {
    await Promise.all([node, other].map((member) => member.close({ timeoutMs: 0 })));
    await service.close();
  });
  const connectAll = () =>
    [service.url, service.clientUrl].map((endpoint = "") => {
      const client = connect<Shop>({ endpoints: [endpoint] });
      onTestFinished(() => clock.settle(client.close()));
      return client;
    });
  const addWith = (clients: ReturnType<typeof connectAll>) =>
    clock.settle(Promise.allSettled(clients.map((client) => client.call.counters.add(hit))));
  await leadHere();
  const survivors = connectAll();
  await addWith(survivors);

  await other.raft.close();
  await clock.run(25_000);
  other = await start("b");
  await leadHere();

  const refusal = { reason: { code: "QUORATE_CLUSTER_CHANGED" } };
  expect(await addWith(survivors)).toMatchObject([refusal, refusal]);
  await addWith(connectAll());
  expect(await clock.settle(node.read.counters.get("hits"))).toBe(2);
  const status = await clock.settle(fetch(`${service.url}/v1/status`));
  expect(await status.json()).toMatchObject({ clusterId: node.raft.clusterId });
});
