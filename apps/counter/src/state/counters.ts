// Counters: integers within ±(2^53−1) that start at 0.

import { defineState, type PageRequest, rejection, table } from "@quorate/state";
import { isName, nameRule } from "./inputs.ts";

/** The table, the commands and the queries of the counters. */
export const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    /** Returns the value after the addition. */
    add({ counters: values }, { name, by }: { readonly name: string; readonly by: number }) {
      if (!isName(name)) return rejection("QUORATE_REQUEST_INVALID", nameRule);
      const before = values.get(name) ?? 0;
      // The sum of two safe integers is less than 2^54 in magnitude, so rounding cannot bring an
      // unsafe sum back into the range.
      if (!Number.isSafeInteger(by) || !Number.isSafeInteger(before + by)) {
        return rejection("QUORATE_COUNTER_RANGE", { value: before });
      }
      values.set(name, before + by);
      return before + by;
    },
    /** Returns the last value. The next addition starts at 0. */
    delete({ counters: values }, { name }: { readonly name: string }) {
      const value = values.get(name);
      values.delete(name);
      return value ?? rejection("QUORATE_NOT_FOUND");
    },
  },
  queries: {
    get: ({ counters: values }, name: string) => values.get(name),
    list: ({ counters: values }, request: PageRequest | undefined) => values.page(request),
  },
});
