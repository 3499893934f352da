// P87: Tests that a node doesn't rely on leases it obtained before its host was suspended, and that
// changing the wall clock can't cause a stale read.

import type { Clock } from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import { expect, test } from "vitest";
import { LeaseClock } from "../../src/calls/lease-clock.ts";

/**
 * A fake monotonic clock and wall clock that a test can move independently, even between two
 * readings.
 */
class TwoClocks implements Clock {
  monotonicMs = 5_000;
  wallMs = 1_700_000_000_000;
  /** Called every time either clock is read. */
  afterReading = (): void => {};

  now(): number {
    const { monotonicMs } = this;
    this.afterReading();
    return monotonicMs;
  }
  wallTime(): number {
    const { wallMs } = this;
    this.afterReading();
    return Math.floor(wallMs);
  }
  schedule = (): never => {
    throw new Error("not used");
  };
  defer = this.schedule;

  pass(ms: number): void {
    this.monotonicMs += ms;
    this.wallMs += ms;
  }
}

/** Creates a `LeaseClock` and skips its first 25 ms, during which it doesn't trust any lease. */
function started(clocks: TwoClocks): LeaseClock {
  const clock = new LeaseClock(clocks);
  clocks.pass(25);
  return clock;
}

function leaseFor(clocks: TwoClocks, leftMs: number): ReadLease {
  return { index: 1, until: clocks.monotonicMs + leftMs };
}

test("P87 a lease expires by the monotonic clock as long as both clocks agree", () => {
  const clocks = new TwoClocks();
  const clock = started(clocks);
  for (let reading = 0; reading < 1_000; reading++) {
    clocks.pass(7.3);
    expect(clock.covers(leaseFor(clocks, 1), "lease")).toBe(true);
    expect(clock.covers(leaseFor(clocks, 0), "lease")).toBe(false);
  }
});

test("a linearizable read only uses an infinite lease, which doesn't depend on clocks", () => {
  const clocks = new TwoClocks();
  const clock = started(clocks);
  expect(clock.covers(leaseFor(clocks, 20), "linearizable")).toBe(false);
  clocks.wallMs += 3_600_000;
  expect(clock.covers(leaseFor(clocks, Infinity), "linearizable")).toBe(true);
  expect(clock.covers(leaseFor(clocks, Infinity), "lease")).toBe(true);
});

test.each([
  { what: "a suspension", byMs: 3 },
  { what: "a long suspension", byMs: 3_600_000 },
  { what: "the wall clock is set back", byMs: -3 },
])("P87 after $what, no lease is trusted until all earlier ones expire", ({ byMs }) => {
  const clocks = new TwoClocks();
  const clock = started(clocks);
  clocks.wallMs += byMs;
  expect(clock.covers(leaseFor(clocks, 20), "lease")).toBe(false);
  clocks.pass(24);
  expect(clock.covers(leaseFor(clocks, 20), "lease")).toBe(false);
  clocks.pass(1);
  expect(clock.covers(leaseFor(clocks, 20), "lease")).toBe(true);
});

test("P87 a thread that has just started reading doesn't trust earlier leases", () => {
  const clocks = new TwoClocks();
  const clock = new LeaseClock(clocks);
  clocks.pass(24);
  expect(clock.covers(leaseFor(clocks, 20), "lease")).toBe(false);
});

test("P87 a suspension within the margin shortens the lease by the same amount", () => {
  const clocks = new TwoClocks();
  const clock = started(clocks);
  clocks.wallMs += 2;
  expect(clock.covers(leaseFor(clocks, 2), "lease")).toBe(false);
  expect(clock.covers(leaseFor(clocks, 2.5), "lease")).toBe(true);
});

test("P87 a suspension between a read's two clock readings is also detected", () => {
  const clocks = new TwoClocks();
  const clock = started(clocks);
  clocks.afterReading = () => {
    clocks.afterReading = () => {};
    clocks.wallMs += 1_000;
  };
  expect(clock.covers(leaseFor(clocks, 20), "lease")).toBe(false);
});
