// Keeps the errors that closing causes away from the scheduler.
//
// Closing aborts a run that takes too long, and the work of that run then usually throws. A
// scheduler would log this as a failure, and Croner would end the process. No information is lost:
// the next run reports the interruption.

import { codeOf } from "@quorate/contracts";
import type { JobRun, Work } from "./options.ts";

/** The largest number of causes to follow, because a chain of causes can be circular. */
const MAX_CAUSES = 8;

/** Wraps the work of a job, so that it ignores errors that closing has caused. */
export function quietOnClose(work: Work): Work {
  return async (run) => {
    try {
      await work(run);
    } catch (error) {
      if (!isCausedByClose(error, run)) throw error;
    }
  };
}

/**
 * Returns true if closing has aborted the run, and the error or one of its causes has the code
 * `QUORATE_CLOSED`.
 */
export function isCausedByClose(error: unknown, { signal }: JobRun): boolean {
  if (!signal.aborted || codeOf(signal.reason) !== "QUORATE_CLOSED") return false;
  let cause = error;
  for (let depth = 0; depth < MAX_CAUSES; depth += 1) {
    if (codeOf(cause) === "QUORATE_CLOSED") return true;
    cause = Reflect.get(Object(cause), "cause");
  }
  return false;
}
