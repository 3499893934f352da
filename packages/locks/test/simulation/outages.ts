// The workload for progress: each instance in turn stops for a long time, with many claims in the
// queue of a lock. The other instances must get that lock meanwhile.

import { simulateApplication } from "@quorate/simulator";
import { locks } from "../../src/index.ts";
import type { Member, Variant } from "./holders.ts";
import { jobCluster } from "./job-cluster.ts";

const ids = ["n1", "n2", "n3"];
const TTL_MS = 10_000;
const WAITERS = 4;
/** Less than one time to live for each waiter: their claims must expire together. */
const OUTAGE_MS = 3 * TTL_MS;
const PAUSE_MS = 10_000;

/** Returns a description of each instance that got no lock during the outage of another one. */
export async function simulateOutages(seed: number, variant: Variant = {}): Promise<string[]> {
  const script = ids.map((node, at) => {
    const fault = (seed + at) % 2 === 0 ? "pause" : "suspend";
    return { fault, node, atMs: PAUSE_MS + at * (OUTAGE_MS + PAUSE_MS), forMs: OUTAGE_MS } as const;
  });
  const grants: { owner: string; requestedMs: number; grantedMs: number }[] = [];
  const main = ({ node, clock, sleep, trueMs }: Member) => {
    const api = locks(node, { clock });
    const compete = async () => {
      for (;;) {
        const requestedMs = trueMs();
        await using _ = await api.acquire("work", { ttlMs: TTL_MS });
        grants.push({ owner: node.id, requestedMs, grantedMs: trueMs() });
        await sleep(500);
      }
    };
    return Promise.all(Array.from({ length: WAITERS }, compete));
  };
  const durationMs = ids.length * (OUTAGE_MS + PAUSE_MS);
  const cluster = { ...jobCluster(seed, variant), nodes: ids.length };
  await simulateApplication({ ...cluster, faults: {}, script, durationMs, main });
  return script.flatMap(({ fault, node, atMs, forMs }) => {
    const during = grants.filter(
      (each) => each.requestedMs > atMs && each.grantedMs < atMs + forMs,
    );
    const starved = ids.filter((id) => id !== node && !during.some(({ owner }) => owner === id));
    return starved.map((id) => `${id} got no lock during the ${fault} of ${node}`);
  });
}
