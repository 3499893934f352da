// Counters are integers within ±(2^53−1). They start at 0 and can optionally expire.

import { checked, defineState, rejection, table } from "@quorate/state";
import * as v from "valibot";
import { fields, integer, pageRequest, recordName, timeToLive } from "./inputs.ts";
import { deletePage, deletionRequest } from "./prefix-deletion.ts";

/** The input fields for `add`, other than the counter's name. */
export const addFields = {
  by: v.optional(integer, 1),
  ttlMs: timeToLive(
    "The counter's TTL in milliseconds. Only applies if this increment creates the counter.",
  ),
};
const addInput = fields({ name: recordName, ...addFields });

/**
 * The table, commands and queries for counters. Invalid input and unknown fields are rejected with
 * `QUORATE_INPUT_INVALID`.
 */
export const counters = defineState({
  tables: { counters: table<number>("counters") },
  publishedTables: ["counters"],
  commands: {
    /**
     * Adds to a counter and returns its new value. `ttlMs` only applies if this call creates the
     * counter. Later calls keep the original expiry time, because otherwise a rate limit would
     * never reset under steady traffic.
     */
    add: checked(addInput, ({ counters: values }, { name, by, ttlMs }) => {
      const remainingMs = values.remainingMs(name);
      // If the counter has expired but hasn't been deleted yet, start a new one. Otherwise this
      // increment would be lost when the deletion happens.
      const current = remainingMs === 0 ? undefined : values.get(name);
      const before = current ?? 0;
      // Checking the rounded sum is enough. The sum of two safe integers is less than 2^54 in
      // magnitude, so rounding can't bring an out-of-range result back into range.
      if (!Number.isSafeInteger(by) || !Number.isSafeInteger(before + by)) {
        return rejection("QUORATE_COUNTER_RANGE", { value: before });
      }
      const lifeMs = current === undefined ? ttlMs : remainingMs;
      values.set(name, before + by, lifeMs === undefined ? undefined : { ttlMs: lifeMs });
      return before + by;
    }),
    /** Deletes a counter and returns its final value. The next `add` starts again from 0. */
    delete: checked(fields({ name: recordName }), ({ counters: values }, { name }) => {
      const value = values.get(name);
      values.delete(name);
      return value ?? rejection("QUORATE_NOT_FOUND");
    }),
    /**
     * Atomically deletes up to `limit` counters that start with `prefix`, in ascending order. If
     * more remain, the result includes `next`. To delete every counter, pass `all: true` instead
     * of `prefix`.
     */
    deletePrefix: checked(deletionRequest, (tables, request) =>
      deletePage(tables.counters, request),
    ),
  },
  queries: {
    get: checked(recordName, ({ counters: values }, name) => values.get(name)),
    list: checked(pageRequest, ({ counters: values }, request) => values.page(request)),
    /** Returns the counter's value and, if it has a TTL, the milliseconds until it expires. */
    inspect: checked(recordName, ({ counters: values }, name) => {
      const value = values.get(name);
      return value === undefined ? undefined : { value, remainingMs: values.remainingMs(name) };
    }),
  },
});
