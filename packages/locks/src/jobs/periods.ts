// Implements fixed-period jobs for `Locks.every` and `oncePer`. These don't need a cron-style
// calendar, because the due time is simply the start of the current period.

import type { Clock } from "@quorate/contracts";
import type { JobOptions, RunOptions, Work } from "./options.ts";
import { quietOnClose } from "./quiet-close.ts";

/** Options for a job that runs once per period. */
export type PeriodOptions = JobOptions & {
  /** The job name. Must be 1 to 240 characters long. */
  readonly name: string;
  /**
   * The period length in milliseconds. Must be at least 100. Periods are aligned to the Unix epoch
   * (UTC).
   */
  readonly everyMs: number;
};

/** The subset of `Locks` needed to start runs. */
type RunStarter = {
  readonly clock: Clock;
  readonly logError: (error: unknown) => void;
  runOnce(name: string, options: RunOptions, work: Work): Promise<boolean>;
};

/** Tolerance for timers that fire slightly before the start of a period. */
const EARLY_MS = 20;

/**
 * Returns a function that runs `work` unless some node has already started it in the current
 * period. Only the first call in each period contacts the cluster. Errors are passed to `onError`.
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
