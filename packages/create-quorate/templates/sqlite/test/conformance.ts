// Tests the migrations and booking rules against a single in-memory node.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openDatabase } from "@quorate/sqlite";
import { book, findBooking, prepare } from "../src/index.ts";

const db = await openDatabase({ data: ":memory:" });
const orm = await prepare(db);

await test("a free seat has no booking", async () => {
  assert.equal(await findBooking(orm, "1"), undefined);
});

await test("a seat can be booked only once", async () => {
  assert.equal(await book(orm, { seat: "2", guest: "Ada" }), "BOOKED");
  assert.equal(await book(orm, { seat: "2", guest: "Ben" }), "SEAT_TAKEN");
  assert.equal((await findBooking(orm, "2"))?.guest, "Ada");
});

await test("a guest can't book more than four seats, even with concurrent requests", async () => {
  const seats = ["3A", "3B", "3C", "3D", "3E", "3F"];
  const results = await Promise.all(seats.map((seat) => book(orm, { seat, guest: "Cy" })));
  assert.equal(results.filter((result) => result === "BOOKED").length, 4);
});

await db.close();
