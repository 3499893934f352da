// Clients that outlive their cluster: another cluster of the same name responds at its addresses.

import { locks } from "@quorate/locks";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Cluster, hit, type Wire } from "./support/cluster.ts";

const changed = { code: "QUORATE_CLUSTER_CHANGED", retryable: false };
const stale = { consistency: "stale" } as const;

async function start(): Promise<Cluster> {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Resolves with the result or the error. */
function outcomeOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.catch((error: unknown) => error);
}

function hitsOf(cluster: Cluster): Promise<number | undefined> {
  return cluster.settle(cluster.member("a").node.read.counters.get("hits"));
}

describe.each<Wire>(["tcp", "http"])("over %s", (wire) => {
  test("every request of a survivor is rejected, and a new client works", async () => {
    const cluster = await start();
    const { clusterId } = cluster.member("a").node.raft;
    const survivors = Array.from({ length: 6 }, () => cluster.connect(wire));
    await cluster.settle(Promise.all(survivors.map((client) => client.call.counters.add(hit))));
    await cluster.replace();
    const outcomes = [
      survivors[0]?.call.counters.add(hit),
      survivors[1]?.call.counters.add(hit, { idempotencyKey: "k" }),
      survivors[2]?.read.counters.get("hits"),
      survivors[3]?.read.counters.get("hits", { ...stale, minIndex: 1000 }),
      survivors[4]?.watch.counters.get("hits").next(),
      survivors[5]?.transferLeadership(),
    ].map((request) => outcomeOf(Promise.resolve(request)));
    const rejection = { ...changed, outcome: "none", details: { expectedClusterId: clusterId } };
    expect(await cluster.settle(Promise.all(outcomes))).toMatchObject(
      outcomes.map(() => rejection),
    );
    expect(await cluster.settle(cluster.connect(wire).call.counters.add(hit))).toBe(1);
  });

  test("a client that has met another cluster stays failed", async () => {
    const cluster = await start();
    const client = cluster.connect(wire, undefined, { clusterId: "00000000000000aa" });
    await expect(cluster.settle(client.read.counters.get("hits"))).rejects.toMatchObject(changed);
    expect(client.signal.reason).toMatchObject(changed);
    await expect(client.call.counters.add(hit)).rejects.toMatchObject(changed);
    await expect(client.watch.counters.get("hits").next()).rejects.toMatchObject(changed);
  });

  test.each([[{}], [{ idempotencyKey: "k" }]])(
    "a first command with %j that the lost cluster has received is not retried in the next one",
    async (options) => {
      const cluster = await start();
      const { node } = cluster.member(cluster.leader);
      const runRequest = node.runRequest.bind(node);
      const received = Promise.withResolvers<void>();
      vi.spyOn(node, "runRequest").mockImplementation((entry) => {
        if (!Buffer.from(entry).includes("counters.add")) return runRequest(entry);
        received.resolve();
        return new Promise(() => {});
      });
      const outcome = outcomeOf(cluster.connect(wire).call.counters.add(hit, options));
      await cluster.settle(received.promise);
      await cluster.replace();
      expect(await cluster.settle(outcome)).toMatchObject({ ...changed, outcome: "unknown" });
      expect(await hitsOf(cluster)).toBeUndefined();
    },
  );

  test("an open watch ends after a restore of an older backup", async () => {
    const cluster = await start();
    const writer = cluster.connect(wire);
    await cluster.settle(writer.call.counters.add(hit));
    const backup = cluster.backUp(cluster.leader);
    for (let count = 0; count < 9; count += 1) await cluster.settle(writer.call.counters.add(hit));
    const watch = cluster.connect(wire, [cluster.leader, "a"]).watch.counters.get("hits");
    expect(await cluster.settle(watch.next())).toMatchObject({ value: 10 });
    const outcome = outcomeOf(watch.next());
    await cluster.restore(backup);
    expect(await cluster.settle(outcome)).toMatchObject(changed);
  });

  test("a lock, its waiter, a leadership and a job end before their time to live", async () => {
    const cluster = await start();
    const api = locks(cluster.connect(wire), { clock: cluster.clock });
    const options = { ttlMs: 60_000 };
    const lock = await cluster.settle(api.acquire("x", options));
    const waiter = outcomeOf(api.acquire("x", options));
    const leaderships = api.lead("y", options);
    await cluster.settle(leaderships.next());
    const loop = outcomeOf(leaderships.next());
    const job = outcomeOf(
      api.runOnce("job", { ...options, dueAt: 1 }, ({ signal }) => {
        return new Promise((_, reject) =>
          signal.addEventListener("abort", () => reject(signal.reason)),
        );
      }),
    );
    await cluster.clock.run(500);
    await cluster.replace();
    const outcomes = await cluster.settle(Promise.all([waiter, loop, job]));
    expect([...outcomes, lock.signal.reason]).toMatchObject([changed, changed, changed, changed]);
    expect(cluster.clock.now()).toBeLessThan(20_000);
  });

  test("an empty node neither ends a client nor serves its reads and watches", async () => {
    const cluster = await start();
    const [follower = ""] = cluster.followers;
    const client = cluster.connect(wire, [follower, cluster.leader]);
    await cluster.settle(client.call.counters.add(hit));
    await cluster.restartAlone(follower);
    const reads = [1, 2, 3].map(() => client.read.counters.get("hits", stale));
    expect(await cluster.settle(Promise.all(reads))).toEqual([1, 1, 1]);
    expect(await cluster.settle(client.watch.counters.get("hits").next())).toMatchObject({
      value: 1,
    });
  });

  test("a client takes the id from a node that was empty at its first read", async () => {
    const cluster = await start();
    const [follower = ""] = cluster.followers;
    await cluster.restartAlone(follower);
    const client = cluster.connect(wire, [follower]);
    await cluster.settle(client.read.counters.get("hits", stale));
    expect(client.clusterId).toBeUndefined();
    cluster.heal();
    await cluster.settle(client.read.counters.get("hits", { ...stale, minIndex: 2 }));
    expect(client.clusterId).toBe(cluster.member(cluster.leader).node.raft.clusterId);
  });

  test("a node with the disk of an earlier cluster does not end a client", async () => {
    const cluster = await start();
    const backups = new Map(["a", "b", "c"].map((id) => [id, cluster.backUp(id)]));
    await cluster.replace();
    const [follower = ""] = cluster.followers;
    await cluster.restartAlone(follower, backups.get(follower));
    const client = cluster.connect(wire, [follower, cluster.leader]);
    await cluster.settle(client.status(`${wire}://${follower}:1`));
    expect(await cluster.settle(client.call.counters.add(hit))).toBe(1);
    const reads = [1, 2, 3].map(() => client.read.counters.get("hits", stale));
    expect(await cluster.settle(Promise.all(reads))).toEqual([1, 1, 1]);
  });

  test("first reads that two clusters serve end the client", async () => {
    const cluster = await start();
    const backup = cluster.backUp("b");
    await cluster.replace();
    await cluster.restartAlone("b", backup);
    const client = cluster.connect(wire, ["a", "b"]);
    const reads = [1, 2].map(() => client.read.counters.get("hits", stale));
    await expect(cluster.settle(Promise.all(reads))).rejects.toMatchObject(changed);
  });
});

test("all commands that are rejected on one connection have the outcome none", async () => {
  const cluster = await start();
  const client = cluster.connect("tcp");
  await cluster.settle(client.call.counters.add(hit));
  await cluster.replace();
  const calls = [1, 2, 3].map(() => outcomeOf(client.call.counters.add(hit)));
  const rejection = { ...changed, outcome: "none" };
  expect(await cluster.settle(Promise.all(calls))).toMatchObject([rejection, rejection, rejection]);
});
