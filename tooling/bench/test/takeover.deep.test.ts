// Checks that the takeover benchmarks run. Their results vary by host, so they aren't checked.
import { expect, test } from "vitest";
import { takeoverBenchmarks } from "../src/benchmarks/takeover.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 2 };
const patiently = { timeout: 600_000 };

test("a takeover is measured both with and without a restart", patiently, async () => {
  const series = await measure(takeoverBenchmarks(), briefly);
  expect(series.map(({ name }) => name)).toEqual(["takeover-restarted", "takeover-host-lost"]);
});
