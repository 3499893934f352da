// The rules of the state without a cluster: tokens, bounds, and use from other definitions.

import { defineState, localState } from "@quorate/state";
import { expect, test } from "vitest";
import { locks } from "../src/index.ts";

const guarded = defineState({
  tables: { ...locks.state.tables },
  commands: {
    write: (tables, token: number, context) =>
      locks.state.commands.check(tables, { name: "x", token }, context),
  },
  queries: {},
});
const claim = { name: "x", id: "1", owner: "a", ttlMs: 1000, waits: true };
const numbers = (length: number) => Array.from({ length }, (_, at) => at + 1);

function start() {
  const time = { now: 1.9e12 };
  const local = localState({ locks: locks.state, guarded }, { now: () => time.now });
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
  const { machine, tokenOf, time } = start();
  for (const name of numbers(1000)) {
    time.now += 500;
    await tokenOf(String(name));
  }
  expect(machine.size().keys).toBeLessThan(100);
});

test("a job has at most 32 running runs and 32 reports, and no due time in the future", async () => {
  const { call, time } = start();
  const run = (dueAt: number) =>
    call.locks.startRun({ ...claim, id: String(dueAt), dueAt, previousDueAt: dueAt - 1 });
  for (const dueAt of numbers(32)) await run(dueAt);
  await expect(run(33)).rejects.toMatchObject({ code: "QUORATE_BUSY" });
  time.now += 1100;
  expect((await run(34)).incomplete).toHaveLength(32);
  await expect(run(time.now + 61_000)).rejects.toMatchObject({ code: "QUORATE_CLOCK_AHEAD" });
});

test("invalid input does not enter the log", async () => {
  await expect(start().call.locks.acquire({ ...claim, ttlMs: -1 })).rejects.toThrow(
    "locks.acquire: ttlMs: must be",
  );
});
