// Measures the cost of a call in a three-process cluster that uses the built packages, file storage
// and TCP. In the `embedded` group, an application calls its own in-process node. In the `port`
// group, a single client calls the counter service on its client port. Both groups are kept short
// so that `--against` can run them many times.
import type { OperationName } from "../embedded-member.ts";
import { type Benchmark, median, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { ask, embedded } from "../systems/embedded.ts";
import { builtCommand, quorate, type ServiceStore } from "../systems/quorate.ts";
import { type Deployment, sharing } from "../systems/system.ts";
import { loaded, warmUpWrites, withCosts } from "../workloads.ts";
import { anyKey, singleWrites, writes } from "./service.ts";

interface Calls {
  readonly operation: OperationName;
  readonly at: "leader" | "follower";
  readonly inFlight: number;
}

const KEYS = 1000;
const unit = "writes/s";
const embeddedWrites: Readonly<Record<string, Calls>> = {
  "put-at-leader": { operation: "put", at: "leader", inFlight: 256 },
  "put-at-follower": { operation: "put", at: "follower", inFlight: 256 },
  "increment-at-leader": { operation: "increment", at: "leader", inFlight: 256 },
  "increment-at-follower": { operation: "increment", at: "follower", inFlight: 256 },
  single: { operation: "put", at: "leader", inFlight: 1 },
};

/**
 * Returns the `embedded` group. If `usesWorker` is set, returns the `worker` group instead, which
 * makes the same calls with Raft running in a worker thread.
 */
export function embeddedBenchmarks({ usesWorker = false } = {}): readonly Benchmark[] {
  const onCluster = sharing(embedded({ keys: KEYS, measuresStalls: false, usesWorker }));
  const group = usesWorker ? "worker" : "embedded";
  return [
    ...Object.entries(embeddedWrites).map(([name, calls]) => {
      const open = onCluster((cluster) => writesInside(cluster, calls));
      return { group, name: `${group}-${name}`, unit, open };
    }),
    { group, name: `${group}-stale-read`, unit: "µs/read", open: onCluster(staleReads) },
  ];
}

/**
 * Returns the `port` group. `program` supplies the command line for starting the counter service.
 */
export function portBenchmarks(program = builtCommand): readonly Benchmark[] {
  const onCluster = sharing(quorate(program));
  const shape = { inFlight: 256, connections: 1 };
  const increments = loaded<ServiceStore>({
    ...shape,
    operation: (store, caller) => store.increment(caller, anyKey()),
  });
  const group = "port";
  return [
    { group, name: "port-put", unit, open: onCluster(writes(shape)) },
    { group, name: "port-increment", unit, open: onCluster(increments) },
    { group, name: "port-single", unit, open: onCluster(singleWrites({ ...shape, inFlight: 1 })) },
  ];
}

function writesInside(cluster: Deployment, { operation, at, inFlight }: Calls): Sampler {
  return async (sampleMs, isWarmUp) => {
    const roles = await cluster.roles();
    const caller = roles[at];
    if (isWarmUp && inFlight === 1) await ask(caller, "putOneByOne", warmUpWrites(sampleMs));
    const plan = { operation, inFlight, forMs: SAMPLE_LENGTH * sampleMs };
    return withCosts(cluster, { leader: roles.leader, caller }, () => ask(caller, "load", plan));
  };
}

/** Measures the mean latency of a stale read on a follower, in µs. */
async function staleReads(cluster: Deployment): Promise<Sampler> {
  await ask((await cluster.roles()).leader, "fill", { from: 0, to: KEYS });
  return async (sampleMs) => {
    const { follower } = await cluster.roles();
    // Read in short bursts. Stale reads never yield to the event loop, so the follower would miss
    // heartbeats during one long run.
    const plan = { operation: "staleRead", inFlight: 1, forMs: sampleMs / 10 } as const;
    const rates: number[] = [];
    while (rates.length < 10) rates.push((await ask(follower, "load", plan)).perSecond);
    return 1e6 / median(rates);
  };
}
