// Each entrance of a removed node names the removal, and clients continue at another node.
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, onTestFinished, test } from "vitest";
import { Cluster, hit } from "./support/cluster.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const message = expect.stringContaining("was removed from the cluster");
const hint = expect.stringContaining("add it back");

test("the methods and the routes of a node name its removal", async () => {
  await using cluster = await VirtualCluster.start();
  const { raft } = cluster.service("n1").node;
  await cluster.settle(raft.changeMembership([{ type: "remove", id: "n2" }], { forward: true }));
  await cluster.clock.run(3000);
  const service = cluster.service("n2");
  const { node } = service;
  const input = { key: "key", value: "value" };
  const bounds = { timeoutMs: 100 };
  const calls = [
    node.call.registers.set(input, bounds),
    node.batch((call) => [call.registers.set(input)], bounds),
    node.read.registers.get("key", bounds),
    node.watch.registers.get("key", bounds).next(),
    node.ready(bounds),
  ];
  const failures = await cluster.settle(Promise.all(calls.map((call) => rejectionOf(call))));
  expect(failures).toMatchObject(calls.map(() => ({ message, hint })));

  const init = {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: '{"value":1}',
  };
  const request = new Request("http://n2.test/v1/registers/key", init);
  const response = await cluster.settle(Promise.resolve(service.handle(request)));
  expect(await response.json()).toMatchObject({ status: 503, detail: message, hint });
});

test.each(["tcp", "http"] as const)("a client over %s needs another endpoint", async (wire) => {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const { raft } = cluster.member(cluster.leader).node;
  await cluster.settle(raft.changeMembership([{ type: "remove", id: "a" }]));
  await cluster.clock.run(3000);
  const call = cluster.connect(wire, ["a"]).call.counters.add(hit);
  expect(await cluster.settle(rejectionOf(call))).toMatchObject({ message, hint });
  expect(await cluster.settle(cluster.connect(wire, ["a", "b"]).call.counters.add(hit))).toBe(1);
});
