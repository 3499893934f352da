// Defines the counter service's replicated state.

import { locks } from "@quorate/locks";
import type { RejectionsOf, State } from "@quorate/state";
import { counters } from "./counters.ts";
import { registers } from "./registers.ts";

/** The service's complete state, made up of counters, registers and locks. */
export const serviceState = { counters, registers, locks: locks.state } satisfies State;

/** Pass this as the type argument to `connect` to get a typed client for this service. */
export type ServiceState = typeof serviceState;

/**
 * Returns a human-readable message for a rejected command, or undefined to use the default message.
 */
export function describeRejection({
  code,
  details,
}: RejectionsOf<ServiceState>): string | undefined {
  switch (code) {
    case "QUORATE_COUNTER_RANGE":
      return (
        "The result would be outside the range ±(2^53−1), so the counter is unchanged at " +
        `${details.value}.`
      );
    case "QUORATE_PRECONDITION":
      if (!("exists" in details)) return describeBound(details);
      if ("value" in details) return "Precondition failed: the register has a different value.";
      return details.exists
        ? `Precondition failed: the register is at revision ${details.revision}.`
        : "Precondition failed: the register doesn't exist.";
    case "QUORATE_NOT_FOUND":
      return "No counter or register exists with this name.";
    default:
      // Lock rejections already have messages in the error catalogue.
      return undefined;
  }
}

function describeBound(details: { readonly value: number; readonly max?: unknown }): string {
  const crossing = details.max === undefined ? "below `min`" : "above `max`";
  return `The increment would take the counter ${crossing}, so it's unchanged at ${details.value}.`;
}
