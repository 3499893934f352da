// The option `bootstrapUntil`, which permits empty nodes to bootstrap a cluster.
//
// Empty nodes cannot distinguish a first start from lost volumes, so the operator must say which it
// is. A flag would stay set after the first start, and a command would end up in a script. A date
// expires by itself, so it may stay in the configuration for ever.

import { schema } from "@quorate/contracts/adapter-kit";

/** The permission begins this long before `bootstrapUntil`, so a distant date permits nothing. */
const PERMISSION_MS = 24 * 60 * 60 * 1000;
const SUGGESTED_MS = 2 * 60 * 60 * 1000;

/** `later` means that the 24 hours before `bootstrapUntil` have not begun. */
export type Permission = "granted" | "later" | "expired";

/** Returns the permission at a wall-clock time. Without `bootstrapUntil`, it never expires. */
export function permissionAt(wallMs: number, bootstrapUntilMs: number | undefined): Permission {
  if (bootstrapUntilMs === undefined) return "granted";
  if (wallMs >= bootstrapUntilMs) return "expired";
  return wallMs >= bootstrapUntilMs - PERMISSION_MS ? "granted" : "later";
}

const dateAndTime = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Returns milliseconds since 1970, or undefined if the value is not a valid time with a zone. */
export function parseBootstrapUntil(value: unknown): number | undefined {
  const date = typeof value === "string" ? dateAndTime.exec(value)?.[1] : undefined;
  if (date === undefined) return undefined;
  // `Date.parse` turns February 30 into a day of March.
  const isInCalendar = new Date(date).getUTCDate() === Number(date.slice(-2));
  const ms = Date.parse(String(value));
  return isInCalendar && Number.isFinite(ms) ? ms : undefined;
}

export const bootstrapUntilSchema: schema.Schema = schema.is(
  'a date and time with a zone, such as "2027-01-15T12:00Z"',
  (value) => parseBootstrapUntil(value) !== undefined,
);

/** Like `permissionAt`, for a checked value of `bootstrapUntil`. */
export function bootstrapPermission(bootstrapUntil: string, wallMs: number): Permission {
  return permissionAt(wallMs, parseBootstrapUntil(bootstrapUntil));
}

/** Returns a value of `bootstrapUntil` that allows bootstrapping for the next two hours. */
export function suggestBootstrapUntil(wallMs: number): string {
  const end = new Date(wallMs + SUGGESTED_MS);
  return `${end.toISOString().slice(0, "2027-01-15T12:00".length)}Z`;
}
