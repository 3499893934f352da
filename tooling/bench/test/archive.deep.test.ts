// The benchmarks of archives work. Their values depend on the machine and are not checked.
import { serverCommand } from "@quorate/demo/server-command";
import { skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { archiveBenchmarks } from "../src/benchmarks/archive.ts";
import { largeArchiveBenchmarks } from "../src/benchmarks/archive-large.ts";
import { snapshotArchiveBenchmarks } from "../src/benchmarks/archive-snapshot.ts";
import { weekBenchmarks } from "../src/benchmarks/archive-week.ts";
import { witnessBenchmarks } from "../src/benchmarks/witness.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 10 };
beforeEach(skipWithoutS3Server);

const groups = ["archive-service", "archive-sqlite", "archive-bulk", "archive-steady-10"];

test.each(groups)("%s measures the lag with and without encryption", async (wanted) => {
  const all = archiveBenchmarks({ command: serverCommand });
  const benchmarks = all.filter(({ group }) => group === wanted);
  const series = await measure(benchmarks, briefly);
  expect(series).toContainEqual(
    expect.objectContaining({
      name: `${wanted}-encrypted-longest-lag`,
      comparedTo: `${wanted}-longest-lag`,
    }),
  );
  expect(series.map(({ name }) => name)).toContain(`${wanted}-longest-lag`);
});

test.each(["witness-failover", "witness-write"])("%s measures a pair", async (wanted) => {
  const benchmarks = witnessBenchmarks(serverCommand).filter(({ group }) => group === wanted);
  const series = await measure(benchmarks, briefly);
  expect(series.map(({ name }) => name)).toContain(wanted);
});

test("a database passes all steps for large archives, with and without encryption", async () => {
  const series = await measure(largeArchiveBenchmarks(10), briefly);
  expect(series.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      "archive-large-restore-file-peak",
      "archive-large-encrypted-restore-file-peak",
      "archive-large-encrypted-upload-leader-peak",
      "archive-large-encrypted-elections",
    ]),
  );
});

test("a snapshot is archived and restored, with and without encryption", async () => {
  const fromSources = () => [process.execPath, "--conditions=quorate-source"];
  const series = await measure(snapshotArchiveBenchmarks(10, fromSources), briefly);
  expect(series.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      "archive-snapshot-restore-peak",
      "archive-snapshot-encrypted-restore-peak",
      "archive-snapshot-encrypted-elections",
    ]),
  );
});

test("the archives of a day and of a week restore their rows", async () => {
  const series = await measure(weekBenchmarks(), briefly);
  expect(series.map(({ name }) => name)).toContain("archive-week-at-listings");
});
