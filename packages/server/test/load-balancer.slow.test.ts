// A client that can only reach the cluster through a load balancer. Packets to the addresses that
// the nodes advertise are silently dropped.

import { describe, expect, onTestFinished, test, vi } from "vitest";
import { createToken } from "../src/index.ts";
import { type Client, Cluster, deaf, hit, type Wire } from "./support/cluster.ts";
import { pipe } from "./support/pipe.ts";

async function started(...parts: Parameters<typeof Cluster.start>) {
  const cluster = await Cluster.start(...parts);
  onTestFinished(() => cluster.close());
  const [follower = "", other = ""] = cluster.followers;
  const balancer = { backend: follower };
  cluster.route = (host) => (host === "balancer" ? balancer.backend : undefined);
  return { cluster, balancer, follower, other };
}

describe.each<Wire>(["tcp", "http"])("over %s", (wire) => {
  test("a follower forwards calls, batches and reads", async () => {
    const { cluster } = await started();
    const client = cluster.connect(wire, ["balancer"]);
    const calls = [client.call.counters.add(hit), client.call.counters.add(hit)];
    expect(new Set(await cluster.settle(Promise.all(calls)))).toEqual(new Set([1, 2]));
    const batch = client.batch((call) => [call.counters.add(hit)]);
    expect(await cluster.settle(batch)).toMatchObject([{ value: 3 }]);
    expect(await cluster.settle(client.read.counters.get("hits"))).toBe(3);
  });

  test("looking for a direct route doesn't delay calls, and the route is used once it works", async () => {
    const { cluster, balancer, follower } = await started();
    const client = cluster.connect(wire, ["balancer"]);
    await cluster.settle(client.call.counters.add(hit));
    await cluster.clock.run(1000);
    const startMs = cluster.clock.now();
    await cluster.settle(client.call.counters.add(hit));
    await cluster.settle(client.call.counters.add(hit));
    expect(cluster.clock.now() - startMs).toBeLessThan(100);

    cluster.route = (host) => (host === "balancer" ? balancer.backend : host);
    await cluster.clock.run(6000);
    await cluster.settle(client.call.counters.add(hit));
    await cluster.clock.run(100);
    const forwarding = vi.spyOn(cluster.member(follower).node, "runRequest");
    expect(await cluster.settle(client.call.counters.add(hit))).toBe(5);
    expect(forwarding).not.toHaveBeenCalled();
  });

  test("calls count once when the leader hangs, and don't wait for it", async () => {
    const { cluster } = await started();
    const client = cluster.connect(wire, ["balancer"]);
    await cluster.settle(client.call.counters.add(hit));
    const calls = [client.call.counters.add(hit), client.call.counters.add(hit)];
    cluster.suspend(cluster.leader);
    const startMs = cluster.clock.now();
    expect(new Set(await cluster.settle(Promise.all(calls)))).toEqual(new Set([2, 3]));
    expect(cluster.clock.now() - startMs).toBeLessThan(1000);
  });

  test("a follower doesn't forward a command whose role it can't know", async () => {
    const { token, hash } = createToken();
    const access = { tokens: [{ name: "app", role: "write", hash }] } as const;
    // The access rules come from a release that doesn't have any commands.
    const { cluster, follower } = await started({}, {}, { access, state: {} });
    const client = cluster.connect(wire, ["balancer"], { token, insecure: true });
    await expect(cluster.settle(client.call.counters.reset("hits"))).rejects.toMatchObject({
      code: "QUORATE_NOT_DEFINED",
      outcome: "none",
    });
    expect(cluster.member(follower).node.machine.tables.lastRevision).toBe(0);
  });

  test("an advertised address that leads to another cluster isn't used", async () => {
    const { cluster, follower } = await started();
    const stranger = await Cluster.start();
    onTestFinished(() => stranger.close());
    const { raft } = stranger.member(stranger.leader).node;
    vi.spyOn(raft, "clusterId", "get").mockReturnValue("another");
    cluster.members.set("stranger", stranger.member(stranger.leader));
    onTestFinished(() => void cluster.members.delete("stranger"));
    cluster.route = (host) => (host === "balancer" ? follower : "stranger");
    const client = cluster.connect(wire, ["balancer"]);
    const adding = client.call.counters.add(hit);
    for (let turn = 0; turn < 10; turn += 1) {
      await cluster.clock.run(10);
      await stranger.clock.run(10);
    }
    expect(await cluster.settle(adding)).toBe(1);
    expect(client.clusterId).toBe(cluster.member(follower).node.raft.clusterId);
  });
});

