// The writes that a command may make, and the state after a command has rejected, failed or timed
// out.
import { runInNewContext } from "node:vm";
import * as v from "valibot";
import { expect, test, vi } from "vitest";
import {
  checked,
  type Context,
  type Data,
  defineState,
  isRejection,
  rejection,
  table,
  type WritableTable,
} from "../src/index.ts";
import { decodeCompletion, encodeBody, encodeCall } from "../src/protocol/index.ts";
import { coded } from "./coded.ts";
import { ok, Member, type MemberOptions } from "./member.ts";
import { counters, service } from "./service-state.ts";

type Items = WritableTable<Data>;
type Body = (items: Items, context: Context) => unknown;

const filled = { a: 1, b: { count: 2 } };

/** Returns a member with the records `filled`, whose command `own.run` is `body`. */
function memberWith(body: Body, options?: MemberOptions): Member {
  const own = defineState({
    tables: { items: table<Data>("items") },
    commands: {
      set: ({ items }, [key, value]: [string, Data]) => items.set(key, value),
      run: ({ items }, _input: unknown, context) => body(items, context) as Data,
    },
    queries: {
      all: ({ items }) => Object.fromEntries(items.entries()),
      run: ({ items }, _input: unknown, context) => body(items as Items, context) as Data,
    },
  });
  const member = new Member({ own }, options);
  for (const entry of Object.entries(filled)) member.call("own.set", entry);
  return member;
}

function throwing(error: unknown): () => never {
  return () => {
    throw error;
  };
}

function endless(depth: number): number {
  return endless(depth + 1) + 1;
}

function revokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

const FAILED = "QUORATE_COMMAND_FAILED";

test.each<[string, Body, string]>([
  ["returns a rejection", () => rejection("NO"), "NO"],
  ["throws a rejection", throwing(rejection("NO")), "NO"],
  ["forgets to return its rejection", () => void rejection("NO"), FAILED],
  ["checks one of two rejections", () => isRejection([rejection("A"), rejection("B")][1]), FAILED],
  ["rejects with a date", () => rejection("NO", new Date(0)), FAILED],
  ["throws an error", throwing(new Error("a defect")), FAILED],
  ["throws undefined", throwing(undefined), FAILED],
  ["throws a value without a string", throwing(Object.create(null)), FAILED],
  ["throws a revoked proxy", throwing(revokedProxy()), FAILED],
  ["returns a date", () => ({ at: new Date(0) }), FAILED],
  ["overflows the stack", () => endless(0), FAILED],
  ["makes a string too long", () => "x".repeat(2 ** 31), FAILED],
  ["returns a promise that rejects", () => Promise.reject(new Error("late")), FAILED],
  ["stores undefined", (items) => items.set("c", undefined as never), FAILED],
  ["uses a number as key", (items) => items.set(5 as never, 1), FAILED],
  [
    "uses a key that is too long",
    (items) => items.set("k".repeat(4097), 1),
    "QUORATE_INPUT_INVALID/notPlainData",
  ],
  ["passes a negative ttlMs", (items) => items.set("c", 1, { ttlMs: -1 }), FAILED],
  ["passes NaN as ttlMs", (items) => items.set("c", 1, { ttlMs: Number.NaN }), FAILED],
  ["misspells ttlMs", (items) => items.set("c", 1, { ttl: 5 } as never), FAILED],
  ["passes ttlMs without an object", (items) => items.set("c", 1, 5 as never), FAILED],
])("a command that %s has no effect", (_what, end, code) => {
  const member = memberWith((items, context) => {
    items.set("a", 100);
    items.delete("b");
    items.set("new", 100);
    return end(items, context);
  });
  const { hash } = member.engine;
  expect(member.call("own.run")).toEqual(coded(code));
  expect([member.read("own.all"), member.engine.hash, member.revision]).toEqual([filled, hash, 2]);
});

test("a command may go on after a rejection that it has checked, or that an earlier call made", () => {
  memberWith(() => void rejection("EARLIER")).call("own.run");
  expect(memberWith(() => isRejection(rejection("NO"))).call("own.run")).toEqual(ok(true));
});

test("the error of a command is reported, and its caller gets a shortened message", () => {
  const error = new Error("x".repeat(10_000));
  const onCommandFailed = vi.fn<() => never>(throwing(new Error("a defect of the reporter")));
  const completion = memberWith(throwing(error), { onCommandFailed }).call("own.run");
  expect(onCommandFailed.mock.calls).toEqual([[{ path: "own.run", error }]]);
  const message = expect.stringMatching(/^command "own.run" threw Error: x{100,400}…$/);
  expect(completion).toMatchObject({ code: FAILED, message });
});

