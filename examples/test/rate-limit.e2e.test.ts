// The rate limit holds over all nodes, and through a crash of the leader. Time is virtual.
import type { Database } from "@quorate/sqlite";
import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, test } from "vitest";
import { rateLimit } from "../recipes/rate-limit.ts";

const state = { rateLimit };
const request = { key: "ada", limit: 10, windowMs: 5000 };

function nodeOf(db: Database) {
  return (db as unknown as Database<typeof state>).node;
}

/** Sends requests through each database at once. Resolves with the number of allowed ones. */
async function allowed(databases: Iterable<Database>, count: number): Promise<number> {
  const calls = [...databases].flatMap((db) =>
    Array.from({ length: count }, () => nodeOf(db).call.rateLimit.take(request)),
  );
  const results = await Promise.all(calls);
  return results.filter(({ isAllowed }) => isAllowed).length;
}

test("all nodes together allow the limit, even if the leader crashes meanwhile", async () => {
  const cluster = await VirtualCluster.start([], { node: { state } });
  const { leader } = cluster;
  const others = [...cluster.running.values()].filter((db) => db !== leader);
  expect(await cluster.settle(allowed(cluster.running.values(), 2))).toBe(6);

  const inFlight = allowed(others, 10);
  await cluster.crash(leader.node.id);

  expect(await cluster.settle(inFlight)).toBe(4);
  const ofOther = nodeOf(cluster.follower).call.rateLimit.take({ ...request, key: "ben" });
  expect(await cluster.settle(ofOther)).toEqual({ isAllowed: true, resetMs: 5000 });
});

test("requests do not extend their window, and an unused counter disappears", async () => {
  const cluster = await VirtualCluster.start([], { node: { state } });
  const db = cluster.follower;
  expect(await cluster.settle(allowed([db], 1))).toBe(1);

  await cluster.clock.run(4000);
  expect(await cluster.settle(allowed([db], 20))).toBe(9);
  await cluster.clock.run(1100);
  expect(await cluster.settle(allowed([db], 20))).toBe(10);
  await cluster.clock.run(6000);

  expect(await cluster.settle(nodeOf(db).read.rateLimit.used("ada"))).toBeUndefined();
});
