// Watches on queries: when they run again, when not, and how much they may do in one turn.
import { VirtualClock } from "@quorate/memory";
import { expect, test } from "vitest";
import { encodeValue } from "../src/data/encoder.ts";
import type { ReadObserver } from "../src/watches/read-observer.ts";
import { maxReadsPerTable, ReadSet } from "../src/watches/read-set.ts";
import { Watches } from "../src/watches/watches.ts";

/** Numbers the turns of the event loop: each timer and each deferred callback begins a new turn. */
class TurnCountingClock extends VirtualClock {
  turn = 0;

  override schedule(atMs: number, callback: () => void): () => void {
    return super.schedule(atMs, () => {
      this.turn += 1;
      callback();
    });
  }

  override defer(callback: () => void): void {
    this.schedule(this.now(), callback);
  }
}

/** One table of numbers, and queries on it. */
function watchedTable() {
  const clock = new TurnCountingClock();
  const values = new Map<string, number>();
  const state = { lastApplied: 0, canRead: true };
  /** The turn of each run. */
  const runs: number[] = [];
  const get = (key: string, observer: ReadObserver) => {
    observer.onKey("t", key);
    return values.get(key);
  };
  const queries: Record<string, (input: string, observer: ReadObserver) => unknown> = {
    get,
    boxed: (key, observer) => ({ value: get(key, observer) }),
    follow: (key, observer) => get(`to-${get(key, observer)}`, observer),
    list(prefix, observer) {
      observer.onScan("t", prefix);
      return [...values.keys()].filter((key) => key.startsWith(prefix));
    },
    second(_, observer) {
      observer.onTime();
      return Math.floor(clock.now() / 1000);
    },
    slow(key, observer) {
      clock.skip(20);
      return get(key.slice(0, 1), observer);
    },
    even(key, observer) {
      if (get(key, observer) === 1) throw new Error("odd");
      return true;
    },
  };
  const watches = new Watches({
    clock,
    query({ path, input }, observer) {
      runs.push(clock.turn);
      return queries[path]?.(String(input), observer);
    },
    lastApplied: () => state.lastApplied,
    canRead: () => state.canRead,
  });
  const set = (key: string, value: number) => {
    values.set(key, value);
    state.lastApplied += 1;
    watches.written("t", key);
  };
  const watch = (path: string, input = "") => {
    const seen: unknown[] = [];
    const indexes: number[] = [];
    const turns: number[] = [];
    const onResult = (result: unknown, index: number) => {
      seen.push(result);
      indexes.push(index);
      turns.push(clock.turn);
    };
    const stop = watches.add({ path, input }, { onResult, onError: (error) => seen.push(error) });
    return { seen, indexes, turns, stop };
  };
  return { clock, values, state, runs, watches, set, watch };
}

const times = <Item>(length: number, create: (at: number) => Item) =>
  Array.from({ length }, (_, at) => create(at));

function mostInOneTurn(turns: readonly number[]): number {
  const counts = new Map<number, number>();
  for (const turn of turns) counts.set(turn, (counts.get(turn) ?? 0) + 1);
  return Math.max(...counts.values());
}

test("a watch shows the first result and every later one that differs, with its index", () => {
  const { clock, set, watch } = watchedTable();
  const { seen, indexes, stop } = watch("get", "a");
  clock.runSync(0);
  set("a", 1);
  set("a", 2);
  expect(seen, "no query runs while a batch is applied").toEqual([undefined]);
  clock.runSync(0);
  set("a", 2);
  clock.runSync(0);
  stop();
  set("a", 3);
  clock.runSync(0);
  expect({ seen, indexes }).toEqual({ seen: [undefined, 2], indexes: [0, 2] });
});

test("a write that none of 10,000 watches reads starts no run and no timer", () => {
  const { clock, set, watch, watches } = watchedTable();
  times(10_000, (at) => watch(at % 2 === 0 ? "list" : "get", `user/${at}/`));
  clock.runSync(60_000);
  set("user/1/x", 1);
  set("user/", 1);
  watches.written("other table", "user/2/x");
  expect(clock.dueTimesMs.length).toBe(0);
});

test("a write concerns the watches on each of its prefixes, at most every 100 ms", () => {
  const { clock, set, watch } = watchedTable();
  const lists = ["", "a", "a/b", "a/bc", "b"].map((prefix) => watch("list", prefix));
  clock.runSync(0);
  set("a/b", 1);
  clock.runSync(99);
  expect(lists.map(({ seen }) => seen.length)).toEqual([1, 1, 1, 1, 1]);
  clock.runSync(1);
  expect(lists.map(({ seen }) => seen.length)).toEqual([2, 2, 2, 1, 1]);
});

test("only the reads of the latest run count", () => {
  const { clock, set, watch, runs } = watchedTable();
  set("pointer", 1);
  const { seen } = watch("follow", "pointer");
  clock.runSync(0);
  set("pointer", 2);
  clock.runSync(0);
  set("to-1", 10);
  clock.runSync(0);
  set("to-2", 20);
  clock.runSync(0);
  expect({ seen, runs: runs.length }).toEqual({ seen: [undefined, 20], runs: 3 });
});

test("a query that reads the time runs again without any write", () => {
  const { clock, watch } = watchedTable();
  const { seen } = watch("second");
  clock.runSync(2000);
  expect(seen).toEqual([0, 1, 2]);
});

