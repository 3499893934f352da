// Shared schemas for command and query inputs. These are the only place inputs are validated, so
// the HTTP routes, @quorate/client and `node.call` all accept the same values and report the same
// errors.

import type { JsonValue } from "@quorate/server/http";
import * as v from "valibot";

const MAX_NAME_BYTES = 256;
const MAX_JSON_LEVELS = 100;
const SAFE_RANGE = "must be within ±(2^53−1)";
const encoder = new TextEncoder();

/** Validates a counter name or register key. */
export const recordName = v.custom<string>(
  isName,
  `must be a string of 1 to ${MAX_NAME_BYTES} UTF-8 bytes, and can't be "." or ".."`,
);

export const json = v.custom<JsonValue>(
  (value) => isJson(value, MAX_JSON_LEVELS),
  `must be a JSON value nested at most ${MAX_JSON_LEVELS} levels deep, with no out-of-range ` +
    "numbers",
);

/**
 * JSON parses 1e999 as Infinity. Clamp it to a finite number so that the command rejects it as out
 * of range rather than as a non-integer.
 */
export const integer = v.pipe(
  v.number(notInteger),
  v.toMinValue(-Number.MAX_VALUE),
  v.toMaxValue(Number.MAX_VALUE),
  v.integer(notInteger),
);

export const safeInteger = v.pipe(
  v.number(notInteger),
  v.integer(notInteger),
  v.minValue(Number.MIN_SAFE_INTEGER, SAFE_RANGE),
  v.maxValue(Number.MAX_SAFE_INTEGER, SAFE_RANGE),
);

/** The maximum TTL, which is ten years. */
export const maxTtlMs = 10 * 365 * 24 * 60 * 60 * 1000;
export const ttlRule = `a whole number of milliseconds from 1 to ${maxTtlMs}`;

/**
 * Returns the schema for an optional `ttlMs` field. `description` appears in the OpenAPI document.
 */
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

/**
 * The input for list queries. The range of `limit` isn't validated here because the table does
 * that.
 */
export const pageRequest = v.optional(
  fields({
    prefix: v.optional(v.string("must be a string")),
    after: v.optional(v.string("must be a string")),
    limit: v.optional(integer),
  }),
);

/**
 * Returns an object schema that rejects unknown fields, so that a misspelled condition or `ttlMs`
 * isn't silently ignored.
 */
export function fields<Entries extends v.ObjectEntries>(entries: Entries) {
  const known = Object.keys(entries).join(", ");
  return v.strictObject(entries, ({ expected }): string => {
    if (expected === "Object") return `must be an object (allowed fields: ${known})`;
    return expected === "never"
      ? `unknown field (allowed fields: ${known})`
      : "required field is missing";
  });
}

function isName(name: unknown): boolean {
  if (typeof name !== "string" || name.length > MAX_NAME_BYTES) return false;
  // These names can't be used as URL path segments, so the record would be unreachable over HTTP.
  if (name === "" || name === "." || name === "..") return false;
  // Short names don't need to be encoded, since each UTF-16 code unit takes at most three bytes in
  // UTF-8.
  return 3 * name.length <= MAX_NAME_BYTES || encoder.encode(name).length <= MAX_NAME_BYTES;
}

/**
 * Returns true if plain data can be represented as JSON within the nesting limit. That rules out
 * byte arrays, bigints and non-finite numbers.
 */
function isJson(value: unknown, levels: number): boolean {
  if (value === null || typeof value === "string" || typeof value === "boolean") return true;
  if (typeof value !== "object") return Number.isFinite(value);
  if (levels === 0 || value instanceof Uint8Array) return false;
  return Object.values(value).every((part) => isJson(part, levels - 1));
}

function notInteger({ received }: v.BaseIssue<unknown>): string {
  return `must be an integer, but got ${received}`;
}
