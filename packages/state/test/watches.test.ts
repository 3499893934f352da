// Watches on queries: when they run again, and when not.
import type { Clock } from "@quorate/contracts";
import { expect, test } from "vitest";
import { defineState } from "../src/index.ts";
import { Log } from "./log.ts";
import { counters, service } from "./service-state.ts";

/** Time that passes when the test says so. */
class ManualClock implements Clock {
  #now = 0;
  #timers: { readonly at: number; readonly callback: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  wallTime(): number {
    return this.#now;
  }

  schedule(at: number, callback: () => void): () => void {
    this.#timers.push({ at, callback });
    return () => {};
  }

  defer(callback: () => void): void {
    this.schedule(this.#now, callback);
  }

  pass(ms: number): void {
    this.#now += ms;
    const due = this.#timers.filter(({ at }) => at <= this.#now);
    this.#timers = this.#timers.filter(({ at }) => at > this.#now);
    for (const { callback } of due) callback();
  }
}

function watch(log: Log, path: string, input?: unknown) {
  const clock = new ManualClock();
  const seen: unknown[] = [];
  const indexes: number[] = [];
  const stop = log.machine.watch(
    { path, input },
    {
      clock,
      onAnswer: (answer, index) => seen.push(answer) && indexes.push(index),
      onError: (error) => seen.push(error),
    },
  );
  clock.pass(0);
  return { clock, seen, indexes, stop };
}

const hit = { name: "hits", by: 1 };

test("a watch shows the first answer and every later one that differs", () => {
  const log = new Log(service);
  const { clock, seen, indexes, stop } = watch(log, "counters.get", "hits");
  log.call("counters.add", hit);
  log.call("counters.add", hit);
  expect(seen, "nothing is answered while entries are applied").toEqual([undefined]);
  clock.pass(0);
  log.call("counters.add", { name: "hits", by: 0 });
  log.call("counters.add", { name: "others", by: 1 });
  clock.pass(0);
  stop();
  log.call("counters.add", hit);
  clock.pass(0);
  expect(seen).toEqual([undefined, 2]);
  expect(indexes, "the last entry that each answer includes").toEqual([0, 2]);
});

test("an answer comes with the index of the last entry that was applied before", () => {
  const log = new Log(service);
  const clock = new ManualClock();
  const indexes: number[] = [];
  const onAnswer = (_: unknown, index: number) => indexes.push(index);
  log.machine.watch(
    { path: "counters.get", input: "hits" },
    { clock, onAnswer, onError: () => {} },
  );
  clock.pass(0);
  const before = indexes.at(-1) ?? 0;
  log.call("counters.add", hit);
  log.call("counters.add", hit);
  clock.pass(0);
  expect(indexes).toEqual([before, before + 2]);
});

test("a query that walks a table runs again at most every 100 ms", () => {
  const log = new Log(service);
  const { clock, seen } = watch(log, "counters.sum");
  log.call("counters.add", hit);
  clock.pass(99);
  expect(seen).toEqual([0]);
  clock.pass(1);
  expect(seen).toEqual([0, 1]);
});

test("a query that reads the time runs again when the log has a later one", () => {
  const clocks = defineState({
    tables: {},
    commands: {},
    queries: { second: (_tables, _input: undefined, { now }) => Math.floor(now / 1000) },
  });
  const log = new Log({ clocks });
  const { clock, seen } = watch(log, "clocks.second");
  log.at(5000);
  clock.pass(100);
  expect(seen).toEqual([0, 5]);
});

test("a watch goes on with a restored state", () => {
  const log = new Log(service);
  const other = new Log(service);
  other.call("counters.add", hit);
  const { clock, seen } = watch(log, "counters.get", "hits");
  log.machine.restore(Buffer.concat([...other.machine.snapshot()]));
  clock.pass(0);
  log.call("counters.add", hit);
  clock.pass(0);
  expect(seen).toEqual([undefined, 1, 2]);
});

test("a watch ends with the error of its query", () => {
  const failing = defineState({
    tables: counters.tables,
    commands: {},
    queries: {
      even(tables) {
        if ((tables.counters.get("hits") ?? 0) % 2 === 1) throw new Error("odd");
        return true;
      },
    },
  });
  const log = new Log({ counters, failing });
  const { clock, seen } = watch(log, "failing.even");
  log.call("counters.add", hit);
  clock.pass(0);
  log.call("counters.add", hit);
  clock.pass(0);
  expect(seen).toEqual([true, new Error("odd")]);
});

test("a watch on a page runs again only after writes to keys with its prefix", () => {
  let runs = 0;
  const pages = defineState({
    tables: counters.tables,
    commands: {},
    queries: {
      list(tables, prefix: string) {
        runs += 1;
        return tables.counters.page({ prefix }).entries;
      },
    },
  });
  const log = new Log({ counters, pages });
  const { clock, seen } = watch(log, "pages.list", "a/");
  clock.pass(100);
  log.call("counters.add", { name: "b/1", by: 1 });
  clock.pass(100);
  log.call("counters.add", { name: "a/1", by: 2 });
  clock.pass(100);
  expect({ runs, seen }).toEqual({ runs: 2, seen: [[], [["a/1", 2]]] });
});
