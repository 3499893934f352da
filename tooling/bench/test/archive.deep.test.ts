// The benchmarks of archives work. Their values depend on the machine and are not checked.
import { serverCommand } from "@quorate/demo/server-command";
import { skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { archiveBenchmarks } from "../src/benchmarks/archive.ts";
import { largeArchiveBenchmark } from "../src/benchmarks/archive-large.ts";
import { weekBenchmarks } from "../src/benchmarks/archive-week.ts";
import { witnessBenchmarks } from "../src/benchmarks/witness.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 10 };
beforeEach(skipWithoutS3Server);

test.each(["archive-service", "archive-sqlite"])("%s measures a lag", async (wanted) => {
  const all = archiveBenchmarks({ usesSources: true, command: serverCommand });
  const pair = all.filter(({ group }) => group === wanted);
  const series = await measure(pair, briefly);
  expect(series.map(({ name }) => name)).toContain(`${wanted}-longest-lag`);
});

test.each(["witness-failover", "witness-write"])("%s measures a pair", async (wanted) => {
  const benchmarks = witnessBenchmarks(serverCommand).filter(({ group }) => group === wanted);
  const series = await measure(benchmarks, briefly);
  expect(series.map(({ name }) => name)).toContain(wanted);
});

test("a database passes all steps for large archives", async () => {
  const series = await measure([largeArchiveBenchmark(10, { usesSources: true })], briefly);
  expect(series.map(({ name }) => name)).toContain("archive-large-restore-file-peak");
});

test("the archives of a day and of a week restore their rows", async () => {
  const series = await measure(weekBenchmarks({ usesSources: true }), briefly);
  expect(series.map(({ name }) => name)).toContain("archive-week-at-listings");
});
