// Samplers for clusters that run `member.ts` or `member.go`.
import assert from "node:assert";
import { type Sample, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { ask } from "../systems/library.ts";
import type { Deployment } from "../systems/system.ts";
import { coldWrites, warmUpWrites } from "../workloads.ts";
import type { Plan } from "./member.ts";

export const defaultPlan: Plan = {
  operation: "write",
  inFlight: 1,
  commandBytes: 128,
  keys: 1000,
  forMs: 60_000,
  maxCalls: Number.MAX_SAFE_INTEGER,
};

/** Several benchmarks can share a cluster, so track which clusters have already been warmed up. */
const warmClusters = new WeakSet<Deployment>();

/** Measures a workload's throughput on a warmed-up cluster. */
export function steady(plan: Partial<Plan>): (cluster: Deployment) => Sampler {
  return (cluster) => async (sampleMs) => {
    if (!warmClusters.has(cluster)) {
      await runLoad(cluster, { maxCalls: warmUpWrites(sampleMs).count });
      warmClusters.add(cluster);
    }
    return runLoad(cluster, { ...plan, forMs: SAMPLE_LENGTH * sampleMs });
  };
}

/**
 * Measures how long a new cluster takes to commit its first write, and the throughput of the writes
 * that follow.
 */
export function firstWrites(cluster: Deployment): Sampler {
  return async (sampleMs) => {
    await cluster.retry(async () => {
      const { leader } = await cluster.roles();
      const { succeeded } = await ask(leader, "load", { ...defaultPlan, maxCalls: 1 });
      assert(succeeded === 1, "the first write failed");
    });
    const startMs = performance.now() - cluster.startedAtMs;
    const { value, details } = await runLoad(cluster, { maxCalls: coldWrites(sampleMs).count });
    return { value, details: { ...details, "first-write": [startMs, "ms"] } };
  };
}

/** Returns the mean latency of `count` sequential writes, in ms. */
export async function sequentialWriteMs(cluster: Deployment, count: number): Promise<number> {
  const { value: perSecond } = await runLoad(cluster, { maxCalls: count });
  return 1000 / perSecond;
}

async function runLoad(cluster: Deployment, plan: Partial<Plan>): Promise<Sample> {
  const { leader, follower, term } = await cluster.roles();
  const caller = plan.operation === "forward" ? follower : leader;
  const { succeeded, failed, elapsedMs } = await ask(caller, "load", { ...defaultPlan, ...plan });
  // Wait for the followers to catch up, or they would take CPU time away from the next system's
  // sample.
  await cluster.retry(async () => {
    const all = await Promise.all(cluster.members.map((member) => ask(member, "status")));
    const indexes = new Set(all.map(({ lastApplied }) => lastApplied));
    assert(indexes.size === 1, "a follower is still catching up");
  });
  const after = await cluster.leader();
  return {
    value: (1000 * succeeded) / elapsedMs,
    details: { elections: [after.term - term, "elections"], failed: [failed, "calls"] },
  };
}
