// A served node without a disk, which has stopped because it was cut off from its cluster.

import { connect } from "@quorate/client";
import { memoryNetwork, VirtualClock } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { expect, onTestFinished, test } from "vitest";
import { serve } from "../src/index.ts";
import { hit, shop, type Shop } from "./support/cluster.ts";

async function startAndCutOffOne() {
  const clock = new VirtualClock({ idleTurns: 12 });
  const network = memoryNetwork();
  const members = { a: "a", b: "b", c: "c" };
  const start = async (id: string) => {
    const place = { cluster: "counting", id, members, transport: network.transport(id) };
    const node = await startNode({ ...place, state: shop, ephemeral: true, clock, onEvent() {} });
    onTestFinished(() => node.close({ timeoutMs: 0 }));
    const service = await serve(node, { http: 0, client: 0 });
    onTestFinished(() => clock.settle(service.close()));
    return { node, service };
  };
  const all = await Promise.all([start("a"), start("b"), start("c")]);
  await clock.settle(Promise.all(all.map(({ node }) => node.ready())));
  for (const other of ["b", "c"]) {
    network.cut({ from: "a", to: other });
    network.cut({ from: other, to: "a" });
  }
  await clock.run(25_000);
  return { clock, all, lost: all[0] };
}

test("a node that has lost its cluster is not live, and its clients use the others", async () => {
  const { clock, all, lost } = await startAndCutOffOne();
  expect(await fetch(`${lost.service.url}/livez`)).toMatchObject({ status: 503 });
  for (const port of ["url", "clientUrl"] as const) {
    const endpoints = all.map(({ service }) => service[port] ?? "");
    const client = connect<Shop>({ endpoints, timeoutMs: 60_000 });
    onTestFinished(() => clock.settle(client.close()));
    const { value = 0 } = await clock.settle(client.watch.counters.get("hits").next());
    expect(await clock.settle(client.call.counters.add(hit))).toBe(value + 1);
  }
});
