// The state of the sample service. Its commands trust their inputs.

import { locks } from "@quorate/locks";
import { defineState, rejection, table } from "@quorate/state";
import type { JsonValue } from "../../src/http/index.ts";

const counters = defineState({
  tables: { values: table<number>("counters") },
  commands: {
    add({ values }, { name, by }: { name: string; by: number }) {
      const sum = (values.get(name) ?? 0) + by;
      values.set(name, sum);
      return sum;
    },
    delete: ({ values }, name: string) => void values.delete(name),
  },
  queries: {
    get: ({ values }, name: string) => values.get(name),
    list: ({ values }, request: { after?: string }) => values.page(request),
  },
});

type Write = { key: string; value: JsonValue; expected?: number | undefined };

const registers = defineState({
  tables: { values: table<JsonValue>("registers") },
  commands: {
    set({ values }, { key, value, expected }: Write) {
      const exists = values.has(key);
      if (expected !== undefined && values.get(key) !== expected) {
        return rejection("QUORATE_PRECONDITION", { exists });
      }
      values.set(key, value);
      return { created: !exists };
    },
    delete: ({ values }, key: string) => void values.delete(key),
  },
  queries: { get: ({ values }, key: string) => values.get(key) },
});

export const sampleState = { counters, registers, locks: locks.state };
export type SampleState = typeof sampleState;