test("a command gets the next revision and the time, and uses the revision only if it writes", () => {
  const member = memberWith((items, context) => [items.delete("absent"), context]);
  member.elapsedMs = 7;
  const expected = ok([false, { revision: 3, now: 5000, elapsedMs: 7 }]);
  expect([member.call("own.run"), member.call("own.run")]).toEqual([expected, expected]);
});

test("the revisions of registers never repeat, and a rejection carries its details", () => {
  const member = new Member(service);
  member.call("registers.put", { key: "k", value: 1 });
  member.call("registers.remove", { key: "k" });
  member.call("registers.put", { key: "k", value: 1 });
  expect(member.call("registers.put", { key: "k", value: 2, expected: 1 })).toEqual({
    type: "rejected",
    code: "QUORATE_PRECONDITION",
    details: { revision: 3 },
  });
});

test("changing a value that was read or stored does not change the table", () => {
  const member = memberWith((items) => {
    const list = [1];
    items.set("list", list);
    list.push(2);
    Object.assign(Object(items.get("b")), { count: 0 });
    return [items.get("list"), items.get("b")];
  });
  expect(member.call("own.run")).toEqual(ok([[1], filled.b]));
});

test("a getter that writes and encodes other values does not corrupt the value that has it", () => {
  const member = memberWith((items) =>
    items.set("outer", {
      first: "one",
      get second() {
        items.set("inner", { other: "value" });
        return encodeCall({ path: "a.b", input: ["x"] }).length > 0;
      },
    }),
  );
  member.call("own.run");
  const added = { inner: { other: "value" }, outer: { first: "one", second: true } };
  expect(member.read("own.all")).toEqual({ ...filled, ...added });
});

test("a walk sees the keys that the command adds or deletes ahead of it", () => {
  const member = memberWith((items) =>
    Array.from(items.entries(), ([key]) => {
      items.delete("b");
      items.set("c", 3);
      return key;
    }),
  );
  expect(member.call("own.run")).toEqual(ok(["a", "c"]));
});

test.each<[string, (items: Items, walk: Iterator<unknown>) => unknown]>([
  ["get", (items) => items.get("a")],
  ["set", (items) => items.set("a", 1)],
  ["delete", (items) => items.delete("a")],
  ["size", (items) => items.size],
  ["page", (items) => items.page()],
  ["a walk", (_items, walk) => walk.next()],
])("%s throws after its command has ended, even inside of another command", (_name, use) => {
  let useFirst: (() => unknown) | undefined;
  const member = memberWith((items) => {
    useFirst?.();
    const walk = items.entries();
    walk.next();
    useFirst = () => use(items, walk);
  });
  member.call("own.run");
  const message = expect.stringContaining('"items" was used after its command');
  expect(member.call("own.run")).toMatchObject({ code: FAILED, message });
});

test.each<[string, Body, string]>([
  ["write", (items) => items.set("a", 2), "QUORATE_STATE_INVALID/writeOutsideCommand"],
  ["be asynchronous", () => Promise.reject(new Error("late")), "QUORATE_STATE_INVALID"],
  ["return a map", () => new Map(), "QUORATE_INPUT_INVALID/notPlainData"],
])("a query cannot %s", (_what, body, code) => {
  expect(() => memberWith(body).read("own.run")).toThrow(coded(code));
});

test("a query reports its keys, its prefixes and its use of the time", () => {
  const member = memberWith((items, context) => [
    items.has("x"),
    items.page({ prefix: "p" }),
    context.elapsedMs,
  ]);
  const observer = {
    onKey: vi.fn<() => void>(),
    onScan: vi.fn<() => void>(),
    onTime: vi.fn<() => void>(),
  };
  member.engine.read({ path: "own.run" }, member.context, observer);
  expect(observer.onKey.mock.calls).toEqual([["items", "x"]]);
  expect(observer.onScan.mock.calls).toEqual([["items", "p"]]);
  expect(observer.onTime).toHaveBeenCalledOnce();
});

test("after a time limit has ended a command anywhere, undo restores a working engine", () => {
  const member = memberWith((items) => {
    for (let round = 0; ; round += 1) {
      items.set(`key-${round % 700}`, { [`name-${round % 300}`]: round }, { ttlMs: round });
      items.delete(items.page({ limit: 2 }).next ?? "");
    }
  });
  for (let attempt = 0; attempt < 20; attempt += 1) {
    const run = () => member.run("own.run");
    expect(() => runInNewContext("run()", { run }, { timeout: 3 })).toThrow("timed out");
    member.engine.undo();
    member.call("own.set", ["a", attempt]);
    expect(member.read("own.all")).toEqual({ ...filled, a: attempt });
  }
});