test("an advertised address that leads to an unrelated web server doesn't fail the call", async () => {
  const { cluster, follower } = await started();
  const fetch = async (url: string, init: RequestInit) =>
    url.includes("balancer")
      ? cluster.member(follower).handle(new Request(url, init))
      : new Response("Not found", { status: 404 });
  const client = cluster.connect("http", ["balancer"], { fetch });
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(1);
});

test.each([
  ["a call", (client: Client) => client.call.counters.add({ name: "hits", by: 0 })],
  [
    "a watch",
    async (client: Client) =>
      (await client.watch.counters.get("hits", { timeoutMs: 10_000 }).next()).value,
  ],
])("%s reconnects to get away from a partitioned node", async (_, use) => {
  const { cluster, balancer, follower, other } = await started();
  const client = cluster.connect("tcp", ["balancer"]);
  await cluster.settle(client.call.counters.add(hit));
  cluster.isolate(follower);
  balancer.backend = other;
  await cluster.clock.run(1500);
  expect(await cluster.settle(use(client))).toBe(1);
});

test.each([
  ["in both directions", (cluster: Cluster, id: string) => cluster.isolate(id)],
  ["in one direction", (cluster: Cluster, id: string) => cluster.mute(id)],
])("a busy client gets away from a node that's partitioned %s", async (_, partition) => {
  const { cluster, balancer, follower, other } = await started();
  const client = cluster.connect("tcp", ["balancer"]);
  await cluster.settle(client.call.counters.add(hit));
  // A read that never finishes keeps the connection busy.
  const waiting = { consistency: "stale", minIndex: 1000, timeoutMs: 60_000 } as const;
  client.read.counters.get("hits", waiting).catch(() => {});
  await cluster.clock.run(10);
  partition(cluster, follower);
  balancer.backend = other;
  await cluster.clock.run(1500);
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
});

test("a client with a short timeout starts forwarding after its first failure", async () => {
  const { cluster } = await started();
  const client = cluster.connect("tcp", ["balancer"], { timeoutMs: 150 });
  await expect(cluster.settle(client.call.counters.add(hit))).rejects.toMatchObject({
    outcome: "none",
  });
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(1);
});

test("a dead node behind the balancer doesn't hide that the majority has been lost", async () => {
  const { cluster, follower } = await started();
  cluster.isolate(follower);
  await cluster.clock.run(2000);
  let requests = 0;
  const fetch = (url: string, init: RequestInit) => {
    requests += 1;
    if (requests === 1) return cluster.member(follower).handle(new Request(url, init));
    return Promise.reject(Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" }));
  };
  const client = cluster.connect("http", ["balancer"], { fetch, timeoutMs: 500 });
  await expect(cluster.settle(client.call.counters.add(hit))).rejects.toMatchObject({
    code: "QUORATE_NO_LEADER",
  });
});

test("closing the client abandons a connection that's still being opened", async () => {
  const { cluster } = await started();
  const channel = { ...pipe({ near: () => deaf, far: () => deaf }).near.channel };
  const destroying = vi.spyOn(channel, "destroy");
  const client = cluster.connect("tcp", ["nowhere"], { dial: () => channel });
  const reading = client.read.counters.get("hits").catch(() => undefined);
  await client.close();
  await reading;
  expect(destroying).toHaveBeenCalledOnce();
});
