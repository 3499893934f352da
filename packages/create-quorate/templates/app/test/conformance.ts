// Tests the rules of the state, without a cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { localState } from "@quorate/state";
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
