// A state in one process, called like one of a cluster.
import { expect, test } from "vitest";
import {
  defineState,
  isRejection,
  localState,
  rejection,
  rejectionOf,
  table,
} from "../src/index.ts";
import { manyKeys, notes } from "./notes-state.ts";
import { service } from "./service-state.ts";

test("a local state serves commands and queries, and rejects with rejections", async () => {
  const { call, read } = localState(service);
  expect(await call.counters.add({ name: "hits", by: 2 ** 53 - 1 })).toBe(2 ** 53 - 1);
  expect(await read.counters.get("hits")).toBe(2 ** 53 - 1);
  const error: unknown = await call.counters
    .add({ name: "hits", by: 1 })
    .catch((reason: unknown) => reason);
  expect(rejectionOf<typeof service>(error)).toEqual({
    code: "QUORATE_COUNTER_RANGE",
    details: { value: 2 ** 53 - 1 },
  });
});

test("records expire by the steps forward of the given clock", async () => {
  let now = 5000;
  const { call, read, size } = localState({ notes }, { now: () => now });
  await call.notes.edit({ set: ["a"], ttlMs: 100 });
  now = 1000;
  expect(await read.notes.remainingMs("a")).toBe(100);
  now = 1099;
  expect(await read.notes.remainingMs("a")).toBe(1);
  now = 1100;
  expect(size()).toEqual({ keys: 0, bytes: 0 });
});

test("the error of a command is the cause of its caller's error, also in a batch", async () => {
  const fail = (_tables: unknown, message: string) => {
    throw new Error(message);
  };
  const { call, batch } = localState({ own: defineState({ tables: {}, commands: { fail } }) });
  const failed = (message: string) => ({ code: "QUORATE_COMMAND_FAILED", cause: { message } });
  const results = await Promise.allSettled([call.own.fail("one"), call.own.fail("two")]);
  const batched = await batch((plan) => [plan.own.fail("one"), plan.own.fail("two")]);
  expect(results).toMatchObject([{ reason: failed("one") }, { reason: failed("two") }]);
  expect(batched).toMatchObject([{ reason: failed("one") }, { reason: failed("two") }]);
});

test("migrate runs the steps in order, and each only once", async () => {
  const numbers = defineState({
    tables: { all: table<number>("all") },
    commands: { fill: ({ all }, keys: string[]) => keys.forEach((key) => all.set(key, 1)) },
    queries: { values: ({ all }) => [...new Set(Array.from(all.entries(), ([, value]) => value))] },
    migrations: {
      timesTen: { table: "all", each: (value) => value * 10 },
      addOne: { table: "all", each: (value) => value + 1 },
    },
  });
  const { call, read, migrate } = localState({ numbers });
  await call.numbers.fill(manyKeys(1200));
  await Promise.all([migrate(), migrate()]);
  await migrate();
  expect(await read.numbers.values()).toEqual([11]);
});

test("the hash depends on the records, and not on how they came about", async () => {
  const one = localState({ notes });
  const other = localState({ notes });
  await one.call.notes.edit({ set: ["a", "b", "c"] });
  await other.call.notes.edit({ set: ["b", "a"] });
  expect(one.stateHash()).not.toBe(other.stateHash());
  await one.call.notes.edit({ remove: ["c"] });
  expect(one.stateHash()).toBe(other.stateHash());
});

test("a command can pass on the rejection of a command that it calls as a function", async () => {
  const stock = defineState({
    tables: {},
    commands: { take: (_tables, count: number) => (count > 1 ? rejection("OUT_OF_STOCK") : count) },
  });
  const shop = defineState({
    tables: { orders: table<number>("orders") },
    commands: {
      place(tables, count: number) {
        const taken = stock.commands.take(tables, count);
        if (isRejection(taken)) return taken;
        tables.orders.set("order", taken);
        return taken;
      },
    },
  });
  const { call, size } = localState({ shop });
  await expect(call.shop.place(2)).rejects.toMatchObject({ code: "OUT_OF_STOCK" });
  expect(size().keys).toBe(0);
  expect(await call.shop.place(1)).toBe(1);
});
