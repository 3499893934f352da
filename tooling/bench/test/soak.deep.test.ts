// The benchmark `soak` works. A few seconds show no trend, so its values are not checked.
import { skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { soakBenchmark } from "../src/benchmarks/soak.ts";
import { measure } from "../src/measure.ts";

beforeEach(skipWithoutS3Server);

test("all activities succeed, and the worker, the disks and the archive are measured", async () => {
  const series = await measure([soakBenchmark({ rounds: 4 })], { runs: 1, sampleMs: 45 });
  const positive = series.filter(({ samples }) => samples.every((sample) => sample > 0));
  const wanted = ["soak-worker", "soak-disk", "soak-archive"];
  expect(positive.map(({ name }) => name)).toEqual(expect.arrayContaining(wanted));
});
