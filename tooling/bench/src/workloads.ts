// Puts load on running servers, and measures its rate, its latencies and its cost.
import { setTimeout as delay } from "node:timers/promises";
import { acrossSnapshot, PATIENCE } from "./across-snapshot.ts";
import { closedLoop, type Load, openLoop, sampleOf, type Sequence } from "./load.ts";
import { type Sample, SAMPLE_LENGTH, type Sampler } from "./measure.ts";
import type { NativeClient, Plan } from "./native-load.ts";
import { highestPeakMiB, ownCpuMs } from "./processes.ts";
import type { Deployment, Member, Store } from "./systems/system.ts";

/** The length of the warm-up, as a multiple of `--sample-ms`. */
const WARM_UP_LENGTH = 10;

/**
 * V8 optimises the code that runs once for each log entry only after thousands of entries.
 * Concurrent writes share their entries, so only single writes warm that code up.
 *
 * The count is lower only in trial runs, with `--sample-ms` below `MIN_PUBLISHED_MS`.
 */
export function warmUpWrites(sampleMs: number): Sequence {
  return { count: Math.min(6000, Math.ceil(30 * sampleMs)) };
}

/** The first writes of new processes. The count is lower only in trial runs. */
export function coldWrites(sampleMs: number): Sequence {
  return { count: Math.min(500, Math.ceil(2.5 * sampleMs)) };
}

/** The rows of an import. The count is lower only in trial runs. */
export function importedRows(sampleMs: number): number {
  return Math.min(10_000, Math.ceil(50 * sampleMs));
}

/** The writes of a quiet application, whose processes fall asleep between two writes. */
export function pacedWrites(sampleMs: number): Sequence {
  const everyMs = 10;
  return { count: Math.ceil((SAMPLE_LENGTH * sampleMs) / everyMs), everyMs };
}

/** Systems that are compared get the same shape. */
export interface Shape extends Pick<Plan, "inFlight" | "connections"> {
  /** The least length of a sample, as a multiple of `--sample-ms`. Default: `SAMPLE_LENGTH`. */
  readonly length?: number;
}

export interface Workload<S> extends Shape {
  readonly operation: (store: S, caller: number) => Promise<unknown>;
  /** If set, operations begin at this rate, without waiting for earlier operations. */
  readonly perSecond?: number;
  /** The number of calls in one operation. Default: 1. */
  readonly callsEach?: number;
  /** If true, a sample does not wait for a snapshot. */
  readonly onlyReads?: boolean;
  /** The longest wait for a snapshot, as a multiple of `--sample-ms`. Default: `PATIENCE`. */
  readonly patience?: number;
  /** Runs before the warm-up. */
  readonly fill?: (store: S, sampleMs: number) => Promise<unknown>;
}

/** Measures a workload that this process generates. */
export function loaded<S extends Store = Store>(
  workload: Workload<S>,
): (cluster: Deployment<S>) => Sampler {
  const { connections, callsEach = 1, fill, onlyReads } = workload;
  const { length = SAMPLE_LENGTH, patience = PATIENCE } = workload;
  return (cluster) => async (sampleMs, isWarmUp) => {
    const { leader } = await cluster.roles();
    // New connections for each sample, because servers close idle ones.
    using store = await cluster.connect(connections, leader);
    if (isWarmUp) await fill?.(store, sampleMs);
    const open = (_: unknown, caller: number) =>
      cluster.retry(() => workload.operation(store, caller));
    await Promise.all(Array.from({ length: connections }, open));
    const forMs = sampleMs * (isWarmUp ? WARM_UP_LENGTH : length);
    const run = () => generate(workload, store, forMs);
    const snapshots = onlyReads ? undefined : cluster.snapshots;
    return await withCosts(cluster, { leader, callsEach }, () =>
      acrossSnapshot(run, snapshots, patience * sampleMs),
    );
  };
}

/** Measures the load of a client in C. */
export function loadedBy(client: NativeClient, shape: Shape): (cluster: Deployment) => Sampler {
  const { length = SAMPLE_LENGTH } = shape;
  return (cluster) => async (sampleMs, isWarmUp) => {
    const { leader } = await cluster.roles();
    const forMs = sampleMs * (isWarmUp ? WARM_UP_LENGTH : length);
    const run = () => client(leader, { ...shape, forMs });
    return withCosts(cluster, { leader }, () =>
      acrossSnapshot(run, cluster.snapshots, PATIENCE * sampleMs),
    );
  };
}

interface Accounting {
  readonly leader: Member;
  /**
   * The member that makes the calls. Its processor time is reported as `client-cpu`, and is left
   * out of `follower-cpu`.
   */
  readonly caller?: Member;
  readonly callsEach?: number;
}

/** Runs a load. Returns the rate of its successful calls, and the processor time for each call. */
export async function withCosts(
  cluster: Deployment,
  { leader, caller, callsEach = 1 }: Accounting,
  run: () => Promise<Load>,
): Promise<Sample> {
  const { members } = cluster;
  const before = members.map((member) => cluster.cpuMsOf(member));
  const clientBefore = ownCpuMs();
  const load = await run();
  const clientMs = ownCpuMs() - clientBefore;
  const usedMs = members.map((member, at) => cluster.cpuMsOf(member) - (before[at] ?? 0));
  const usedBy = (some: readonly Member[]) =>
    some.reduce((sum, member) => sum + (usedMs[members.indexOf(member)] ?? 0), 0);

  const { completed, failed = 0 } = load;
  if (failed >= completed) throw new Error(`all ${completed} operations failed`);
  const calls = (completed - failed) * callsEach;
  const perCall = (ms: number) => [(1000 * ms) / calls, "µs/call"] as const;
  const followers = members.filter((member) => member !== leader && member !== caller);
  return {
    value: (load.perSecond * calls) / completed,
    details: {
      ...sampleOf(load).details,
      "servers-cpu": perCall(usedBy(members)),
      "leader-cpu": perCall(usedBy([leader])),
      "follower-cpu": perCall(usedBy(followers) / followers.length),
      "client-cpu": perCall(caller === undefined ? clientMs : usedBy([caller])),
      memory: [highestPeakMiB(cluster.pids), "MiB"],
      failed: [failed, "operations"],
    },
  };
}

async function generate<S>(workload: Workload<S>, store: S, forMs: number): Promise<Load> {
  const { inFlight, perSecond } = workload;
  let failed = 0;
  // An election on a busy machine fails some operations. They do not count as work.
  const operation = (caller: number) =>
    workload.operation(store, caller).catch(() => {
      failed += 1;
      return delay(20);
    });
  const load =
    perSecond === undefined
      ? await closedLoop(operation, inFlight, forMs)
      : await openLoop(operation, { perSecond, forMs });
  return { ...load, failed };
}
