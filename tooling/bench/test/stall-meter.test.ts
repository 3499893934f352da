// A stall is the processor time between two runs of a timer.
import { expect, onTestFinished, test, vi } from "vitest";
import { StallMeter } from "../src/stall-meter.ts";

test("the longest stall is reported once, even if no timer has run after it", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let cpuMs = 0;
  const meter = new StallMeter(() => cpuMs);
  meter.start();

  cpuMs += 30;
  vi.advanceTimersByTime(10);
  cpuMs += 20;
  expect(meter.takeLongestMs()).toBe(30);
  cpuMs += 5;
  expect(meter.takeLongestMs()).toBe(5);
});
