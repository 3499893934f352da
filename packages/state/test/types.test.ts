// The types that the compiler infers for callers and authors, and the places of its errors.
import * as v from "valibot";
import { expect, expectTypeOf, test } from "vitest";
import {
  type Calls,
  type Change,
  type Changes,
  checked,
  defineState,
  type Reads,
  rejection,
  rejectionOf,
  table,
} from "../src/index.ts";
import { callers as callersOf } from "../src/internal.ts";
import { counters, type service } from "./service-state.ts";

type Item = { name: string; count: number };
type Options = { readonly timeoutMs?: number };

const stock = defineState({
  tables: { items: table<Item>("items") },
  commands: {
    reserve: checked(
      v.object({ name: v.string(), count: v.optional(v.number(), 1) }),
      ({ items }, { name, count }) => {
        const item = items.get(name);
        if (item === undefined || item.count < count) return rejection("OUT_OF_STOCK", { name });
        items.set(name, { ...item, count: item.count - count });
        return { left: item.count - count };
      },
    ),
    clear({ items }) {
      for (const [name] of items.entries()) items.delete(name);
    },
  },
  queries: { all: ({ items }) => [...items.entries()] },
});

// Declared only: the tests are about types.
declare const call: Calls<typeof service & { readonly stock: typeof stock }, Options>;
declare const read: Reads<typeof service & { readonly stock: typeof stock }, Options>;

test("commands and queries have the types of their functions, without rejections", () => {
  type Add = (input: { name: string; by: number }, options?: Options) => Promise<number>;
  expectTypeOf<typeof call.counters.add>().toEqualTypeOf<Add>();
  type Get = (input: string, options?: Options) => Promise<number | undefined>;
  expectTypeOf<typeof read.counters.get>().toEqualTypeOf<Get>();
});

test("a schema gives the input that callers write, with optional properties where it has defaults", () => {
  expectTypeOf<Parameters<typeof call.stock.reserve>[0]>().toEqualTypeOf<{
    name: string;
    count?: number | undefined;
  }>();
  expectTypeOf<ReturnType<typeof call.stock.reserve>>().toEqualTypeOf<Promise<{ left: number }>>();
});

test("commands and queries without an input are called without one", () => {
  expectTypeOf(() => call.stock.clear()).returns.toEqualTypeOf<Promise<undefined>>();
  expectTypeOf(() => read.stock.all(undefined, { timeoutMs: 1 })).toBeFunction();
});

test("the code of a rejection determines the type of its details", () => {
  const rejected = rejectionOf<typeof stock>(new Error("not a rejection"));
  expect(rejected).toBeUndefined();
  if (rejected?.code === "OUT_OF_STOCK") {
    expectTypeOf(rejected.details).toEqualTypeOf<{ name: string }>();
  }
  const ofState = rejectionOf<typeof service>(new Error("not a rejection"));
  if (ofState?.code === "QUORATE_COUNTER_RANGE") {
    expectTypeOf(ofState.details).toEqualTypeOf<{ value: number | undefined }>();
  }
});

test("a command over two definitions gets the tables of both, and calls the other's commands as functions", () => {
  const orders = defineState({
    tables: { ...counters.tables, ...stock.tables },
    commands: {
      order(tables, name: string) {
        tables.items.set(name, { name, count: 1 });
        return counters.commands.add(tables, { name, by: 1 });
      },
    },
    queries: {},
  });
  expectTypeOf<
    ReturnType<Calls<{ readonly orders: typeof orders }, Options>["orders"]["order"]>
  >().toEqualTypeOf<Promise<number>>();
});

test("a definition may omit its commands or its queries, and then has none", () => {
  const bare = defineState({ tables: stock.tables });
  expectTypeOf<keyof Calls<{ bare: typeof bare }, Options>["bare"]>().toBeNever();
  expectTypeOf<keyof Reads<{ bare: typeof bare }, Options>["bare"]>().toBeNever();
});

