// A replicated state with one table, one command and one query. This is the only
// application-specific code you need.

import { defineState, rejection, table } from "@quorate/state";

export const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    add({ counters }, { name, by }: { name: string; by: number }) {
      const value = (counters.get(name) ?? 0) + by;
      if (!Number.isSafeInteger(value)) {
        return rejection("QUORATE_COUNTER_RANGE", { value: counters.get(name) });
      }
      counters.set(name, value);
      return value;
    },
  },
  queries: { get: ({ counters }, name: string) => counters.get(name) },
});

export const shop = { counters };
