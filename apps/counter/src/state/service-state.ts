// The replicated state of the service.

import { locks } from "@quorate/locks";
import type { RefusalsOf, State } from "@quorate/state";
import { counters } from "./counters.ts";
import { registers } from "./registers.ts";

/** Counters, registers and locks. */
export const serviceState = { counters, registers, locks: locks.state } satisfies State;

/** The type parameter of `connect` for clients of this service. */
export type ServiceState = typeof serviceState;

/** Returns the message for a refusal of the state, or undefined for the default message. */
export function describeRefusal({ code, facts }: RefusalsOf<ServiceState>): string | undefined {
  switch (code) {
    case "QUORATE_COUNTER_RANGE":
      return (
        `The counter is at ${facts.value}; the result would exceed ±(2^53−1). ` +
        "Its value is unchanged."
      );
    case "QUORATE_PRECONDITION":
      return facts.exists
        ? `The register is not as expected: its revision is ${facts.revision}.`
        : "The register is not as expected: it does not exist.";
    case "QUORATE_NOT_FOUND":
      return "There is nothing with this name.";
    case "QUORATE_NAME_INVALID":
      return `Names have ${facts.minBytes} to ${facts.maxBytes} bytes of UTF-8.`;
    case "QUORATE_REQUEST_INVALID":
      return `The member "${facts.field}" is not ${facts.rule}.`;
    default:
      // The catalogue of errors describes the refusals of the locks.
      return undefined;
  }
}
