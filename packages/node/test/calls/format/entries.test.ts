// The entries of the call layer. Their bytes stay in logs, so every later version must read them.
import { expect, test } from "vitest";
import {
  decodeEntry,
  encodeEntry,
  FRAGMENT_HEADER_BYTES,
  isSameName,
  type LayerEntry,
  restoreCommand,
} from "../../../src/calls/format/entries.ts";
import { encoded, fragmentOf } from "../../support/batch-parts.ts";

const name = { term: 2, counter: 3 };

test.each<[string, LayerEntry, Uint8Array]>([
  ["a fragment", fragmentOf(4, { name }), encoded(0x30, 2, 3, 4, false, 4)],
  ["a last fragment", fragmentOf(0, { name, isLast: true }), encoded(0x30, 2, 3, 0, true, 0)],
  ["a barrier", { type: "barrier", name }, encoded(0x31, 2, 3)],
  ["a restore", { type: "restore", restoredAt: 1.7e12 }, encoded(0x32, 1.7e12)],
])("%s has a fixed format", (_, entry, bytes) => {
  expect(encodeEntry(entry)).toEqual(bytes);
  expect(decodeEntry(bytes)).toEqual(entry);
});

test("the header of a fragment stays within its limit for the largest numbers", () => {
  const largest = Number.MAX_SAFE_INTEGER;
  const fields = { name: { term: largest, counter: largest }, bytes: new Uint8Array(0) };
  const entry = encodeEntry(fragmentOf(largest, fields));
  expect(entry.length).toBeLessThanOrEqual(FRAGMENT_HEADER_BYTES);
});

test.each([
  ["no bytes", encoded()],
  ["a kind below the reserved kinds", encoded(0x2f, 2, 3)],
  ["a kind above the reserved kinds", encoded(0x40, 2, 3)],
  ["a barrier that is too short", encoded(0x31, 2)],
  ["a restore without a time", encoded(0x32, "today")],
])("an entry with %s is foreign, and is ignored", (_, bytes) => {
  expect(decodeEntry(bytes)).toBeUndefined();
});

test.each([0x33, 0x3f])("the reserved kind %i stops a node that does not know it", (kind) => {
  const message = expect.stringContaining(`entry of kind ${kind}`);
  expect(() => decodeEntry(encoded(kind))).toThrow(
    expect.objectContaining({
      code: "QUORATE_VERSION_MISMATCH",
      details: { reason: "log" },
      message,
    }),
  );
});

test.each([
  [2, 3, true],
  [1, 3, false],
  [2, 4, false],
])("term %i and counter %i name the batch 3 of term 2: %s", (term, counter, isSame) => {
  expect(isSameName({ term, counter }, name)).toBe(isSame);
});

test("the error for an invalid time of a restore names the argument", () => {
  expect(() => restoreCommand(-1)).toThrow("restoredAt");
});
