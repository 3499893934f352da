// Tests the rules of the state, and runs the conformance suite: the same commands must give the same state on every member.

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { stateMachineConformance } from "@quorate/contracts/conformance";
import { encodeCall, localState, ReplicatedState } from "@quorate/state";
import { state } from "../src/index.ts";

await test("a seat can be booked only once", async () => {
  const { call, read } = localState(state);
  await call.seats.book({ seat: "1", guest: "Ada" });
  await assert.rejects(call.seats.book({ seat: "1", guest: "Ben" }), /SEAT_TAKEN/);
  assert.equal(await read.seats.guest("1"), "Ada");
});

stateMachineConformance(
  { describe, test },
  {
    name: "seats",
    newMachine: () => new ReplicatedState(state),
    command: (random) =>
      encodeCall({
        path: "seats.book",
        input: { seat: String(Math.floor(random() * 20)), guest: String(random()) },
      }),
    queries: [{ path: "seats.guest", input: "1" }],
  },
);
