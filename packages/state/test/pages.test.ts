// Pages of a table: their order, their bounds, and that they follow writes, undone commands and snapshots.
import { expect, test } from "vitest";
import { defineState, type Page, type PageRequest, refusal, table } from "../src/index.ts";
import { Log } from "./log.ts";

type Change = { set?: string[]; remove?: string[]; value?: string; refuses?: boolean };

const notes = defineState({
  tables: { all: table<string>("notes") },
  commands: {
    change({ all }, { set = [], remove = [], value = "", refuses = false }: Change) {
      for (const key of remove) all.delete(key);
      for (const key of set) all.set(key, value);
      return refuses ? refusal("REFUSED") : null;
    },
  },
  queries: { list: ({ all }, request: PageRequest | undefined) => all.page(request) },
});

function logAfter(...changes: readonly Change[]): Log {
  const log = new Log({ notes });
  for (const change of changes) log.call("notes.change", change);
  return log;
}

function pageOf(log: Log, input?: unknown): Page<string> {
  return log.machine.query({ path: "notes.list", input }) as Page<string>;
}

function keysOf(log: Log, request: PageRequest = { limit: 777 }): readonly string[] {
  const { entries, next } = pageOf(log, request);
  return [
    ...entries.map(([key]) => key),
    ...(next === undefined ? [] : keysOf(log, { ...request, after: next })),
  ];
}

const many = Array.from({ length: 10_007 }, (_, i) => String((i * 7919) % 10_007));

test.each([
  [undefined, ["", "a", "b", "b/1", "b/2", "c"], undefined],
  [{ prefix: "b" }, ["b", "b/1", "b/2"], undefined],
  [{ prefix: "b", limit: 2 }, ["b", "b/1"], "b/1"],
  [{ prefix: "b", limit: 3 }, ["b", "b/1", "b/2"], undefined],
  [{ prefix: "b", after: "b" }, ["b/1", "b/2"], undefined],
  [{ prefix: "b/", after: "a" }, ["b/1", "b/2"], undefined],
  [{ prefix: "b", after: "bz" }, [], undefined],
  [{ after: "", limit: 1 }, ["a"], "a"],
])("the page %j has the keys %j and continues after %s", (request, keys, next) => {
  const log = logAfter({ set: ["c", "b/2", "", "b", "a", "b/1"], value: "x" });
  expect(pageOf(log, request)).toEqual({ entries: keys.map((key) => [key, "x"]), next });
});

test("pages list every key once and in order, after whole ranges were deleted and keys were added there", () => {
  const log = logAfter({ set: many });
  expect(keysOf(log)).toEqual(many.toSorted());
  log.call("notes.change", { remove: many.filter((key) => key < "7"), set: ["5", "0", "8x"] });
  expect(keysOf(log)).toEqual([...many.filter((key) => key >= "7"), "5", "0", "8x"].toSorted());
});

test("a refused command leaves the pages as they were", () => {
  const log = logAfter(
    { set: many.slice(0, 3000) },
    { remove: many, set: many.slice(2000), refuses: true },
  );
  expect(keysOf(log)).toEqual(many.slice(0, 3000).toSorted());
});

test("a restored snapshot has the same pages", () => {
  const restored = logAfter();
  restored.machine.restore(Buffer.concat([...logAfter({ set: many }).machine.snapshot()]));
  expect(keysOf(restored)).toEqual(many.toSorted());
});

test("a page ends before 1 MiB, but has at least one entry", () => {
  const log = logAfter(
    { set: ["a", "b", "c"], value: "x".repeat(400_000) },
    { set: ["d"], value: "x".repeat(2e6) },
  );
  expect(pageOf(log).next).toBe("b");
  expect(keysOf(log)).toEqual(["a", "b", "c", "d"]);
});

test.each([
  null,
  "a",
  { prefix: 1 },
  { after: null },
  { limit: 0 },
  { limit: 1001 },
  { limit: 1.5 },
])("the request %j is refused", (request) => {
  expect(() => pageOf(logAfter(), request)).toThrow(
    expect.objectContaining({ code: "QUORATE_INPUT_INVALID" }),
  );
});
