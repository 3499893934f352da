// A sample of large values includes a snapshot, and lasts at least a second.
import { expect, test } from "vitest";
import { acrossSnapshot } from "../src/benchmarks/large-values.ts";
import { MIN_PUBLISHED_MS, SAMPLE_LENGTH } from "../src/measure.ts";

test.each([
  [80, 5000],
  [4000, 1000],
])("at %d writes a second, the published sample lasts %d ms", async (perSecond, expectedMs) => {
  const lengthsMs: number[] = [];
  const sampler = acrossSnapshot((sampleMs) => {
    lengthsMs.push(SAMPLE_LENGTH * sampleMs);
    return perSecond;
  });

  await sampler(MIN_PUBLISHED_MS, false);

  expect(lengthsMs).toEqual([1000, expectedMs]);
});
