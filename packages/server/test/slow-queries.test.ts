// A client must not carry a query that blocks one member to all the others.

import { afterEach, describe, expect, test, vi } from "vitest";
import { Cluster } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const abandoned = { code: "QUORATE_POISON_COMMAND" };

describe.each(["tcp", "http"] as const)("over %s", (wire) => {
  /** Every query that runs under a time limit exceeds it. The client asks the leader first. */
  async function start() {
    cluster = await Cluster.start();
    const isTooSlow = vi.fn<() => boolean>(() => true);
    cluster.timeLimit = (run) => (isTooSlow() ? undefined : run());
    return { client: cluster.connect(wire, [cluster.leader, ...cluster.followers]), isTooSlow };
  }

  test.each(["linearizable", "stale"] as const)(
    "a %s query that has silenced a node is interrupted twice, and not sent again",
    async (consistency) => {
      const { client, isTooSlow } = await start();
      await cluster.settle(client.read.counters.get("hits"));
      cluster.suspend(cluster.leader);
      const reading = client.read.counters.get("hits", { consistency, timeoutMs: 2000 });
      await expect(cluster.settle(reading)).rejects.toMatchObject(abandoned);
      expect(isTooSlow).toHaveBeenCalledTimes(2);
    },
  );

  test("a slow query still gets the result of its first node", async () => {
    const { client, isTooSlow } = await start();
    const { raft } = cluster.member(cluster.leader).node;
    const slow = Promise.withResolvers<Awaited<ReturnType<typeof raft.query>>>();
    vi.spyOn(raft, "query").mockReturnValueOnce(slow.promise);
    const reading = client.read.counters.get("hits", { consistency: "stale" });
    await cluster.clock.run(1000);
    slow.resolve({ result: 7, index: 1, term: 1, consistency: "stale" });
    expect(await cluster.settle(reading)).toBe(7);
    expect(isTooSlow).toHaveBeenCalledTimes(2);
  });

  test("a retried query survives a pause that makes it hit the time limit once", async () => {
    const { client, isTooSlow } = await start();
    isTooSlow.mockReturnValue(false).mockReturnValueOnce(true);
    await cluster.settle(client.call.counters.add({ name: "hits", by: 1 }));
    cluster.suspend(cluster.leader);
    expect(await cluster.settle(client.read.counters.get("hits"))).toBe(1);
    expect(isTooSlow).toHaveBeenCalledTimes(2);
  });

  test("a watch that has silenced a node is interrupted, and ends", async () => {
    const { client } = await start();
    cluster.suspend(cluster.leader);
    const first = client.watch.counters.get("hits")[Symbol.asyncIterator]().next();
    await expect(cluster.settle(first)).rejects.toMatchObject(abandoned);
  });
});
