// The simulated cluster of the workloads for jobs that run every five seconds.

import { definition } from "../../src/state/definition.ts";
import type { Variant } from "./holders.ts";

export const EVERY_MS = 5000;
/**
 * The time without faults at the end. It exceeds a minute, because a job that is up to a minute
 * ahead is not blocked and waits for its due time.
 */
export const CALM_MS = 90_000;

/** Returns options of `simulateApplication`. Ten times longer timeouts make the seeds cheap. */
export function jobCluster(seed: number, { state = definition }: Variant = {}) {
  return {
    seed,
    stretch: 10,
    raft: { heartbeatMs: 500, electionTimeoutMs: [1500, 3000] },
    wallClockErrorMs: 500,
    state: { locks: state },
  } as const;
}
