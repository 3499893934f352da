// Several calls in one request: each has its own result, and together they take effect once.
import * as v from "valibot";
import { expect, expectTypeOf, test } from "vitest";
import { batchCaller } from "../src/callers/batch.ts";
import { checked, type Data, defineState, localState, rejection, table } from "../src/index.ts";
import { coded } from "./coded.ts";
import { Member } from "./member.ts";
import { counters } from "./service-state.ts";

const notes = defineState({
  tables: { notes: table<Data>("notes") },
  commands: {
    write: (tables, value: Data) => tables.notes.set("note", value),
    writeAndReject(tables) {
      tables.notes.set("note", "rejected");
      return rejection("NO", { why: "because" });
    },
    fail() {
      throw new Error("a defect");
    },
    repeat: checked(v.optional(v.number(), 3), (_tables, count) => "x".repeat(count)),
    revision: (_tables, _input: undefined, { revision }) => revision,
  },
  queries: { read: (tables) => tables.notes.get("note") },
});
const state = { counters, notes };
const hit = { name: "hits", by: 1 };
const add = { path: "counters.add", input: hit };

test("each call has its own result, and a rejection or a failure undoes only that call", async () => {
  const { batch, read } = localState(state);
  const results = await batch((call) => [
    call.notes.write("kept"),
    call.notes.writeAndReject(),
    call.notes.fail(),
    call.counters.add(hit),
    call.notes.repeat(),
  ]);
  expect(results).toMatchObject([
    { status: "fulfilled", value: undefined },
    {
      status: "rejected",
      reason: { code: "NO", outcome: "none", details: { rejection: { why: "because" } } },
    },
    { status: "rejected", reason: { code: "QUORATE_COMMAND_FAILED" } },
    { status: "fulfilled", value: 1 },
    { status: "fulfilled", value: "xxx" },
  ]);
  expect(await read.notes.read()).toBe("kept");
  expectTypeOf(results[3]).toEqualTypeOf<PromiseSettledResult<number>>();
  expectTypeOf(results[4]).toEqualTypeOf<PromiseSettledResult<string>>();
});

test("a batch may have 1,000 calls, or none", async () => {
  const { batch } = localState(state);
  expect(await batch(() => [])).toEqual([]);
  expect(await batch(() => Array.from({ length: 1000 }, () => add))).toHaveLength(1000);
});

test("each call of a batch that writes uses its own revision", async () => {
  const { batch, call } = localState(state);
  const results = await batch(({ notes: plan }) => [
    plan.write(1),
    plan.writeAndReject(),
    plan.revision(),
    plan.write(2),
  ]);
  expect(results[2]).toEqual({ status: "fulfilled", value: 2 });
  expect(await call.notes.revision()).toBe(3);
});

test("calls after 1 MiB of results do not run", async () => {
  const { batch, read } = localState(state);
  const results = await batch((call) => [call.notes.repeat(2 ** 20), call.counters.add(hit)]);
  expect(results).toMatchObject([
    { status: "fulfilled" },
    { reason: { code: "QUORATE_TOO_LARGE", details: { reason: "batch" }, outcome: "none" } },
  ]);
  expect(await read.counters.get("hits")).toBeUndefined();
});

test.each([
  ["an unknown command", [add, { path: "counters.subtract" }], "QUORATE_NOT_DEFINED/command"],
  [
    "input that fails its schema",
    [add, { path: "notes.repeat", input: "3" }],
    "QUORATE_INPUT_INVALID",
  ],
  [
    "input that is not plain data",
    [add, { path: "notes.write", input: new Date() }],
    "QUORATE_INPUT_INVALID/notPlainData",
  ],
  ["a promise instead of a call", [add, Promise.resolve()], "QUORATE_ARGUMENT_INVALID"],
  ["no array", add, "QUORATE_ARGUMENT_INVALID"],
  ["1,001 calls", Array.from({ length: 1001 }, () => add), "QUORATE_ARGUMENT_INVALID"],
])("a batch with %s is rejected as a whole", async (_what, calls, code) => {
  const { batch, read } = localState(state);
  const sent = batch(() => calls as never);
  await expect(sent).rejects.toEqual(coded(code));
  await expect(sent).rejects.toMatchObject({ outcome: "none" });
  expect(await read.counters.get("hits")).toBeUndefined();
});

