// Counters are integers within ±(2^53−1). They start at 0 and can optionally expire.

import { checked, defineState, rejection, table } from "@quorate/state";
import * as v from "valibot";
import { addInput, currentOf, increment, withTtl } from "./increments.ts";
import { fields, pageRequest, recordName, safeInteger, timeToLive } from "./inputs.ts";
import { deletePage, deletionRequest } from "./prefix-deletion.ts";

/** The milliseconds until each counter expires, for those that have a TTL. */
export type Ttls = readonly (readonly [name: string, remainingMs: number])[];

/** The input fields for `set`, other than the counter's name. */
export const setCounterFields = {
  value: safeInteger,
  ttlMs: timeToLive("The counter's TTL in milliseconds. By default it never expires."),
};
const nameList = v.pipe(v.array(recordName, "must be an array of names"), v.maxLength(1000));
const setInput = fields({ name: recordName, ...setCounterFields });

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
     * counter. An increment that would cross `min` or `max` is rejected with
     * `QUORATE_PRECONDITION`, unless you set `clamp` to add whatever fits.
     */
    add: checked(addInput, ({ counters: values }, input) => {
      const result = increment(values, input);
      return "added" in result ? result.value : result;
    }),
    /** Like `add`, but also returns the amount that was added and the counter's remaining TTL. */
    increment: checked(addInput, ({ counters: values }, input) => increment(values, input)),
    /** Sets a counter, which expires after `ttlMs`. Omitting `ttlMs` clears any existing TTL. */
    set: checked(setInput, ({ counters: values }, { name, value, ttlMs }) => {
      const created = !currentOf(values, name).exists;
      values.set(name, value, { ttlMs });
      return { created };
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
    /** Returns the remaining TTLs of up to 1,000 counters, leaving out any that don't have one. */
    ttls: checked(
      nameList,
      ({ counters: values }, names): Ttls =>
        names.flatMap((name) => {
          const remainingMs = values.remainingMs(name);
          return remainingMs === undefined ? [] : [[name, remainingMs]];
        }),
    ),
    /** Like `list`, but with each counter's remaining TTL. */
    inspectPage: checked(pageRequest, ({ counters: values }, request) => {
      const page = values.page(request);
      const entries = page.entries.map(
        ([name, value]) => [name, withTtl({ value }, values.remainingMs(name))] as const,
      );
      return { ...page, entries };
    }),
  },
});
