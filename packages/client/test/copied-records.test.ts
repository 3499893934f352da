// The records in a local copy. The tests that need a cluster are in `@quorate/server`.

import type { Data } from "@quorate/state";
import { expect, test } from "vitest";
import { Records } from "../src/copies/records.ts";

function stage(records: Records, values: Record<string, Data | undefined>): void {
  const writes = Object.entries(values).map(([key, value]) => ({ key, value }));
  records.stage({ cursor: undefined, writes });
}

function recordsWith(values: Record<string, Data>): Records {
  const records = new Records();
  stage(records, values);
  records.publish();
  return records;
}

test("staged writes are invisible until they're published", () => {
  const records = recordsWith({ a: 1, b: 1 });
  stage(records, { a: undefined, c: null, brief: 1 });
  stage(records, { brief: undefined });
  expect(records.sortedKeys()).toEqual(["a", "b"]);
  expect(records.publish()).toEqual(["a", "c"]);
  expect(records.sortedKeys()).toEqual(["b", "c"]);
  expect(records.get("c")).toBeNull();
});

test("a full copy replaces the records, but keeps the values that haven't changed", () => {
  const records = recordsWith({ same: { on: true }, changed: 1, gone: 1 });
  const same = records.get("same");
  stage(records, { abandoned: 1 });
  records.startOver();
  stage(records, { same: { on: true }, changed: 2, added: 1 });
  expect(records.publish().toSorted()).toEqual(["added", "changed", "gone"]);
  expect(records.sortedKeys()).toEqual(["added", "changed", "same"]);
  expect(records.get("same")).toBe(same);
});

test("a reader can't change a value", () => {
  const records = recordsWith({ plain: { users: ["ann"] }, binary: { salt: Uint8Array.of(1) } });
  const plain = records.get("plain") as { users: string[] };
  expect(() => plain.users.push("bob")).toThrow(TypeError);
  const binary = records.get("binary") as { salt: Uint8Array };
  binary.salt.fill(9);
  expect(records.get("binary")).toEqual({ salt: Uint8Array.of(1) });
});
