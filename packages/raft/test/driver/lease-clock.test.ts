// P87: a machine that was suspended must not rely on its earlier leases, and setting the wall clock
// must do no harm.

import type { Clock } from "@quorate/contracts";
import { expect, test } from "vitest";
import { LeaseClock } from "../../src/driver/lease-clock.ts";

/** A monotonic clock and a wall clock, which a test can move even between two readings. */
class TwoClocks implements Clock {
  monotonicMs = 5_000;
  wallMs = 1_700_000_000_000;
  /** Called after each reading of either clock. */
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

const options = {
  timing: { electionTimeoutMs: [150, 300], heartbeatMs: 50, diskStallMs: 1_000, adaptive: false },
  reads: { lease: true, maxClockDrift: 0.1 },
} as const;

test("P87 while both clocks run, the time of leases is monotonic time", () => {
  const clocks = new TwoClocks();
  const lease = new LeaseClock(clocks, options);
  for (let reading = 0; reading < 1_000; reading++) {
    clocks.pass(7.3);
    expect(lease.now()).toBeGreaterThanOrEqual(clocks.monotonicMs);
    expect(lease.now()).toBeLessThan(clocks.monotonicMs + 1);
  }
});

test.each([
  { what: "a suspension", byMs: 16 },
  { what: "a long suspension", byMs: 3_600_000 },
  { what: "a wall clock that is set back", byMs: -16 },
])("P87 $what ends all leases for a minimum election timeout", ({ byMs }) => {
  const clocks = new TwoClocks();
  const lease = new LeaseClock(clocks, options);
  clocks.wallMs += byMs;
  expect(lease.now()).toBe(Number.POSITIVE_INFINITY);
  clocks.pass(149);
  expect(lease.now()).toBe(Number.POSITIVE_INFINITY);
  clocks.pass(1);
  expect(lease.now()).toBe(clocks.monotonicMs);
});

test("P87 a suspension within the margin makes the lease as much shorter", () => {
  const clocks = new TwoClocks();
  const lease = new LeaseClock(clocks, options);
  clocks.wallMs += 15;
  expect(lease.now()).toBe(clocks.monotonicMs + 15);
});

test.each([1, 2, 3])(
  "P87 a suspension between two readings of the clocks is found too (after reading %i)",
  (reading) => {
    const clocks = new TwoClocks();
    let readings = 0;
    clocks.afterReading = () => {
      readings += 1;
      if (readings === reading) clocks.wallMs += 1_000;
    };
    const lease = new LeaseClock(clocks, options);
    expect(lease.now()).toBe(Number.POSITIVE_INFINITY);
  },
);
