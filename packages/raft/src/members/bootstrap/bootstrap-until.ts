// Implements the `bootstrapUntil` option, which allows empty nodes to bootstrap a cluster.
//
// Empty nodes can't tell a first start from the loss of all their volumes, so the operator has to
// say which it is. A flag would be left on after the first start, and a one-off command would end
// up in a script. A date expires by itself, so it's safe to leave in the configuration.

import { schema } from "@quorate/contracts/adapter-kit";
import { parseTimestamp } from "@quorate/contracts/internal";

/**
 * Bootstrapping is only allowed for this long before `bootstrapUntil`, so a date in the far future
 * can't leave it permanently enabled.
 */
const PERMISSION_MS = 24 * 60 * 60 * 1000;
const SUGGESTED_MS = 2 * 60 * 60 * 1000;

/** `later` means that `bootstrapUntil` is still more than 24 hours away. */
export type Permission = "granted" | "later" | "expired";

/**
 * Returns whether bootstrapping is allowed at a given wall-clock time. It's always allowed if
 * `bootstrapUntilMs` is undefined.
 */
export function permissionAt(wallMs: number, bootstrapUntilMs: number | undefined): Permission {
  if (bootstrapUntilMs === undefined) return "granted";
  if (wallMs >= bootstrapUntilMs) return "expired";
  return wallMs >= bootstrapUntilMs - PERMISSION_MS ? "granted" : "later";
}

/**
 * Returns milliseconds since the Unix epoch, or undefined unless the value is a valid date and time
 * with a time zone.
 */
export function parseBootstrapUntil(value: unknown): number | undefined {
  return typeof value === "string" ? parseTimestamp(value) : undefined;
}

export const bootstrapUntilSchema: schema.Schema = schema.is(
  'a date and time with a time zone, such as "2027-01-15T12:00Z"',
  (value) => parseBootstrapUntil(value) !== undefined,
);

/** Like `permissionAt`, but takes a `bootstrapUntil` string that has already been validated. */
export function bootstrapPermission(bootstrapUntil: string, wallMs: number): Permission {
  return permissionAt(wallMs, parseBootstrapUntil(bootstrapUntil));
}

/** Returns a `bootstrapUntil` value that allows bootstrapping for the next two hours. */
export function suggestBootstrapUntil(wallMs: number): string {
  const end = new Date(wallMs + SUGGESTED_MS);
  return `${end.toISOString().slice(0, "2027-01-15T12:00".length)}Z`;
}
