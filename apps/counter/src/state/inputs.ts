// The schemas from which the commands and queries build their inputs. Only they check an input, so
// the routes, @quorate/client and `node.call` accept the same values, and get the same errors.

import type { JsonValue } from "@quorate/server/http";
import * as v from "valibot";

const MAX_NAME_BYTES = 256;
const MAX_JSON_LEVELS = 100;
const encoder = new TextEncoder();

/** The name of a counter, or the key of a register. */
export const recordName = v.custom<string>(
  isName,
  `must be a string of 1 to ${MAX_NAME_BYTES} bytes of UTF-8, and not . or ..`,
);

export const json = v.custom<JsonValue>(
  (value) => isJson(value, MAX_JSON_LEVELS),
  `must be JSON with at most ${MAX_JSON_LEVELS} levels, and no number that is too large`,
);

/** JSON reads 1e999 as Infinity. Clamping lets a command reject it for its size, not its type. */
export const integer = v.pipe(
  v.number(notInteger),
  v.toMinValue(-Number.MAX_VALUE),
  v.toMaxValue(Number.MAX_VALUE),
  v.integer(notInteger),
);

/** The longest time to live: ten years. */
export const maxTtlMs = 10 * 365 * 24 * 60 * 60 * 1000;
export const ttlRule = `a whole number of milliseconds from 1 to ${maxTtlMs}`;

/** The optional field `ttlMs`, with its description for the OpenAPI document. */
export function timeToLive(
  description: string,
): v.OptionalSchema<v.GenericSchema<number>, undefined> {
  const rule = `must be ${ttlRule}`;
  const ms = v.pipe(
    v.number(rule),
    v.integer(rule),
    v.minValue(1, rule),
    v.maxValue(maxTtlMs, rule),
  );
  return v.optional(v.pipe(ms, v.description(description)));
}

/** The table checks the range of `limit`. */
export const pageRequest = v.optional(
  fields({
    prefix: v.optional(v.string("must be a string")),
    after: v.optional(v.string("must be a string")),
    limit: v.optional(integer),
  }),
);

/** An object with only these fields. A misspelled condition or `ttlMs` must not be ignored. */
export function fields<Entries extends v.ObjectEntries>(entries: Entries) {
  const known = Object.keys(entries).join(", ");
  return v.strictObject(entries, ({ expected }): string => {
    if (expected === "Object") return `must be an object; known fields: ${known}`;
    return expected === "never" ? `is unknown; known: ${known}` : "is missing";
  });
}

function isName(name: unknown): boolean {
  if (typeof name !== "string" || name.length > MAX_NAME_BYTES) return false;
  // URLs cannot carry these names, so no route could read the record.
  if (name === "" || name === "." || name === "..") return false;
  // A UTF-16 code unit takes at most three bytes.
  return 3 * name.length <= MAX_NAME_BYTES || encoder.encode(name).length <= MAX_NAME_BYTES;
}

/** Plain data is JSON unless it contains bytes, bigints or infinite numbers. */
function isJson(value: unknown, levels: number): boolean {
  if (value === null || typeof value === "string" || typeof value === "boolean") return true;
  if (typeof value !== "object") return Number.isFinite(value);
  if (levels === 0 || value instanceof Uint8Array) return false;
  return Object.values(value).every((part) => isJson(part, levels - 1));
}

function notInteger({ received }: v.BaseIssue<unknown>): string {
  return `must be an integer, found ${received}`;
}
