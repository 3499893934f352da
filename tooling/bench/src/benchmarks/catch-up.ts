// Measures how quickly a restarted follower catches up from the leader's log. The rate shouldn't
// fall as the backlog grows. The time includes starting the process.
import assert from "node:assert";
import { defaultPlan } from "../library/samplers.ts";
import type { Benchmark, Sampler } from "../measure.ts";
import { ask, raftNode, withBuiltPackages } from "../systems/library.ts";
import { type Deployment, separately } from "../systems/system.ts";
import { scaledCount } from "../workloads.ts";

/** Both backlogs are too short to trigger a snapshot, which the follower would receive instead. */
const [SMALL, LARGE] = [20_000, 160_000];

export function catchUpBenchmarks(): readonly Benchmark[] {
  return [SMALL, LARGE].map((entries) => ({
    group: "catch-up",
    name: `catch-up-${entries}`,
    unit: "entries/s",
    comparedTo: entries === SMALL ? undefined : `catch-up-${SMALL}`,
    open: separately(raftNode(withBuiltPackages), (cluster) => catchUp(cluster, entries)),
  }));
}

function catchUp(cluster: Deployment, entries: number): Sampler {
  return async (sampleMs) => {
    const { leader, follower } = await cluster.roles();
    await cluster.signal(follower, "SIGKILL");
    const maxCalls = scaledCount(entries, sampleMs);
    const plan = { ...defaultPlan, commandBytes: 8, inFlight: 1000, maxCalls };
    const { succeeded } = await ask(leader, "load", plan);
    const target = await ask(leader, "status");

    const startMs = performance.now();
    cluster.launch(follower);
    await cluster.retry(async () => {
      const { lastApplied } = await ask(follower, "status");
      assert(lastApplied >= target.lastApplied, "the follower is still catching up");
    });
    const value = (1000 * succeeded) / (performance.now() - startMs);
    const cpu = [(1000 * cluster.cpuMsOf(follower)) / succeeded, "µs/entry"] as const;
    return { value, details: { cpu } };
  };
}
