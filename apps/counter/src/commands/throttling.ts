// Lets an export or import outlast a rate limit. Their requests are large, so a limit can hold one
// back for longer than the client's timeout, and running the command again would start over.

import { isQuorateError } from "@quorate/contracts";

/** The client backs off until its timeout on each attempt, so this is two minutes by default. */
const MAX_ATTEMPTS = 12;

/** The last of these refuses a write that has waited for so long that its key is too old. */
const HELD_BACK = new Set(["QUORATE_RATE_LIMITED", "QUORATE_BUSY", "QUORATE_RESULT_DISCARDED"]);

export async function retryWhileThrottled<Result>(send: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await send();
    } catch (error) {
      if (!wasHeldBack(error) || attempt === MAX_ATTEMPTS) throw error;
    }
  }
}

function wasHeldBack(error: unknown): boolean {
  // A write that may still take effect could overwrite a later line, so don't go past it.
  return isQuorateError(error) && error.outcome === "none" && HELD_BACK.has(error.code);
}
