// The rules of the state without a cluster: tokens, bounds, and use from other definitions.

import { defineState, localState, table } from "@quorate/state";
import { expect, expectTypeOf, test, vi } from "vitest";
import { locks } from "../src/index.ts";
import { definition } from "../src/state/definition.ts";

const guarded = defineState({
  tables: { ...locks.state.tables },
  commands: {
    write: (tables, token: number, context) =>
      locks.state.commands.check(tables, { name: "x", token }, context),
  },
});
/** Acquires a lock whose claims have expired, before the leader has deleted them. */
const overdue = defineState({
  ...definition,
  adminCommands: [],
  commands: {
    acquire(tables, _input: undefined, context) {
      for (const [key, stored] of Array.from(tables.lockClaims.entries())) {
        tables.lockClaims.set(key, stored, { ttlMs: 0 });
      }
      return definition.commands.acquire(tables, { ...claim, id: "next" }, context);
    },
  },
});
const runClaim = { name: "x", id: "1", owner: "a", ttlMs: 1000 };
const claim = { ...runClaim, waits: true };
const numbers = (length: number) => Array.from({ length }, (_, at) => at + 1);

function start() {
  const time = { now: 1.9e12 };
  const local = localState({ locks: definition, guarded, overdue }, { now: () => time.now });
  const tokenOf = async (name: string) =>
    Number((await local.call.locks.acquire({ ...claim, name })).token);
  return { ...local, time, tokenOf };
}

test("tokens can be raised but not lowered, and stay safe integers under an absurd clock", async () => {
  const { call, tokenOf, time } = start();
  await call.locks.raiseTokens({ above: 5e15 });
  await call.locks.raiseTokens({ above: 1 });
  expect(await tokenOf("x")).toBe(5e15 + 1);
  time.now = Date.UTC(9999);
  expect([await tokenOf("y"), await tokenOf("z")]).toEqual([8e15, 8e15 + 1]);
});

test("a command of another definition accepts only the token that holds the lock", async () => {
  const { call, tokenOf, time } = start();
  const token = await tokenOf("x");
  await call.guarded.write(token);
  await expect(call.guarded.write(token - 1)).rejects.toMatchObject({ code: "QUORATE_LOCK_LOST" });
  time.now += 1100;
  await expect(call.guarded.write(token)).rejects.toMatchObject({ code: "QUORATE_LOCK_LOST" });
});

test("another definition changes locks only through their commands", async () => {
  const shop = defineState({
    tables: locks.state.tables,
    commands: {
      set: ({ lockCounters }) => lockCounters.set("token", 0),
      delete: ({ lockCounters }) => lockCounters.delete("token"),
      revoke: (tables, name: string, context) =>
        locks.state.commands.revoke(tables, { name }, context),
    },
  });
  const { call } = localState({ locks: definition, shop });
  await call.locks.acquire(claim);
  await expect(call.shop.set()).rejects.toThrow("is internal");
  await expect(call.shop.delete()).rejects.toThrow("is internal");
  expect(await call.shop.revoke("x")).toBe(true);

  const migrations = { reset: { table: "lockCounters", each: () => 0 } } as const;
  const resetting = defineState({ tables: locks.state.tables, migrations });
  expect(() => localState({ resetting })).toThrow("is internal");
});

test("a queue has 256 places, and claims that expire give theirs up", async () => {
  const { call, time } = start();
  for (const id of numbers(256)) await call.locks.acquire({ ...claim, id: String(id) });
  await expect(call.locks.acquire({ ...claim, id: "late" })).rejects.toMatchObject({
    code: "QUORATE_BUSY",
    retryable: true,
  });
  time.now += 1100;
  expect(await call.locks.acquire({ ...claim, id: "late" })).toHaveProperty("token");
});

test("expired locks with names that are never used again do not accumulate", async () => {
  const { size, tokenOf, time } = start();
  for (const name of numbers(100)) {
    time.now += 500;
    await tokenOf(String(name));
  }
  const counters = 2;
  expect(size().keys - counters).toBeLessThan(4);
});

test("a token is at least the revision, even if the clock shows 1970", async () => {
  const { call, tokenOf, time } = start();
  time.now = 0;
  for (const _ of numbers(5)) await call.locks.raiseTokens({ above: 0 });
  expect(await tokenOf("x")).toBe(6);
});

test("a claim lasts its whole time to live, although elapsedMs is rounded down", async () => {
  const { call, tokenOf, time } = start();
  time.now += 0.75;
  await tokenOf("x");
  time.now += 999.5;
  expect(await call.locks.acquire({ ...claim, id: "2" })).not.toHaveProperty("token");
  time.now += 1;
  expect(await call.locks.acquire({ ...claim, id: "2" })).toHaveProperty("token");
});

test("a lock passes on before the leader has deleted the expired claims", async () => {
  const { call, read, tokenOf } = start();
  const token = await tokenOf("x");
  await call.locks.acquire({ ...claim, id: "2" });
  expect((await call.overdue.acquire()).token).toBeGreaterThan(token);
  expect(await read.locks.get("x")).toMatchObject({ waiting: [] });
});

