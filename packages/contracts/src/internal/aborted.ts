// Error reporting for calls that are cancelled through an `AbortSignal`.

import type { Outcome } from "../error-catalogue.ts";
import { QuorateError } from "../errors.ts";

/** Creates the `QUORATE_ABORTED` error for a call whose signal was aborted. */
export function aborted(reason: unknown, outcome: Outcome): QuorateError {
  const message =
    outcome === "unknown" ? "the call was aborted; its outcome is unknown" : "the call was aborted";
  const hint = outcome === "none" ? "The call had no effect, so it is safe to retry." : undefined;
  return new QuorateError({ code: "QUORATE_ABORTED", message, hint, outcome, cause: reason });
}
