// Checks that deleting registers doesn't decode their values, which may be large.

import { defineState, localState } from "@quorate/state";
import { afterEach, expect, test, vi } from "vitest";
import { registers } from "../src/state/registers.ts";

/** Exposes the prototype that all table handles share, so that a test can count its calls. */
let handles: { get(): unknown; page(): unknown; entries(): unknown };
const probe = defineState({
  commands: {},
  tables: registers.tables,
  queries: {
    findHandles(tables) {
      handles = Object.getPrototypeOf(tables.registers);
      return null;
    },
  },
});

afterEach(() => void vi.restoreAllMocks());

test("deleting by prefix or by name doesn't read any values", async () => {
  await localState({ probe }).read.probe.findHandles();
  const { call, read } = localState({ registers });
  for (const key of ["a/1", "a/2", "b"]) await call.registers.set({ key, value: "stored" });
  const reads = (["get", "page", "entries"] as const).map((name) => vi.spyOn(handles, name));
  const countReads = () => reads.flatMap((spy) => spy.mock.calls).length;
  expect(await call.registers.deletePrefix({ prefix: "a/" })).toEqual({ deleted: 2 });
  await call.registers.delete({ key: "b" });
  expect(countReads()).toBe(0);
  expect(await read.registers.get("b")).toBeUndefined();
  expect(countReads()).toBe(1);
});
