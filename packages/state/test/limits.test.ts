// The quota of the state, and the limit on the effects of one call.
import { expect, test } from "vitest";
import { PendingState } from "../src/engine/pending-state.ts";
import { Transaction, unlimited } from "../src/engine/transaction.ts";
import { type Data, defineState, localState, table } from "../src/index.ts";
import { RecordStore } from "../src/store/record-store.ts";
import { ok, Member } from "./member.ts";
import { manyKeys, notes } from "./notes-state.ts";

const stringOf = (length: number) => "x".repeat(length);
const full = { code: "QUORATE_STATE_FULL" };
const tooLarge = { code: "QUORATE_TOO_LARGE", details: { maxBytes: 1000 } };

const large = defineState({
  tables: { values: table<Data>("values") },
  commands: {
    both({ values }, [written, returned]: [number, number]) {
      values.set("key", stringOf(written));
      return stringOf(returned);
    },
    rewrite({ values }, times: number) {
      for (let count = 0; count < times; count += 1) values.set("key", stringOf(600));
    },
    endless({ values }) {
      for (let count = 0; ; count += 1) values.set(String(count), 0);
    },
  },
});

test("pending writes count towards the quota until they are undone", () => {
  const member = new Member({ notes }, { limits: { maxStateBytes: 1000 } });
  member.run("notes.edit", { set: ["a"], value: stringOf(600) });
  member.engine.seal();
  expect(member.run("notes.edit", { set: ["b"], value: stringOf(600) })).toMatchObject(full);
  member.engine.undo();
  expect(member.run("notes.edit", { set: ["b"], value: stringOf(600) })).toEqual(ok(null));
});

test("a state above a lowered quota allows smaller values, deletions and expiry", async () => {
  const old = new Member({ notes });
  old.call("notes.edit", { set: ["a", "b", "c"], value: stringOf(600), ttlMs: 0 });
  const member = new Member({ notes }, { limits: { maxStateBytes: 1 } });
  await member.restore(old.engine.snapshot());
  expect(member.engine.isFull).toBe(true);
  expect(member.call("notes.edit", { set: ["d"] })).toMatchObject(full);
  member.call("notes.edit", { set: ["a"], remove: ["b"] });
  member.expire();
  member.commit();
  expect(member.read("notes.all")).toEqual({ a: 0 });
});

test("a state is full from a rejection until its size changes, unless it is half empty", () => {
  const member = new Member({ notes }, { limits: { maxStateBytes: 1000 } });
  const isFullAfter = (edit: object) => {
    member.call("notes.edit", edit);
    return member.engine.isFull;
  };
  expect(isFullAfter({ set: ["a"], value: stringOf(2000) })).toBe(false);
  expect(isFullAfter({ set: ["a"], value: stringOf(600) })).toBe(false);
  expect(isFullAfter({ set: ["b"], value: stringOf(600) })).toBe(true);
  expect(isFullAfter({ remove: ["a"] })).toBe(false);
});

test("arrays of null fill the quota like any other value", () => {
  const member = new Member({ notes }, { limits: { maxStateBytes: 100_000 } });
  const value = Array.from({ length: 10_000 }, () => null);
  expect(member.call("notes.edit", { set: manyKeys(10), value })).toMatchObject(full);
});

test("the writes and the result of a call together must fit into maxEffectBytes", () => {
  const member = new Member({ large }, { limits: { maxEffectBytes: 1000 } });
  expect(member.run("large.both", [600, 600])).toMatchObject(tooLarge);
  expect(member.run("large.endless")).toMatchObject(tooLarge);
  expect(member.engine.unsealedBytes).toBe(0);
  expect(member.run("large.both", [600, 300]).type).toBe("ok");
  expect(member.run("large.rewrite", 50).type, "only the last write counts").toBe("ok");
});

test("the calls of a batch share maxEffectBytes", async () => {
  const { batch } = localState({ large }, { limits: { maxEffectBytes: 1000 } });
  const results = await batch((call) => [call.large.rewrite(1), call.large.rewrite(1)]);
  expect(results).toMatchObject([{ status: "fulfilled" }, { reason: { code: tooLarge.code } }]);
});

test("a key may have 4,096 code units, and a longer one is absent", () => {
  const member = new Member({ notes });
  const key = "€".repeat(4096);
  member.call("notes.edit", { set: [key], remove: [`${key}x`], ttlMs: 5 });
  expect(member.read("notes.remainingMs", key)).toBe(5);
  expect(member.read("notes.remainingMs", `${key}x`)).toBeUndefined();
});

test("small values keep no overwritten ones of their call in memory", () => {
  const pending = new PendingState(new RecordStore());
  const values = pending.table("values");
  const transaction = new Transaction(pending, 0, unlimited);
  const keys = manyKeys(5000);
  for (const key of keys) {
    transaction.set(values, key, { data: stringOf(70), deadlineMs: undefined });
    transaction.set(values, "summary", { data: stringOf(1900), deadlineMs: undefined });
  }
  const buffers = new Set(keys.map((key) => values.get(key)?.value.buffer));
  const heldBytes = [...buffers].reduce((sum, buffer) => sum + (buffer?.byteLength ?? 0), 0);
  expect(heldBytes).toBeLessThan(2 * 1024 * 1024);
});
