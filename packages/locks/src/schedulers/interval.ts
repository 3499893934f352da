// Jobs without a scheduler. The due time is the start of the current period.

import { checkArgument, shape } from "@quorate/contracts/internal";
import * as inputs from "../state/inputs.ts";
import type { Locks } from "../locks.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import { jobMembers, type JobOptions, type Work } from "../jobs/runner.ts";

/** The options of a job that runs once in each period. */
export type PeriodOptions = JobOptions & {
  readonly name: string;
  /** The length of a period in ms, at least 100. Periods are counted from 1970 in UTC. */
  readonly everyMs: number;
};

/** A timer for the start of a period may fire this much too early. */
const EARLY_MS = 20;

const periodOptions = shape.exactObject<PeriodOptions>({
  name: inputs.jobName,
  everyMs: inputs.everyMs,
  ...jobMembers,
});

/**
 * Returns a function that runs `work` unless an instance has started it in the current period.
 * Further calls in a period cost nothing. Call it several times in each period: a timer of the same
 * length drifts, and skips a period at some point. Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * setInterval(oncePer(locks(node), { name: "cleanup", everyMs: 60_000 }, cleanUp), 1000);
 */
export function oncePer(locks: Locks, options: PeriodOptions, work: Work): () => Promise<void> {
  checkArgument(shape.port("Locks", "runOnce"), "locks", locks);
  checkArgument(periodOptions, "options", options);
  checkArgument(shape.callback, "work", work);
  const { name, everyMs, ...job } = options;
  let latestDueAt: number | undefined;
  return async () => {
    const dueAt = Math.floor((locks.clock.wallTime() + EARLY_MS) / everyMs) * everyMs;
    if (dueAt === latestDueAt) return;
    latestDueAt = dueAt;
    const run = { ...job, dueAt, previousDueAt: Math.max(0, dueAt - everyMs) };
    await locks.runOnce(name, run, quietOnClose(work)).catch(job.onError ?? console.error);
  };
}
