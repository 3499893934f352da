// A caller can keep the revision of a register through a restore. It must not match another value.

import { answerOf, encodeCall, encodeRestore, ReplicatedState } from "@quorate/state";
import { expect, test } from "vitest";
import type { Written } from "../src/state/registers.ts";
import { serviceState } from "../src/state/service-state.ts";

const NOW = Date.parse("2027-01-15T12:00Z");

/** Applies restores at these times to one backup, and returns the revision of the next write. */
function revisionAfter(restores: readonly number[]): number {
  const machine = new ReplicatedState(serviceState);
  const set = encodeCall({ path: "registers.set", input: { key: "k", value: 1 } });
  const log = [machine.due(NOW) ?? new Uint8Array(), set, ...restores.map(encodeRestore), set];
  const results = machine.apply(log.map((data, at) => ({ index: at + 1, term: 1, data })));
  const [last] = results.slice(-1).map((result) => answerOf(result) as Written);
  return last?.revision ?? Number.NaN;
}

test.each([NOW, 0])("a restore at time %i skips the revisions of a long lost history", (time) => {
  expect(revisionAfter([time]) - revisionAfter([])).toBeGreaterThan(10 ** 12);
});

test("a second restore of one backup skips the revisions of the first restore", () => {
  expect(revisionAfter([NOW + 1000]) - revisionAfter([NOW])).toBeGreaterThanOrEqual(10 ** 6);
});

test("revisions stay exact numbers and grow, even after a restore with a clock far ahead", () => {
  const once = revisionAfter([NOW * 100]);
  const twice = revisionAfter([NOW * 100, NOW]);
  expect(twice).toBeGreaterThan(once + 10 ** 12);
  expect(twice).toBeLessThan(Number.MAX_SAFE_INTEGER);
});
