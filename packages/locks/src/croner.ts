// A guard for jobs of `croner`. The due times come from the job's pattern.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { JobOptions, Locks, Work } from "./locks.ts";

/** The part of a `Cron` that the guard uses. */
export type CronerJob = {
  readonly name: string | undefined;
  previousRuns(count: number, before: Date): Date[];
};

/**
 * Returns a callback for a `Cron` with a pattern and a name, which runs `work` on one instance. It rejects like `runOnce`: set
 * croner's option `catch`.
 *
 * @example
 * new Cron("0 3 * * *", { name: "report", catch: console.error }, once(locks(node), report));
 */
export function once(
  locks: Locks,
  work: Work,
  options: JobOptions = {},
): (job: CronerJob) => Promise<void> {
  checkArgument(shape.port("Locks", "runOnce"), "locks", locks);
  checkArgument(shape.callback, "work", work);
  checkArgument(shape.anyObject, "options", options);
  return async (job) => {
    const nextSecond = new Date((Math.floor(locks.clock.wallTime() / 1000) + 1) * 1000);
    const [dueAt, previousDueAt] = job.previousRuns(2, nextSecond).map(Number);
    checkArgument(shape.text, "the option name of the Cron", job.name);
    await locks.runOnce(
      String(job.name),
      { ...options, dueAt: Number(dueAt), previousDueAt },
      work,
    );
  };
}