test.each([false, true])("the leader rejects more than 1,000 calls (atomic: %s)", (isAtomic) => {
  const calls = Array.from({ length: 1001 }, () => add);
  const completion = new Member(state).runBody({ calls, isAtomic });
  expect(completion).toMatchObject({
    code: "QUORATE_INPUT_INVALID",
    details: { reason: "malformedBytes" },
  });
});

test.each([
  ["is not bytes", "ok"],
  ["lacks a completion", new Uint8Array()],
])("a batch whose result %s has an unknown outcome", async (_problem, value) => {
  const result = { type: "ok", value, index: 1, term: 1, replayed: false } as const;
  const batch = batchCaller<object, never>({}, () => Promise.resolve(result));
  await expect(batch(() => [{ path: "counters.add" }])).rejects.toMatchObject({
    code: "QUORATE_RESPONSE_INVALID",
    outcome: "unknown",
  });
});

const atomic = { atomic: true };
const note = (length: number) => ({ path: "notes.write", input: "x".repeat(length) });
const largeResult = { path: "notes.repeat", input: 2 ** 20 };

test.each([
  { calls: [add, { path: "notes.writeAndReject" }], code: "NO", step: 1 },
  { calls: [add, { path: "notes.fail" }], code: "QUORATE_COMMAND_FAILED", step: 1 },
  { calls: [add, { path: "notes.repeat", input: "" }], code: "QUORATE_INPUT_INVALID", step: 1 },
  {
    calls: [add, note(9000)],
    limits: { maxStateBytes: 8000 },
    code: "QUORATE_STATE_FULL",
    step: 1,
  },
  { calls: [add, largeResult, add], code: "QUORATE_TOO_LARGE", step: 2 },
  { calls: [add, largeResult], limits: { maxEffectBytes: 2 ** 20 }, code: "QUORATE_TOO_LARGE" },
])("an atomic batch that meets $code leaves no trace", ({ calls, limits = {}, ...rejected }) => {
  const leader = new Member(state, { limits });
  const follower = new Member(state);
  leader.runBody(add);
  expect(leader.runBody({ calls, isAtomic: true })).toMatchObject(rejected);
  leader.runBody(add);
  leader.commit(follower);
  expect(follower.read("counters.get", "hits")).toBe(2);
  expect(follower.read("notes.read")).toBeUndefined();
  expect(leader.revision).toBe(2);
});

test("an atomic batch rejects with the error and the index of its rejected call", async () => {
  const sent = localState(state).batch((call) => [add, call.notes.writeAndReject()], atomic);
  const details = { step: 1, rejection: { why: "because" } };
  await expect(sent).rejects.toMatchObject({ code: "NO", outcome: "none", details });
});

test("the calls of an atomic batch see earlier writes, and share no revision", async () => {
  const { batch, call } = localState(state);
  const results = await batch((plan) => [add, add, plan.notes.revision()], atomic);
  expect(results).toMatchObject([{ value: 1 }, { value: 2 }, { value: 3 }]);
  expect(await call.notes.revision()).toBe(4);
});

test("the change feed has an atomic batch as one item", async () => {
  const { batch, changes } = localState(state);
  const feed = changes.counters.counters();
  await feed.next();
  await batch((call) => [add, call.counters.add({ name: "other", by: 1 })], atomic);
  expect((await feed.next()).value.writes).toMatchObject([{ key: "hits" }, { key: "other" }]);
  await feed.return?.();
});

test.each([{ atomc: true }, { atomic: "yes" }, true])(
  "the options %j are rejected",
  async (bad) => {
    const sent = localState(state).batch(() => [add], bad as never);
    await expect(sent).rejects.toEqual(coded("QUORATE_ARGUMENT_INVALID"));
  },
);
