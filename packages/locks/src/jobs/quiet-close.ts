// Hides errors caused by shutdown from the scheduler.
//
// Closing aborts any run that takes too long to finish, which usually makes its `work` function
// throw. A scheduler would log that as a failure, and Croner would terminate the process. It's safe
// to swallow the error, because the next run reports the interruption anyway.

import { codeOf } from "@quorate/contracts";
import type { JobRun, Work } from "./options.ts";

/** Limits how far we follow an error's `cause` chain, since the chain could be circular. */
const MAX_CAUSES = 8;

/** Wraps a job's `work` function so that errors caused by shutdown are ignored. */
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
 * Returns true if the run was aborted by shutdown and the error, or one of its causes, has the
 * `QUORATE_CLOSED` code.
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
