// When an idle leader logs its time.
import { expect, test } from "vitest";
import { nextLoggingMs } from "../../../src/calls/leader/idle-time.ts";

const loggedMs = 500_000;

test.each([
  ["a quarter of the time until the deadline", 100_000, 20_003, 5000],
  ["at most as long as it has led", 3000, 20_000, 3000],
  ["at most a minute", 100_000, 400_000, 60_000],
  ["at least a second", 100_000, 2000, 1000],
])("before it logs its time, a leader waits %s", (_rule, ledMs, leftMs, expectedMs) => {
  const details = { loggedMs, termBeganMs: loggedMs - ledMs, deadlineMs: loggedMs + leftMs };
  expect(nextLoggingMs({ ...details, hasResults: false })).toBe(loggedMs + expectedMs);
});
