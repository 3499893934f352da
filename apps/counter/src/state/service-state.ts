// The replicated state of the service.

import { locks } from "@quorate/locks";
import type { RejectionsOf, State } from "@quorate/state";
import { counters } from "./counters.ts";
import { registers } from "./registers.ts";

/** Counters, registers and locks. */
export const serviceState = { counters, registers, locks: locks.state } satisfies State;

/** The type parameter of `connect` for clients of this service. */
export type ServiceState = typeof serviceState;

/** Returns the message for a rejection of the state, or undefined for the default message. */
export function describeRejection({
  code,
  details,
}: RejectionsOf<ServiceState>): string | undefined {
  switch (code) {
    case "QUORATE_COUNTER_RANGE":
      return (
        `The counter is at ${details.value}; the result would exceed ±(2^53−1). ` +
        "Its value is unchanged."
      );
    case "QUORATE_PRECONDITION":
      if ("value" in details) return "The register is not as expected: it has another value.";
      return details.exists
        ? `The register is not as expected: its revision is ${details.revision}.`
        : "The register is not as expected: it does not exist.";
    case "QUORATE_NOT_FOUND":
      return "There is nothing with this name.";
    default:
      // The catalogue of errors describes the rejections of the locks.
      return undefined;
  }
}
