// Which entries carry only the time of an idle leader, so that they start no upload.
import type { Entry } from "@quorate/contracts";
import { expect, test } from "vitest";
import { type EffectBatch, encodeEffectBatch } from "../../../src/calls/format/effect-batch.ts";
import { encodeEntry, restoreCommand } from "../../../src/calls/format/entries.ts";
import { isIdleEntry } from "../../../src/calls/format/idle-entry.ts";
import { batchOf, cachedResult, fragmentOf } from "../../support/batch-parts.ts";

const noEffects = new Uint8Array(0);

function isIdle(batch: EffectBatch, kind: Entry["kind"] = "command"): boolean {
  const fragments = encodeEffectBatch(batch, 1000);
  return fragments.every((data) => isIdleEntry({ index: 1, term: 1, kind, data }));
}

test.each([
  ["only the time", true, { elapsedMs: 5, sections: [noEffects, noEffects] }],
  ["effects for one engine", false, { sections: [noEffects, Uint8Array.of(1)] }],
  ["the end of a restore", false, { endsRestore: true }],
])("a batch with %s is idle: %s", (_, expected, fields) => {
  expect(isIdle(batchOf(fields))).toBe(expected);
});

test("a batch that keeps sessions alive is idle until a session has a result", () => {
  const batch = batchOf();
  batch.results.use(6, 1);
  expect(isIdle(batch)).toBe(true);
  batch.results.use(8, 1).results.set(1, cachedResult(1));
  expect(isIdle(batch)).toBe(false);
});

test("a batch with the result for a key is not idle", () => {
  const batch = batchOf();
  batch.results.keys.set("a", cachedResult(1));
  expect(isIdle(batch)).toBe(false);
});

test("a barrier is idle", () => {
  const data = encodeEntry({ type: "barrier", name: { term: 1, counter: 1 } });
  expect(isIdleEntry({ index: 1, term: 1, kind: "command", data })).toBe(true);
});

test("a configuration is not idle, even with the bytes of an idle batch", () => {
  expect(isIdle(batchOf(), "configuration")).toBe(false);
});

test.each([
  ["the first of two fragments", encodeEntry(fragmentOf(0))],
  ["the last of two fragments", encodeEntry(fragmentOf(1, { isLast: true }))],
  ["a restore", restoreCommand(1)],
  ["a foreign entry", Uint8Array.of(0)],
])("%s is not idle", (_, data) => {
  expect(isIdleEntry({ index: 1, term: 1, kind: "command", data })).toBe(false);
});