test("a command that catches an overflow of the stack inside of set leaves a sound state", () => {
  const onAlarm = vi.fn<() => void>();
  const dive = (items: Items, depth: number): void => {
    try {
      dive(items, depth + 1);
    } catch {
      items.set(`key-${depth}`, depth);
    }
  };
  const member = memberWith((items) => dive(items, 0), { onAlarm });
  member.call("own.run");
  expect(member.call("own.set", ["a", 5])).toEqual(ok(undefined));
  expect(onAlarm).not.toHaveBeenCalled();
});

test("an unknown command depends on the release, and malformed bytes do not", () => {
  const { engine, context } = new Member(service);
  const unknown = engine.run(encodeBody({ path: "counters.subtract" }), context);
  expect(decodeCompletion(unknown.completion)).toMatchObject({
    code: "QUORATE_NOT_DEFINED",
    details: { reason: "command" },
  });
  expect(unknown.dependsOnRelease).toBe(true);
  const malformed = engine.run(Uint8Array.of(1, 2, 3), context);
  expect(decodeCompletion(malformed.completion)).toMatchObject({
    code: "QUORATE_INPUT_INVALID",
    details: { reason: "malformedBytes" },
  });
  expect(malformed.dependsOnRelease).toBe(false);
});

test("a schema rejects an input with its first issues, and a schema that throws has failed", () => {
  const commands = {
    sum: checked(v.array(v.number()), () => 0),
    broken: checked(v.custom(throwing(new Error("a defect"))), () => 0),
  };
  const member = new Member({ own: defineState({ tables: {}, commands }) });
  const issues = Array.from({ length: 20 }, (_, at) => ({ path: String(at) }));
  const input = Array.from({ length: 1000 }, () => "text");
  const code = "QUORATE_INPUT_INVALID";
  expect(member.call("own.sum", input)).toMatchObject({ code, details: { issues } });
  expect(member.call("own.broken")).toMatchObject({ code: FAILED });
});

test("around wraps commands and queries, and onRun gets the size of the effects", () => {
  let isInside = false;
  const around = <Result>(run: () => Result): Result => {
    isInside = true;
    const result = run();
    isInside = false;
    return result;
  };
  const onRun = vi.fn<() => void>();
  const member = memberWith(() => isInside, { around, onRun });
  expect([member.call("own.run"), member.read("own.run")]).toEqual([ok(true), true]);
  member.run("own.set", ["c", "x".repeat(1000)]);
  member.run("own.unknown");
  expect(onRun).toHaveBeenLastCalledWith("own.set", member.engine.unsealedBytes + 2);
});

test("definitions that use the same table see the same keys", () => {
  const queries = { count: (tables: { counters: { size: number } }) => tables.counters.size };
  const member = new Member({
    counters,
    report: defineState({ tables: counters.tables, queries }),
  });
  member.call("counters.add", { name: "a", by: 1 });
  expect(member.read("report.count")).toBe(1);
});

test.each([
  ["two tables with one name", { a: withTable("t"), b: withTable("t") }],
  ["a name with a dot", { "a.b": withTable("t") }],
  ["the reserved name of a definition", { quorate: withTable("t") }],
  ["the reserved prefix of a table", { a: withTable("quorate.own") }],
  ["a step that drops a declared table", { a: withTable("t"), b: dropping("t") }],
  ["a step that drops a reserved table", { a: dropping("quorate.migrations") }],
])("a state is rejected for %s", (_problem, state) => {
  expect(() => new Member(state)).toThrow(coded("QUORATE_STATE_INVALID"));
});

test("a definition is rejected for a part that defineState does not know", () => {
  const definition = { tables: {}, comands: {} };
  expect(() => defineState(definition)).toThrow(coded("QUORATE_OPTIONS_INVALID"));
});

function withTable(name: string) {
  return defineState({ tables: { t: table<number>(name) } });
}

function dropping(name: string) {
  return defineState({ tables: {}, migrations: { step: { drop: name } } });
}

test.for(["then", "toJSON", "toString", "onModuleInit"])(
  "a command cannot be called %s",
  (name) => {
    const probed = defineState({ tables: {}, commands: { [name]: () => 1 } });
    expect(() => new Member({ probed })).toThrow(`the name "${name}" in definition "probed"`);
  },
);

test("only a key of the definition's tables can be published", () => {
  const tables = { orders: table<number>("shop.orders") };
  expect(defineState({ tables, publishedTables: ["orders"] }).publishedTables).toEqual(["orders"]);
  expect(() => defineState({ tables, publishedTables: ["shop.orders"] })).toThrow(
    /publishedTables.*"orders"/,
  );
});
