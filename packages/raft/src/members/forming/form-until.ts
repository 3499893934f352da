// The option `formUntil`, which permits empty nodes to form a cluster.
//
// Empty nodes cannot distinguish a first start from lost volumes, so the operator must say which it
// is. A flag would stay set after the first start, and a command would end up in a script. A date
// expires by itself, so it may stay in the configuration for ever.

import { checkArgument, shape } from "@quorate/contracts/internal";

/**
 * Forming is permitted only for this long before `formUntil`, so a distant date permits nothing.
 */
const PERMISSION_MS = 24 * 60 * 60 * 1000;
const SUGGESTED_MS = 2 * 60 * 60 * 1000;

/** `later` means that the 24 hours before `formUntil` have not begun. */
export type Permission = "granted" | "later" | "expired";

/** Returns the permission at a wall-clock time. Without `formUntil`, it never expires. */
export function permissionAt(wallMs: number, formUntilMs: number | undefined): Permission {
  if (formUntilMs === undefined) return "granted";
  if (wallMs >= formUntilMs) return "expired";
  return wallMs >= formUntilMs - PERMISSION_MS ? "granted" : "later";
}

const dateAndTime = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Returns milliseconds since 1970, or undefined if the value is not a valid time with a zone. */
export function parseFormUntil(value: unknown): number | undefined {
  const date = typeof value === "string" ? dateAndTime.exec(value)?.[1] : undefined;
  if (date === undefined) return undefined;
  // `Date.parse` turns February 30 into a day of March.
  const isInCalendar = new Date(date).getUTCDate() === Number(date.slice(-2));
  const ms = Date.parse(String(value));
  return isInCalendar && Number.isFinite(ms) ? ms : undefined;
}

export const formUntilShape: shape.Shape = shape.is(
  'a date and time with a zone, such as "2027-01-15T12:00Z"',
  (value) => parseFormUntil(value) !== undefined,
);

/**
 * Returns whether a value of `formUntil` lets empty nodes form a cluster at `wallMs` (milliseconds
 * since 1970). Throws `QUORATE_ARGUMENT_INVALID` if the value is not a time with a zone.
 */
export function formingPermission(formUntil: string, wallMs: number): Permission {
  checkArgument(formUntilShape, "formUntil", formUntil);
  return permissionAt(wallMs, parseFormUntil(formUntil));
}

/** Returns a value of `formUntil` that allows forming for the next two hours. */
export function suggestFormUntil(wallMs: number): string {
  const end = new Date(wallMs + SUGGESTED_MS);
  return `${end.toISOString().slice(0, "2027-01-15T12:00".length)}Z`;
}
