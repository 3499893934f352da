// Which promises make a lease. Each promise here lasts 150 ms, and the clocks do not drift.
import { expect, test } from "vitest";
import { ReadLease } from "../../src/state/lease.ts";
import { threeVoters } from "../rules/situations.ts";
import { bareServer } from "../support/bare-server.ts";

/** Returns the lease of a leader that has started one round in each millisecond, from 1 on. */
function afterRounds(count: number, reads = { lease: true, maxClockDrift: 0 }): ReadLease {
  const lease = new ReadLease(bareServer({ reads }).options);
  for (let round = 1; round <= count; round++) lease.sent(round, round);
  return lease;
}

function promise(lease: ReadLease, round: number): void {
  lease.promised({ from: "n2", round, promiseMs: 150 });
  lease.renew(threeVoters);
}

function wasEverValid(lease: ReadLease): boolean {
  return lease.isValid(Number.NEGATIVE_INFINITY);
}

test("a promise counts from the start of its own round, not of the latest", () => {
  const lease = afterRounds(9);
  promise(lease, 2);
  expect(lease.isValid(151)).toBe(true);
  expect(lease.isValid(152)).toBe(false);
});

test.each([
  [64, true],
  [65, false],
])("only the latest 64 rounds count: the first of %i gives a lease: %s", (count, isValid) => {
  const lease = afterRounds(count);
  promise(lease, 1);
  expect(lease.isValid(100)).toBe(isValid);
});

test("the leader's own promise gives no lease", () => {
  const lease = afterRounds(1);
  lease.renew(threeVoters);
  expect(wasEverValid(lease)).toBe(false);
});

test("a leader without lease reads collects no promises", () => {
  const lease = afterRounds(1, { lease: false, maxClockDrift: 0 });
  promise(lease, 1);
  expect(wasEverValid(lease)).toBe(false);
});

test("a response without a promise does not spoil a later promise of that voter", () => {
  const lease = afterRounds(2);
  lease.promised({ from: "n2", round: 1 });
  promise(lease, 2);
  expect(lease.isValid(100)).toBe(true);
});

test("promises from before a change of configuration do not count after it", () => {
  const lease = afterRounds(1);
  promise(lease, 1);
  lease.restart();
  lease.sent(2, 2);
  lease.renew(threeVoters);
  expect(wasEverValid(lease)).toBe(false);
});