test("no query runs while a snapshot is installed, and all run after it", () => {
  const { clock, set, watch, state, values, watches } = watchedTable();
  const early = watch("get", "a");
  clock.runSync(0);
  set("a", 1);
  state.canRead = false;
  const late = watch("get", "b");
  clock.runSync(1000);
  values.set("a", 5).set("b", 6);
  state.canRead = true;
  watches.replaced();
  clock.runSync(0);
  expect([early.seen, late.seen]).toEqual([[undefined, 5], [6]]);
});

test("all equal watches end with the error of their query", () => {
  const { clock, set, watch, watches } = watchedTable();
  const both = times(2, () => watch("even", "a"));
  clock.runSync(0);
  set("a", 1);
  clock.runSync(0);
  expect(both.map(({ seen }) => seen)).toEqual(times(2, () => [true, new Error("odd")]));
  expect(watches.size).toBe(0);
});

test("equal watches share one run, and their deliveries take several turns", () => {
  const { clock, watch, runs } = watchedTable();
  const turns = times(2000, () => watch("get", "a").turns);
  clock.runSync(1000);
  expect(runs.length).toBe(1);
  expect(turns.flat().length).toBe(2000);
  expect(mostInOneTurn(turns.flat())).toBeLessThanOrEqual(400);
});

test("a watcher that changes its result or throws does not affect an equal watch", () => {
  const { clock, set, watch, watches } = watchedTable();
  const errors: unknown[] = [];
  const onResult = (result: unknown) => {
    Object.assign(result as object, { value: "changed" });
    throw new Error("in onResult");
  };
  const onError = (error: unknown) => {
    errors.push(error);
    throw new Error("in onError");
  };
  watches.add({ path: "boxed", input: "a" }, { onResult, onError });
  const { seen } = watch("boxed", "a");
  clock.runSync(0);
  set("a", 1);
  clock.runSync(0);
  expect({ seen, errors }).toEqual({
    seen: [{}, { value: 1 }],
    errors: [new Error("in onResult")],
  });
});

test("encoded watchers of one call share its bytes, whatever other watchers do", () => {
  const { clock, set, watches } = watchedTable();
  set("a", 1);
  set("b", 2);
  const seen: unknown[] = [];
  const onError = (): void => {};
  const encoded = { isEncoded: true, onResult: (bytes: unknown) => void seen.push(bytes), onError };
  const changing = { onResult: (box: unknown) => void Object.assign(box as object, { value: 9 }) };
  watches.add({ path: "boxed", input: "a" }, encoded);
  watches.add({ path: "boxed", input: "a" }, { ...changing, onError });
  watches.add({ path: "boxed", input: "a" }, encoded);
  clock.runSync(100);
  watches.add({ path: "boxed", input: "b" }, encoded);
  clock.runSync(100);
  expect(seen).toEqual([1, 1, 2].map((value) => encodeValue({ value })));
  expect(seen[1]).toBe(seen[0]);
});

test("a result of 20 KB reaches 200 encoded watchers in a few turns", () => {
  const { clock, set, watches } = watchedTable();
  set("k".repeat(20_000), 1);
  let count = 0;
  const watcher = { isEncoded: true, onResult: () => void (count += 1), onError: () => {} };
  times(200, () => watches.add({ path: "list", input: "k" }, watcher));
  clock.runSync(0);
  expect(count).toBeLessThan(200);
  clock.runSync(3);
  expect(count).toBe(200);
});

test("a watch that joins during deliveries gets no result from before it joined", () => {
  const { clock, set, watch } = watchedTable();
  times(1000, () => watch("get", "a"));
  clock.runSync(0);
  set("a", 1);
  const { seen } = watch("get", "a");
  clock.runSync(1000);
  expect(seen).toEqual([1]);
});

test("500 scans that one write concerns take many turns, even if the clock stands still", () => {
  const { clock, set, watch, runs } = watchedTable();
  const key = "k".repeat(500);
  const lists = times(500, (at) => watch("list", key.slice(0, at)));
  clock.runSync(5000);
  set(key, 1);
  clock.runSync(5000);
  expect(lists.map(({ seen }) => seen)).toEqual(times(500, () => [[], [key]]));
  expect(mostInOneTurn(runs)).toBeLessThanOrEqual(16);
});

test("expensive queries get a quarter of the time, in turns, and delay no cheap one", () => {
  const { clock, set, watch, runs } = watchedTable();
  const slow = times(10, (at) => watch("slow", `a${at}`));
  const cheap = watch("get", "a");
  clock.runSync(2000);
  runs.length = 0;
  for (let value = 0; clock.now() < 12_000; value += 1) {
    set("a", value);
    clock.runSync(10);
    expect(cheap.seen.at(-1)).toBe(value);
  }
  const slowRuns = slow.map(({ seen }) => seen.length - 1);
  expect(Math.min(...slowRuns)).toBe(12);
  expect(Math.max(...slowRuns)).toBe(13);
});

test("closing ends all watches and leaves no timer", () => {
  const { clock, watch, watches } = watchedTable();
  times(100, (at) => watch("list", `${at}`));
  watch("second");
  clock.runSync(50);
  watches.close();
  watch("second");
  expect({ size: watches.size, timers: clock.dueTimesMs.length }).toEqual({ size: 0, timers: 0 });
});

test("too many reads of a table are kept as the prefix that they share", () => {
  const reads = new ReadSet();
  times(100 * maxReadsPerTable, (at) => reads.onKey("large", `user/${at}`));
  reads.onScan("large", "used");
  reads.onKey("small", "a");
  expect(reads.list()).toEqual([
    { table: "large", key: "use", isPrefix: true },
    { table: "small", key: "a", isPrefix: false },
  ]);
});
