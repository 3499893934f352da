// The built-in query with which the cluster page reads any table.
import { expect, test } from "vitest";
import { type Data, defineState, table } from "../src/index.ts";
import { coded } from "./coded.ts";
import { Member } from "./member.ts";

type Write = { readonly key: string; readonly value: Data; readonly ttlMs?: number };

const shop = defineState({
  tables: { items: table<Data>("stored-items") },
  commands: { set: ({ items }, { key, value, ttlMs }: Write) => items.set(key, value, { ttlMs }) },
});

function memberWith(writes: readonly Write[]) {
  const member = new Member({ shop });
  for (const write of writes) member.call("shop.set", write);
  const rows = (input: object = {}) =>
    Object(member.read("quorate.rows", { table: "shop.items", ...input }));
  return { member, rows };
}

test.each<[Write["value"], string]>([
  ["7", '"7"'],
  [2n ** 63n - 1n, "9223372036854775807n"],
  [null, "null"],
  [Uint8Array.of(10, 255), "<0a ff>"],
  [{ a: [1, {}], b: true }, '{ "a": [1, {}], "b": true }'],
  ["😀".repeat(5000), `"${"😀".repeat(999)}\uFFFD…`],
  [new Uint8Array(50_000), `<${"00 ".repeat(666)}0…`],
])("value %# has a bounded preview that shows its type", (value, preview) => {
  expect(memberWith([{ key: "a", value }]).rows().rows).toMatchObject([{ key: "a", preview }]);
});

test("a large value is not decoded, and does not end its page", () => {
  const { rows } = memberWith([
    { key: "a", value: "x".repeat(1_000_000) },
    { key: "b", value: 1 },
  ]);
  const large = { key: "a", preview: undefined, sizeBytes: expect.closeTo(1_000_000, -2) };
  expect(rows()).toEqual({ keys: 2, rows: [large, { key: "b", preview: "1", sizeBytes: 1 }] });
});

test("a single key's value is shown in full, and a missing key has no row", () => {
  const value = "x".repeat(500_000);
  const { rows } = memberWith(["a", "ab", "c"].map((key) => ({ key, value })));
  expect(rows({ key: "a" }).rows).toMatchObject([{ key: "a", preview: `"${value}"` }]);
  expect(rows({ key: "b" }).rows).toEqual([]);
});

test("a page ends when it has decoded 256 KiB", () => {
  const { rows } = memberWith(
    "abcdef".split("").map((key) => ({ key, value: "x".repeat(60_000) })),
  );
  expect(rows()).toMatchObject({ rows: { length: 5 }, next: "e" });
});

test("the keys with a prefix come in pages of 50", () => {
  const keys = ["a", ...Array.from({ length: 60 }, (_, at) => `b${10 + at}`), "c"];
  const { rows } = memberWith(keys.map((key) => ({ key, value: 1 })));
  expect(rows({ prefix: "b" })).toMatchObject({ keys: 62, rows: { length: 50 }, next: "b59" });
  const last = rows({ prefix: "b", after: "b59" });
  expect(last.rows).toMatchObject(keys.slice(51, 61).map((key) => ({ key })));
  expect(last.next).toBeUndefined();
});

test("rows have their remaining time, and never a write that is not committed", () => {
  const { member, rows } = memberWith([{ key: "a", value: 1, ttlMs: 500 }]);
  member.run("shop.set", { key: "b", value: 2 });
  member.elapsedMs = 200;
  expect(rows().rows).toMatchObject([{ key: "a", remainingMs: 300 }]);
});

test.each([
  [{ table: "quorate.migrations" }, "QUORATE_NOT_DEFINED/query"],
  [{ table: "stored-items" }, "QUORATE_NOT_DEFINED/query"],
  [{ prefix: 1 }, "QUORATE_INPUT_INVALID"],
  [{ limit: 1000 }, "QUORATE_INPUT_INVALID"],
])("the input %j is rejected with %s", (input, code) => {
  expect(() => memberWith([]).rows(input)).toThrow(coded(code));
});