test("a revoked claim keeps its remaining time, and cannot extend it", async () => {
  const { call, read, tokenOf, time } = start();
  const token = await tokenOf("x");
  time.now += 600;
  await call.locks.revoke({ name: "x" });
  expect(await call.locks.renew({ name: "x", id: "1", token })).toBe(false);
  expect(await call.locks.acquire(claim)).not.toHaveProperty("token");
  expect(await read.locks.get("x")).toMatchObject({ isRevoked: true, remainingMs: 401 });
});

test("names that begin alike have separate queues", async () => {
  const { read, tokenOf } = start();
  const names = ["x", "x1", 'x":', 'x":0000000000000001', "x\\"];
  for (const name of names) expect(await tokenOf(name)).toBeGreaterThan(0);
  expect(await read.locks.get("x")).toMatchObject({ waiting: [] });
});

test("a job has at most 32 running runs and 32 reports, and no due time in the future", async () => {
  const { call, time } = start();
  const run = (dueAt: number) =>
    call.locks.startRun({ ...runClaim, id: String(dueAt), dueAt, previousDueAt: dueAt - 1 });
  for (const dueAt of numbers(32)) await run(dueAt);
  await expect(run(33)).rejects.toMatchObject({ code: "QUORATE_BUSY" });
  time.now += 1100;
  expect((await run(34)).incomplete).toHaveLength(32);
  await expect(run(time.now + 61_000)).rejects.toMatchObject({ code: "QUORATE_CLOCK_AHEAD" });
});

test.each([
  ["that may be retried", () => ({ maxAttempts: 3 })],
  ["outside the schedule", (dueAt: number) => ({ manualLock: `x@manual${dueAt}` })],
])("32 interrupted runs %s do not end a job: the oldest is reported", async (_, rulesOf) => {
  const { call, time } = start();
  const run = (dueAt: number) => {
    const times = { dueAt, previousDueAt: dueAt - 1 };
    return call.locks.startRun({ ...runClaim, id: String(dueAt), ...times, ...rulesOf(dueAt) });
  };
  for (const dueAt of numbers(32)) {
    await run(dueAt);
  }
  time.now += 1100;
  expect(await run(33)).toMatchObject({
    token: expect.any(Number),
    incomplete: [{ reason: "interrupted", dueAt: 1 }],
  });
});

test("invalid input is rejected", async () => {
  await expect(start().call.locks.acquire({ ...claim, ttlMs: -1 })).rejects.toThrow(
    "locks.acquire: ttlMs: must be",
  );
});

test("the tables of locks have no change feed, in the types and at run time", () => {
  const shop = defineState({ tables: { ...locks.state.tables, orders: table<number>("orders") } });
  const { changes } = localState({ locks: locks.state, shop });
  expectTypeOf<keyof typeof changes.locks>().toBeNever();
  expectTypeOf<keyof typeof changes.shop>().toEqualTypeOf<"orders">();
  expect(changes).toEqual({ locks: {}, shop: { orders: expect.any(Function) } });
});

test("locks rejects a local state, and names a node in memory instead", () => {
  const local = localState({ locks: locks.state });
  const rejection = {
    code: "QUORATE_ARGUMENT_INVALID",
    hint: expect.stringContaining('":memory:"'),
  };
  expect(() => locks(local as never)).toThrow(expect.objectContaining(rejection));
});

test("a job's commands can only take that job's own locks", async () => {
  const { call, read, time } = start();
  const run = { ...runClaim, dueAt: 1, maxAttempts: 2 };
  const manual = call.locks.startRun({ ...run, previousDueAt: 0, manualLock: "other" });
  await expect(manual).rejects.toThrow('manualLock: must be "x@" followed by');

  await call.locks.startRun({ ...run, previousDueAt: 0 });
  time.now += 1100;
  const retry = { ...run, id: "2", manualLock: "other" };
  await expect(call.locks.retryRun(retry)).rejects.toThrow('field name "manualLock"');
  expect(await read.locks.get("other")).toBeUndefined();
});

test("no command or query accepts a field that it doesn't declare", async () => {
  const { call, read } = start();
  const { name, id } = claim;
  const decoy = { decoy: "allowed" };
  const run = { ...runClaim, dueAt: 1, ...decoy };
  const attempts = await Promise.allSettled([
    call.locks.acquire({ ...claim, ...decoy }),
    call.locks.renew({ name, id, token: 1, ...decoy }),
    call.locks.release({ name, id, ...decoy }),
    call.locks.startRun({ ...run, previousDueAt: 0 }),
    call.locks.retryRun(run),
    call.locks.finishRun({ name, id, ...decoy }),
    read.locks.hasClaim({ key: name, ...decoy }),
  ]);
  const rejected = { reason: { message: expect.stringContaining('field name "decoy"') } };
  expect(attempts).toMatchObject(attempts.map(() => rejected));
});

test("releasing a lock reads only the front of its queue", async () => {
  const counting = defineState({
    ...definition,
    adminCommands: [],
    commands: {
      release(tables, id: string, context) {
        const page = vi.spyOn(tables.lockClaims, "page");
        definition.commands.release(tables, { name: "x", id }, context);
        return page.mock.results.flatMap(({ value }) => value.entries).length;
      },
    },
  });
  const { call, read } = localState({ locks: definition, counting }, { now: () => 0 });
  for (const id of numbers(256)) {
    await call.locks.acquire({ ...claim, id: String(id), ttlMs: 10_000 });
  }
  expect(await call.counting.release("1")).toBe(4);
  expect((await read.locks.get("x"))?.waiting).toHaveLength(254);
});
