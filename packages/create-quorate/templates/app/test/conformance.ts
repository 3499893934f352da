// Tests the booking rules. Each test runs against a fresh in-memory node.

import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { start } from "quorate";
import { state } from "../src/index.ts";

async function startInMemory(t: TestContext) {
  const node = await start({ state, data: ":memory:" });
  t.after(() => node.close());
  return node;
}

await test("a free seat has no guest", async (t) => {
  const { read } = await startInMemory(t);
  assert.equal(await read.seats.guest("1"), undefined);
});

await test("a seat can be booked only once", async (t) => {
  const { call, read } = await startInMemory(t);
  await call.seats.book({ seat: "1", guest: "Ada" });
  await assert.rejects(call.seats.book({ seat: "1", guest: "Ben" }), /SEAT_TAKEN/);
  assert.equal(await read.seats.guest("1"), "Ada");
});

await test("a booking with invalid input is rejected", async (t) => {
  const { call, read } = await startInMemory(t);
  const invalid = { code: "QUORATE_INPUT_INVALID" };
  await assert.rejects(call.seats.book({ seat: "../1", guest: "Ada" }), invalid);
  await assert.rejects(call.seats.book({ seat: "1", guest: " " }), invalid);
  await assert.rejects(call.seats.book(JSON.parse('{ "seat": "1", "guest": 5 }')), invalid);
  assert.equal(await read.seats.guest("1"), undefined);
});
