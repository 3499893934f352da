// Jobs that run once in each period, for `Locks.every` and `oncePer`. They need no calendar: the
// due time is the start of the current period.

import type { Clock } from "@quorate/contracts";
import type { JobOptions, RunOptions, Work } from "./options.ts";
import { quietOnClose } from "./quiet-close.ts";

/** The options of a job that runs once in each period. */
export type PeriodOptions = JobOptions & {
  /** The name of the job, with 1 to 240 characters. */
  readonly name: string;
  /** The length of a period in ms, at least 100. Periods are counted from 1970 in UTC. */
  readonly everyMs: number;
};

/** The part of `Locks` that starts runs. */
type RunStarter = {
  readonly clock: Clock;
  readonly logError: (error: unknown) => void;
  runOnce(name: string, options: RunOptions, work: Work): Promise<boolean>;
};

/** A timer for the start of a period may fire this much too early. */
const EARLY_MS = 20;

/**
 * Returns a function that runs `work`, unless a node has started it in the current period.
 * Only its first call in each period reaches the cluster. Errors go to `onError`.
 */
export function guardPeriods(
  locks: RunStarter,
  options: PeriodOptions,
  work: Work,
): () => Promise<void> {
  const { name, everyMs, ...job } = options;
  let latestDueAt: number | undefined;
  return async () => {
    const dueAt = Math.floor((locks.clock.wallTime() + EARLY_MS) / everyMs) * everyMs;
    if (dueAt === latestDueAt) return;
    latestDueAt = dueAt;
    const run = { ...job, dueAt, previousDueAt: Math.max(0, dueAt - everyMs) };
    await locks.runOnce(name, run, quietOnClose(work)).catch(job.onError ?? locks.logError);
  };
}
