// The default limits of the log fit the memory of the process.

import { defaultLimits } from "@quorate/core/internal";
import { expect, test } from "vitest";
import { logLimitsWithin } from "../../src/state/memory.ts";

const MiB = 1024 * 1024;
const memoryOf = (processBytes: number) => ({ processBytes, heapBytes: Infinity });

test("a process with much memory keeps the defaults", () => {
  expect(defaultLimits).toMatchObject(logLimitsWithin(memoryOf(Infinity)));
});

test("a process with little memory gets lower defaults, and given limits stay", () => {
  const given = { maxUncommittedBytes: 20 * MiB };
  expect(logLimitsWithin(memoryOf(256 * MiB))).toEqual({ maxUncommittedBytes: 4 * MiB });
  expect(logLimitsWithin(memoryOf(256 * MiB), given)).toEqual(given);
});

test("the largest command fits into the uncommitted entries", () => {
  const limits = logLimitsWithin(memoryOf(256 * MiB), { maxCommandBytes: 6 * MiB });
  expect(limits.maxUncommittedBytes).toBe(12 * MiB);
});
