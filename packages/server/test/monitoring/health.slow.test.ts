// The status and `/readyz` report faults of real nodes, and a node with a wrong state stops.

import { expect, test } from "vitest";
import { brokerDown, unreachable, VirtualCluster } from "../support/virtual-cluster.ts";

type Fault = [name: string, inject: (cluster: VirtualCluster) => unknown, expected: string];

test("the last errors of a peer and of the broker stay in the status after they are resolved", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.report("n1", unreachable("n2"));
  cluster.report("n1", brokerDown);
  expect((await cluster.status("n1")).conditions).toMatchObject([
    { code: brokerDown.code },
    { peer: "n2" },
  ]);
  cluster.report("n1", { type: "brokerConnected", broker: "nats://b" });
  await cluster.write();
  expect(await cluster.status("n1")).toMatchObject({
    conditions: [],
    broker: { connected: true, lastError: { detail: "rejected", current: false } },
    members: [
      {},
      { state: "ok", roundTripMs: 2, lastError: { detail: "timed out", current: false } },
      {},
    ],
  });
});

test.each<Fault>([
  ["the leader's disk is full", (c) => c.fullDisks.add("n1"), '"n1" is out of disk space'],
  ["the state is full", (c) => c.write("big", "x".repeat(9000)), "maxStateBytes.* 10000 bytes"],
  [
    "nothing commits",
    (c) => (c.loses = ({ type }) => type === "appendRequest"),
    "no entries have been committed",
  ],
])("a follower is ready only for reads while %s", async (_name, inject, cause) => {
  await using cluster = await VirtualCluster.start({ stateLimits: { maxStateBytes: 10_000 } });
  await cluster.write();
  cluster.loses = ({ type }) => type === "timeoutNow";
  await inject(cluster);
  await expect(cluster.write("more", "x".repeat(2000))).rejects.toHaveProperty("code");
  const reasons = [expect.stringMatching(`^writes are being rejected: .*${cause}`)];
  expect(await cluster.get("n2", "/readyz")).toMatchObject({ status: 503, json: { reasons } });
  expect((await cluster.get("n2", "/readyz?writes=optional")).status).toBe(200);
  cluster.fullDisks.clear();
  cluster.loses = () => false;
  await cluster.write("big", "small");
  expect((await cluster.get("n2", "/readyz")).status).toBe(200);
});

test.each([
  { role: "follower", wrong: "n3", healthy: "n1", lostMs: 0 },
  { role: "leader", wrong: "n1", healthy: "n3", lostMs: 0 },
  { role: "follower", wrong: "n3", healthy: "n1", lostMs: 3000 },
  { role: "leader", wrong: "n1", healthy: "n3", lostMs: 3000 },
])("a $role that differs from a majority stops, after $lostMs ms without it", async (scenario) => {
  await using cluster = await VirtualCluster.start();
  const nodeOf = (id: string) => cluster.service(id).node;
  cluster.loses = ({ type }) => type === "callResponse";
  await cluster.corrupt(scenario.wrong, "corrupted");
  await cluster.clock.run(scenario.lostMs);
  cluster.loses = () => false;

  // The members must compare an earlier revision, because the writes continue.
  for (let value = 0; value < 30; value += 1) {
    await cluster.settle(nodeOf("n2").call.registers.set({ key: "key", value }));
    await cluster.clock.run(100);
  }

  expect(nodeOf(scenario.wrong).signal.reason).toMatchObject({ code: "QUORATE_STATE_CORRUPT" });
  for (const { signal, machine } of ["n2", scenario.healthy].map(nodeOf)) {
    expect([signal.reason, machine.divergence]).toEqual([undefined, undefined]);
  }
});
