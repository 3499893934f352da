// Counters: integers within ±(2^53−1) that start at 0, and can expire.

import { checked, defineState, rejection, table } from "@quorate/state";
import * as v from "valibot";
import { fields, integer, pageRequest, recordName, timeToLive } from "./inputs.ts";

/** The fields of `add`, besides the name. */
export const addFields = {
  by: v.optional(integer, 1),
  ttlMs: timeToLive("If this increment creates the counter, it is deleted after this time, in ms."),
};
const addInput = fields({ name: recordName, ...addFields });

/**
 * The table, the commands and the queries of the counters. They reject a wrong input or an unknown
 * field with `QUORATE_INPUT_INVALID`.
 */
export const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    /**
     * Returns the value after the addition. `ttlMs` applies if this call creates the counter. Later
     * calls keep its deadline: otherwise steady traffic would never let a rate limit start again.
     */
    add: checked(addInput, ({ counters: values }, { name, by, ttlMs }) => {
      const remainingMs = values.remainingMs(name);
      // An addition to a counter whose deletion is due would be deleted with it.
      const current = remainingMs === 0 ? undefined : values.get(name);
      const before = current ?? 0;
      // The sum of two safe integers is less than 2^54 in magnitude, so rounding cannot bring an
      // unsafe sum back into the range.
      if (!Number.isSafeInteger(by) || !Number.isSafeInteger(before + by)) {
        return rejection("QUORATE_COUNTER_RANGE", { value: before });
      }
      const lifeMs = current === undefined ? ttlMs : remainingMs;
      values.set(name, before + by, lifeMs === undefined ? undefined : { ttlMs: lifeMs });
      return before + by;
    }),
    /** Returns the last value. The next addition starts at 0. */
    delete: checked(fields({ name: recordName }), ({ counters: values }, { name }) => {
      const value = values.get(name);
      values.delete(name);
      return value ?? rejection("QUORATE_NOT_FOUND");
    }),
  },
  queries: {
    get: checked(recordName, ({ counters: values }, name) => values.get(name)),
    list: checked(pageRequest, ({ counters: values }, request) => values.page(request)),
    /** Returns the value and, if the counter expires, the time until its deletion in ms. */
    inspect: checked(recordName, ({ counters: values }, name) => {
      const value = values.get(name);
      return value === undefined ? undefined : { value, remainingMs: values.remainingMs(name) };
    }),
  },
});
