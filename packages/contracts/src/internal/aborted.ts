// The error of a call whose signal has aborted.

import type { Outcome } from "../error-catalogue.ts";
import { QuorateError } from "../errors.ts";

/** Returns the error for a call whose signal has aborted. */
export function aborted(reason: unknown, outcome: Outcome): QuorateError {
  const message =
    outcome === "unknown" ? "the call was aborted; the outcome is unknown" : "the call was aborted";
  const hint = outcome === "none" ? "The call had no effect, and can be repeated." : undefined;
  return new QuorateError({ code: "QUORATE_ABORTED", message, hint, outcome, cause: reason });
}
