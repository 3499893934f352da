// The hash table of keys, compared with a Map.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { defineState, localState, table as tableNamed } from "../src/index.ts";
import { type Chained, KeyTable } from "../src/key-table.ts";

interface Item extends Chained<Item> {}

const keys = ["", "\0", "__proto__", "é😀", ...Array.from({ length: 400 }, (_, at) => `key-${at}`)];
/** Long runs of additions or removals, so that the table grows and shrinks. */
const runs = fc.array(fc.record({ adds: fc.boolean(), run: fc.shuffledSubarray(keys) }), {
  maxLength: 8,
});

test("the table finds the same items as a Map after any additions and removals", () => {
  fc.assert(
    fc.property(runs, (steps) => {
      const [table, model] = [new KeyTable<Item>(), new Map<string, Item>()];
      for (const { adds, run } of [...steps, { adds: false, run: keys.slice(5) }]) {
        for (const key of run) {
          const known = model.get(key);
          if (adds && known === undefined) {
            const item = { key, hash: 0, next: undefined };
            model.set(key, item);
            table.add(item);
          } else if (!adds && known !== undefined) {
            model.delete(key);
            table.remove(known);
          }
        }
        expect(keys.filter((key) => table.get(key) !== model.get(key))).toEqual([]);
        expect(table.size).toBe(model.size);
      }
    }),
  );
});

test.each([undefined, null, 1, ["1"]])(
  "a query for the key %j, which is not text, finds nothing",
  async (key) => {
    const numbers = defineState({
      tables: { all: tableNamed<number>("numbers") },
      commands: { fill: ({ all }) => all.set("1", 1) },
      queries: { get: ({ all }, input: unknown) => all.get(input as string) },
    });
    const { call, read } = localState({ numbers });
    await call.numbers.fill();
    await read.numbers.get("2");
    expect(await read.numbers.get(key)).toBeUndefined();
  },
);
