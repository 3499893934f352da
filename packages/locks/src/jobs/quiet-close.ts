// Closing aborts a run that takes too long, and its work then usually throws. A scheduler would log
// that as a failure, and croner would end the process. The next run reports the interruption.

import { codeOf } from "@quorate/contracts";
import type { JobRun, Work } from "./runner.ts";

/** Ends the search in causes that contain themselves. */
const MAX_CAUSES = 8;

/** Returns work that does not throw an error which closing has caused. */
export function quietOnClose(work: Work): Work {
  return async (run) => {
    try {
      await work(run);
    } catch (error) {
      if (!isCausedByClose(error, run)) throw error;
    }
  };
}

/** Returns true if closing has aborted the run, and the error or one of its causes says so. */
export function isCausedByClose(error: unknown, { signal }: JobRun): boolean {
  if (!signal.aborted || codeOf(signal.reason) !== "QUORATE_CLOSED") return false;
  let cause = error;
  for (let depth = 0; depth < MAX_CAUSES; depth += 1) {
    if (codeOf(cause) === "QUORATE_CLOSED") return true;
    cause = Reflect.get(Object(cause), "cause");
  }
  return false;
}
