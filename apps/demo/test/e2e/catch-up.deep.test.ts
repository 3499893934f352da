// A follower catches up after it has missed 100,000 writes.
import { Agent, request } from "node:http";
import { expect, test } from "vitest";
import { allTransports, inParallel, others, startCluster } from "./harness.ts";

const writes = 100_000;
/** This many requests fill one round of replication. More requests would only queue. */
const concurrency = 256;

test.each(allTransports)(
  `over %s, a follower that was down for ${writes} writes catches up`,
  async (transport) => {
    const { cluster, observer, client } = await startCluster(3, transport);
    const leader = await observer.leader();
    const [down = ""] = others(cluster, leader.id);
    await cluster.kill(down);

    const add = adder(`${cluster.member(leader.id).url}/v1/counters/bulk/increments`);
    await inParallel(writes, concurrency, async () => {
      // On a busy machine, this node may lose its leadership. The client then finds the new leader.
      if (!(await add.send())) await client.call.counters.add({ name: "bulk", by: 1 });
    });
    add.close();

    await cluster.start(down);
    expect(await client.read.counters.get("bulk")).toBeGreaterThanOrEqual(writes);
    const { lastApplied } = await observer.leader();
    await observer.applied(lastApplied, [down]);
    const statuses = await observer.settled(lastApplied);
    expect(new Set([...statuses.values()].map(({ stateHash }) => stateHash)).size).toBe(1);
  },
);

/**
 * Sends additions to one node over keep-alive connections, which is several times faster than
 * `fetch`. `send` returns whether the node accepted the addition.
 */
function adder(url: string): { send(): Promise<boolean>; close(): void } {
  const agent = new Agent({ keepAlive: true, maxSockets: concurrency });
  const headers = { "content-type": "application/json", "content-length": 2 };
  return {
    send: () =>
      new Promise((resolve) => {
        const sent = request(url, { agent, method: "POST", headers }, (response) => {
          response.resume();
          response.once("close", () => resolve(response.statusCode === 200));
        });
        sent.once("error", () => resolve(false));
        sent.end("{}");
      }),
    close: () => agent.destroy(),
  };
}
