// What a command may do to the state, and what is left of one that refuses or fails.
import { expect, test } from "vitest";
import {
  answerOf,
  type CommandFailure,
  defineState,
  refusal,
  refusalOf,
  ReplicatedState,
  table,
} from "../src/index.ts";
import { Log } from "./log.ts";
import { counters, service } from "./service-state.ts";

type Item = { readonly count: number; readonly tags?: readonly string[] };

const stock = defineState({
  tables: { items: table<Item>("items") },
  commands: {
    put: ({ items }, { name, item }: { name: string; item: Item }) => items.set(name, item),
    remove: ({ items }, name: string) => items.delete(name),
    /** Writes, removes and adds, and then fails in the way that the input says. */
    spoil({ items }, failure: "refuse" | "throw" | "throw refusal" | "invalid answer") {
      items.set("a", { count: 100 });
      items.delete("b");
      items.set("b", { count: 100 });
      items.set("new", { count: 100 });
      items.delete("c");
      if (failure === "refuse") return refusal("REFUSED", { failure });
      if (failure === "throw refusal") throw refusal("REFUSED", { failure });
      if (failure === "invalid answer") return { at: new Date(0) };
      throw new Error("a defect");
    },
    change: ({ items }, name: string) => Object.assign(items.get(name) ?? {}, { count: 0 }),
    overflow: () => endless(0),
  },
  queries: {
    get: ({ items }, name: string) => items.get(name),
    all: ({ items }) => [...items.entries()],
    write: (tables) => Object(tables).items.set("a", { count: 1 }),
  },
});

function endless(depth: number): number {
  return endless(depth + 1) + 1;
}

function filled(options?: ConstructorParameters<typeof ReplicatedState>[1]): Log {
  const log = new Log(new ReplicatedState({ stock }, options));
  for (const [count, name] of ["a", "b", "c"].entries())
    log.call("stock.put", { name, item: { count } });
  return log;
}

test("counters add up and keep their value when a sum leaves the range", () => {
  const log = new Log(service);
  expect(answerOf(log.call("counters.add", { name: "hits", by: 2 ** 53 - 2 }))).toBe(2 ** 53 - 2);
  const refused = log.call("counters.add", { name: "hits", by: 2 });
  expect(refused).toMatchObject({
    type: "refused",
    code: "QUORATE_COUNTER_RANGE",
    facts: { value: 2 ** 53 - 2 },
  });
  expect(log.read("counters.get", "hits")).toBe(2 ** 53 - 2);
});

test("registers are written under conditions, and their revisions never repeat", () => {
  const log = new Log(service);
  expect(answerOf(log.call("registers.put", { key: "k", value: { a: 1, b: 2 } }))).toEqual({
    revision: 1,
    created: true,
  });
  expect(log.call("registers.put", { key: "k", value: 1, expected: "absent" })).toMatchObject({
    facts: { revision: 1 },
  });
  expect(log.call("registers.put", { key: "k", value: 1, expected: 7 })).toMatchObject({
    code: "QUORATE_PRECONDITION",
  });
  expect(
    answerOf(log.call("registers.compareAndSet", { key: "k", expected: { b: 2, a: 1 }, value: 2 })),
  ).toEqual({
    revision: 4,
    created: false,
  });
  expect(answerOf(log.call("registers.remove", { key: "k", expected: 4 }))).toBe(4);
  expect(log.call("registers.remove", { key: "k" })).toMatchObject({ code: "QUORATE_NOT_FOUND" });
  expect(answerOf(log.call("registers.put", { key: "k", value: 1 }))).toEqual({
    revision: 7,
    created: true,
  });
});

test.each(["refuse", "throw refusal", "throw", "invalid answer"])(
  "a command that ends with %s leaves values, order, sizes and hash as they were",
  (failure) => {
    const log = filled();
    const before = [log.read("stock.all"), log.machine.size(), log.machine.stateHash()];
    expect(log.call("stock.spoil", failure).type).toBe("refused");
    expect([log.read("stock.all"), log.machine.size(), log.machine.stateHash()]).toEqual(before);
  },
);

test("the caller of a refused command gets its code and facts", () => {
  const result = filled().call("stock.spoil", "refuse");
  const error = errorOf(() => answerOf(result));
  expect(error).toMatchObject({ code: "REFUSED", outcome: "none" });
  expect(refusalOf<typeof stock>(error)).toEqual({ code: "REFUSED", facts: { failure: "refuse" } });
});

test("the error that a command throws is reported here, and its caller gets a code", () => {
  const failures: CommandFailure[] = [];
  const log = filled({ onCommandFailed: (failure) => failures.push(failure) });
  const result = log.call("stock.spoil", "throw");
  expect(failures).toEqual([{ path: "stock.spoil", index: 4, error: new Error("a defect") }]);
  const error = errorOf(() => answerOf(result));
  expect(error).toMatchObject({ code: "QUORATE_COMMAND_FAILED", outcome: "none" });
  expect(refusalOf<typeof stock>(error), "not a refusal of the command").toBeUndefined();
});

test("an exhausted stack stops the server, because another one may have more of it", () => {
  expect(() => filled().call("stock.overflow")).toThrow(
    expect.objectContaining({ code: "QUORATE_EXHAUSTED" }),
  );
});

test("values cannot be changed in place", () => {
  const log = filled();
  expect(log.call("stock.change", "b")).toMatchObject({ code: "QUORATE_COMMAND_FAILED" });
  expect(log.read("stock.get", "b")).toEqual({ count: 1 });
});

test("a query cannot write", () => {
  expect(() => filled().read("stock.write")).toThrow(
    expect.objectContaining({ code: "QUORATE_WRITE_OUTSIDE_COMMAND" }),
  );
});

test("a key that was deleted and set again comes last", () => {
  const log = filled();
  log.call("stock.remove", "a");
  log.call("stock.put", { name: "a", item: { count: 9 } });
  expect(log.read("stock.all")).toEqual([
    ["b", { count: 1 }],
    ["c", { count: 2 }],
    ["a", { count: 9 }],
  ]);
});

test("a full state refuses what makes it larger, and allows reads, deletions and smaller values", () => {
  const log = filled({ limits: { maxStateBytes: 700 } });
  log.at(1000);
  const large = { name: "d", item: { count: 1, tags: ["x".repeat(300)] } };
  expect(errorOf(() => answerOf(log.call("stock.put", large)))).toMatchObject({
    code: "QUORATE_STATE_FULL",
  });
  expect(answerOf(log.call("stock.put", { name: "a", item: { count: 7 } }))).toBeUndefined();
  expect(answerOf(log.call("stock.remove", "b"))).toBe(true);
  expect(answerOf(log.call("stock.remove", "c"))).toBe(true);
  expect(answerOf(log.call("stock.put", large))).toBeUndefined();
});

test("definitions that use the same table see the same keys", () => {
  const report = defineState({
    tables: counters.tables,
    commands: {},
    queries: { count: (tables) => tables.counters.size },
  });
  const log = new Log({ counters, report });
  log.call("counters.add", { name: "a", by: 1 });
  expect(log.read("report.count")).toBe(1);
});

test.each([
  ["two tables with one name", { a: withTable("t"), b: withTable("t") }],
  ["a name with a dot", { "a.b": withTable("t") }],
])("a state is refused for %s", (_problem, state) => {
  expect(() => new ReplicatedState(state)).toThrow(
    expect.objectContaining({ code: "QUORATE_STATE_INVALID" }),
  );
});

function withTable(name: string) {
  return defineState({ tables: { t: table<number>(name) }, commands: {}, queries: {} });
}

function errorOf(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return error;
  }
}