test("a step gets the values of its table, and may declare their earlier type", () => {
  defineState({
    tables: { ...counters.tables, ...stock.tables },
    migrations: {
      double: { table: "counters", each: (value) => 2 * value, breaking: true },
      rename: { table: "items", each: (item, key) => ({ ...item, name: key }) },
      count: { table: "items", each: (old: { name: string }) => ({ count: 0, ...old }) },
      legacy: { drop: "legacy" },
    },
  });
  expectTypeOf<ReturnType<Changes<{ stock: typeof stock }>["stock"]["items"]>>().toEqualTypeOf<
    AsyncIterableIterator<Change<Item>>
  >();
});

test("callers' mistakes are errors at their place", () => {
  // @ts-expect-error: the input lacks a property.
  expectTypeOf(() => call.counters.add({ name: "hits" })).toBeFunction();
  // @ts-expect-error: there is no such command.
  expectTypeOf(() => call.counters.ad({ name: "hits", by: 1 })).toBeFunction();
  // @ts-expect-error: there is no such definition.
  expectTypeOf(() => read.counter.get("hits")).toBeFunction();
  // @ts-expect-error: the command needs an input.
  expectTypeOf(() => call.counters.add()).toBeFunction();
});

test("authors' mistakes are errors at their place", () => {
  const [numbers, items] = [table<number>("numbers"), table<Item>("items")];
  const mistakes = () => [
    defineState({
      tables: { numbers },
      // @ts-expect-error: commands and queries are synchronous.
      commands: { add: async () => Promise.resolve(1) },
      queries: {},
    }),
    // @ts-expect-error: the definition has no such table.
    defineState({ tables: { numbers }, commands: { add: ({ number }) => number }, queries: {} }),
    defineState({
      tables: { numbers },
      commands: {},
      // @ts-expect-error: a query cannot write.
      queries: { get: (own) => own.numbers.set("a", 1) },
    }),
    defineState({
      tables: { numbers },
      // @ts-expect-error: the value has another type.
      commands: { set: (own) => own.numbers.set("a", "1") },
      queries: {},
    }),
    defineState({
      tables: { items, numbers },
      migrations: {
        // @ts-expect-error: the definition has no such table.
        unknown: { table: "item", each: () => 1 },
        // @ts-expect-error: the new value has the type of another table.
        mixed: { table: "items", each: () => 1 },
      },
    }),
  ];
  expectTypeOf(mistakes).toBeFunction();
});

test("a table takes only plain data, also as an interface", () => {
  interface Tree {
    readonly name?: string;
    readonly bytes: Uint8Array;
    readonly children: readonly Tree[];
    readonly labels: Record<string, unknown>;
  }
  expect(table<Tree | null>("trees").name).toBe("trees");
  // @ts-expect-error a date is not plain data
  table<Date>("dates");
  // @ts-expect-error nor is a property that is a date
  table<{ readonly orders: readonly { readonly at?: Date }[] }>("orders");
  // @ts-expect-error nor is a map
  table<Map<string, number>>("maps");
  // @ts-expect-error nor is a set in a union
  table<string | Set<string>>("sets");
  // @ts-expect-error nor is a function
  table<() => void>("functions");
  // @ts-expect-error nor is an array of other numbers than bytes
  table<{ readonly samples: Float32Array }>("samples");
});

test("a query without input takes its options first, and no input is mistaken for them", () => {
  const settings = defineState({
    tables: {},
    queries: {
      all: () => 1,
      byName: (_tables, _input: { name: string; timeoutMs: number }) => 2,
      byTimeout: (_tables, _input: { timeoutMs: number }) => 3,
    },
  });
  const received: unknown[] = [];
  const callers = callersOf({ settings }, "read", async ({ input }, options: Options | undefined) =>
    received.push([input, options]),
  );
  const options = { timeoutMs: 5 };
  void callers.settings.all(options);
  void callers.settings.all(undefined, options);
  void callers.settings.byName({ name: "a", timeoutMs: 5 });
  void callers.settings.byTimeout(options, {});
  expect(received).toEqual([
    [options, options],
    [undefined, options],
    [{ name: "a", timeoutMs: 5 }, undefined],
    [options, {}],
  ]);
  // @ts-expect-error alone, this input would be taken for options
  void callers.settings.byTimeout(options);
});
