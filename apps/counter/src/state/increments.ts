// Adds to a counter, optionally within bounds. The bounds belong to the increment rather than to the
// counter, so you can change a quota without touching any stored data.

import { rejection, type WritableTable } from "@quorate/state";
import * as v from "valibot";
import { fields, integer, recordName, safeInteger, timeToLive } from "./inputs.ts";

/** The result of `counters.increment`. */
export type Increment = {
  /** The counter's new value. */
  readonly value: number;
  /** The amount that was added, which only differs from `by` if you set `clamp`. */
  readonly added: number;
  /** The milliseconds until the counter expires. Omitted if it doesn't have a TTL. */
  readonly remainingMs?: number;
};

function bound(description: string): v.OptionalSchema<v.GenericSchema<number>, undefined> {
  return v.optional(v.pipe(safeInteger, v.description(description)));
}

/** The input fields for an increment, other than the counter's name. */
export const addFields = {
  by: v.optional(integer, 1),
  ttlMs: timeToLive(
    "The counter's TTL in milliseconds. Only applies if this increment creates the counter.",
  ),
  min: bound("Refuses a decrease that would take the counter below this value."),
  max: bound("Refuses an increase that would take the counter above this value."),
  clamp: v.optional(
    v.pipe(
      v.boolean("must be true or false"),
      v.description("Adds as much as fits within the bounds, instead of refusing the increment."),
    ),
  ),
};

export const addInput = v.pipe(
  fields({ name: recordName, ...addFields }),
  v.forward(
    v.check(({ min = -Infinity, max = Infinity }) => min <= max, "can't be greater than `max`"),
    ["min"],
  ),
);
type AddInput = v.InferOutput<typeof addInput>;

/**
 * Returns the increment's result, or a rejection. `ttlMs` only applies if this call creates the
 * counter. Later calls keep the original expiry time, because otherwise a rate limit would never
 * reset under steady traffic.
 */
export function increment(counters: WritableTable<number>, input: AddInput) {
  const { name, by, ttlMs, clamp } = input;
  const { value: before, remainingMs, exists } = currentOf(counters, name);
  if (!Number.isSafeInteger(by)) return rejection("QUORATE_COUNTER_RANGE", { value: before });

  const added = amountThatFits(before, input);
  if (added !== by && clamp !== true) {
    const limit = by > 0 ? { max: input.max ?? null } : { min: input.min ?? null };
    return rejection("QUORATE_PRECONDITION", withTtl({ value: before, ...limit }, remainingMs));
  }
  // Like a refusal, a clamped increment that gets nothing doesn't create the counter.
  if (added === 0 && by !== 0) return withTtl({ value: before, added }, remainingMs);
  // Checking the rounded sum is enough. The sum of two safe integers is less than 2^54 in
  // magnitude, so rounding can't bring an out-of-range result back into range.
  const value = before + added;
  if (!Number.isSafeInteger(value)) return rejection("QUORATE_COUNTER_RANGE", { value: before });

  const lifeMs = exists ? remainingMs : ttlMs;
  counters.set(name, value, lifeMs === undefined ? undefined : { ttlMs: lifeMs });
  return withTtl({ value, added }, lifeMs);
}

/**
 * A counter that has expired but hasn't been deleted yet counts as missing. Otherwise an increment
 * would be lost when the deletion happens.
 */
export function currentOf(
  counters: WritableTable<number>,
  name: string,
): { readonly value: number; readonly remainingMs: number | undefined; readonly exists: boolean } {
  const remainingMs = counters.remainingMs(name);
  const value = remainingMs === 0 ? undefined : counters.get(name);
  if (value === undefined) return { value: 0, remainingMs: undefined, exists: false };
  return { value, remainingMs, exists: true };
}

/**
 * Each bound only limits movement towards it, so a counter that's already beyond a lowered cap can
 * still be refunded.
 */
function amountThatFits(before: number, { by, min = -Infinity, max = Infinity }: AddInput): number {
  if (by > 0) return Math.min(by, Math.max(0, max - before));
  return Math.max(by, Math.min(0, min - before));
}

export function withTtl<Fields extends object>(
  given: Fields,
  remainingMs: number | undefined,
): Fields & { readonly remainingMs?: number } {
  return remainingMs === undefined ? given : { ...given, remainingMs };
}
