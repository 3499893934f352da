// Frequent occurrences become few reports, and their kinds are bounded.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ReportThrottle } from "../../src/adapter-kit/index.ts";
import { systemClock } from "../../src/index.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function recorded() {
  const reports = new ReportThrottle(systemClock);
  const lines: string[] = [];
  const add = (kind: string, times = 1): void => {
    for (let each = 0; each < times; each += 1) {
      reports.add(kind, (count) => lines.push(`${count} ${kind}`));
    }
  };
  return { reports, lines, add };
}

test("reports the first occurrences at once, and then the sum of every second", () => {
  const { lines, add } = recorded();
  add("queueFull", 3);
  vi.advanceTimersByTime(0);
  add("queueFull", 500);
  add("tooLarge");
  vi.advanceTimersByTime(999);
  expect(lines).toEqual(["3 queueFull"]);
  // The system clock gives a long timer one spare millisecond.
  vi.advanceTimersByTime(2);
  expect(lines).toEqual(["3 queueFull", "500 queueFull", "1 tooLarge"]);
});

test("reports at most 256 kinds at a time", () => {
  const { lines, add } = recorded();
  for (let kind = 0; kind < 300; kind += 1) add(String(kind));
  vi.advanceTimersByTime(0);
  expect(lines).toHaveLength(256);
});

test("leaves no timer when it is closed", () => {
  const { reports, add } = recorded();
  add("queueFull");
  reports.close();
  expect(vi.getTimerCount()).toBe(0);
});
