// Tests the rules of the state, without a cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { localState } from "quorate";
import { state } from "../src/index.ts";

await test("a free seat has no guest", async () => {
  const { read } = localState(state);
  assert.equal(await read.seats.guest("1"), undefined);
});

await test("a seat can be booked only once", async () => {
  const { call, read } = localState(state);
  await call.seats.book({ seat: "1", guest: "Ada" });
  await assert.rejects(call.seats.book({ seat: "1", guest: "Ben" }), /SEAT_TAKEN/);
  assert.equal(await read.seats.guest("1"), "Ada");
});

await test("a booking with wrong input is rejected", async () => {
  const { call, read } = localState(state);
  const invalid = { code: "QUORATE_INPUT_INVALID" };
  await assert.rejects(call.seats.book({ seat: "../1", guest: "Ada" }), invalid);
  await assert.rejects(call.seats.book({ seat: "1", guest: " " }), invalid);
  await assert.rejects(call.seats.book(JSON.parse('{ "seat": "1", "guest": 5 }')), invalid);
  assert.equal(await read.seats.guest("1"), undefined);
});
