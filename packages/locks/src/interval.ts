// A guard for timers that have no due times, such as `setInterval`. The due time is the start of the current period.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { JobOptions, Locks, Work } from "./locks.ts";

/** The options of a job that runs once in each period. */
export type PeriodOptions = JobOptions & {
  readonly name: string;
  /** The length of a period in ms, at least 100. Periods are counted from 1970 in UTC. */
  readonly everyMs: number;
  /** Called with errors of the work or the cluster. Default: prints them. */
  readonly onError?: (error: unknown) => void;
};

/** A timer for the start of a period may fire this much too early. */
const EARLY_MS = 20;

/**
 * Returns a function that runs `work` unless an instance has started it in the current period. Further calls in a period cost
 * nothing, so the timer can be faster than the period. Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * setInterval(oncePer(locks(node), { name: "cleanup", everyMs: 60_000 }, cleanUp), 1000);
 */
export function oncePer(locks: Locks, options: PeriodOptions, work: Work): () => Promise<void> {
  checkArgument(shape.port("Locks", "runOnce"), "locks", locks);
  checkArgument(shape.anyObject, "options", options);
  checkArgument(shape.callback, "work", work);
  const { name, everyMs, onError = console.error, ...job } = options;
  checkArgument(shape.wholeNumber({ from: 100 }), "everyMs", everyMs);
  let latestDueAt: number | undefined;
  return async () => {
    const dueAt = Math.floor((locks.clock.wallTime() + EARLY_MS) / everyMs) * everyMs;
    if (dueAt === latestDueAt) return;
    latestDueAt = dueAt;
    await locks
      .runOnce(name, { ...job, dueAt, previousDueAt: dueAt - everyMs }, work)
      .catch(onError);
  };
}
