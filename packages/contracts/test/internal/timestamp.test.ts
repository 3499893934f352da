// Options and arguments accept the same timestamps.

import { expect, test } from "vitest";
import { parseTimestamp } from "../../src/internal/timestamp.ts";

test.each([
  "2027-01-15T08:41Z",
  "2027-01-15T09:41+0100",
  "2027-01-15T09:41:00.000+01:00",
  "2027-01-15 03:11:00-05:30",
])("%s is accepted", (text) => {
  expect(parseTimestamp(text)).toBe(Date.UTC(2027, 0, 15, 8, 41));
});

test.each([
  "2027-01-15",
  "2027-01-15T09:41",
  "2027-02-30T09:41Z",
  "2027-13-01T09:41Z",
  "2027-01-15T25:00Z",
  "2027-01-15T09:41+2500",
])("%s is rejected", (text) => {
  expect(parseTimestamp(text)).toBeUndefined();
});
