// The entry point for `pnpm bench`, which benchmarks the working tree or compares it against
// another commit.
//
// Exits with 0 on success, 1 on failure, or 2 if the arguments are invalid.
import { writeFile } from "node:fs/promises";
import { compareAgainst } from "./against.ts";
import { readArguments } from "./arguments.ts";
import { checkDelays } from "./delays/check-delays.ts";
import { deployedDelays } from "./delays/delays.ts";
import { singleWriteProbes } from "./delays/probes.ts";
import { measureWithDelays, prepareDelays } from "./delays/with-delays.ts";
import { publish } from "./documents.ts";
import { figuresOf } from "./figures.ts";
import {
  checkVersionsToPublish,
  foreignVersions,
  withoutMissingPrograms,
} from "./foreign-programs.ts";
import { measureFsyncMs } from "./fsync-time.ts";
import {
  type Benchmark,
  CannotMeasure,
  measure,
  median,
  type Series,
  summarise,
} from "./measure.ts";
import { execute } from "./processes.ts";
import {
  currentCommit,
  describeComparisons,
  describeConditions,
  describeResults,
  writeReport,
} from "./report.ts";
import type { Run } from "./runs.ts";

// Exit via `process.exit` so that the exit handlers stop the servers and remove temporary
// directories.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

const options = await readArguments();
if (options.against === undefined) {
  await report().catch(fail);
} else {
  await compare(options.against).catch(fail);
}

async function report(): Promise<void> {
  const series: Series[] = [];
  const fsyncTimesMs: number[] = [];
  if (options.hasDelays) await prepareDelays();
  const benchmarks = await withoutMissingPrograms(options.benchmarks, console.error);
  if (options.readme) checkVersionsToPublish(await foreignVersions());
  if (benchmarks.length === 0) process.exitCode = 1;
  if (options.hasDelays && benchmarks.length > 0) await checkEverySystemIsDelayed(benchmarks);
  for (const [group, members] of Map.groupBy(benchmarks, (benchmark) => benchmark.group)) {
    if (group !== undefined) {
      console.error(`measuring ${members.map(({ name }) => name).join(", ")}`);
    }
    // A shared disk's speed drifts, so time it throughout the run.
    fsyncTimesMs.push(measureFsyncMs());
    // If one group fails, carry on so that the other groups are still reported.
    await measureGroup(members).then((measured) => series.push(...measured), fail);
    // Save after every group so that an interrupted run doesn't lose its results.
    if (group !== undefined) await save(summarise(series)).catch(fail);
  }
  console.log(describeResults(summarise(series)));
  await save(summarise(series));
  const isComplete = process.exitCode !== 1 && benchmarks.length === options.benchmarks.length;
  if (options.readme && !isComplete) {
    fail("not updating the documentation, because some results are missing");
  }
  const figures = figuresOf(series);
  if (figures.length === 0) return;
  const versions = await foreignVersions();
  const conditions = describeConditions({ ...options, versions, fsyncMs: median(fsyncTimesMs) });
  const commit = currentCommit();
  const run: Run = {
    commit,
    conditions,
    ...(options.hasDelays && { hasDelays: true }),
    ...(options.onlyNewRows && { isPartial: true }),
    figures,
  };
  writeReport(run);
  if (options.readme && isComplete) publish(run);
}

function measureGroup(members: readonly Benchmark[]): Promise<readonly Series[]> {
  if (options.hasDelays) return measureWithDelays(members, options, deployedDelays);
  return measure(members, options);
}

function checkEverySystemIsDelayed(benchmarks: readonly Benchmark[]): Promise<void> {
  return checkDelays({
    probes: singleWriteProbes,
    benchmarks,
    async measureMs(probe, delays) {
      const [series] = await measureWithDelays([probe], { ...options, runs: 3 }, delays);
      // Use the fastest sample, so that a stall can't hide a missing delay.
      return Math.min(...(series?.samples ?? [Number.NaN]));
    },
    onProgress: console.error,
  });
}

async function compare(commit: string): Promise<void> {
  const { names, runs, sampleMs, keys, databaseMiB, pairs } = options;
  const settings = [`--runs=${runs}`, `--sample-ms=${sampleMs}`];
  const sizes = [`--keys=${keys}`, `--database-mib=${databaseMiB}`];
  const args = [...names, ...settings, ...sizes, "--only-quorate"];
  const comparisons = await compareAgainst({
    commit,
    pairs,
    args,
    execute,
    onProgress: console.error,
  });
  console.log(describeComparisons(comparisons, commit));
  await save(comparisons);
}

function fail(error: unknown): void {
  console.error(error instanceof CannotMeasure ? error.message : error);
  process.exitCode = 1;
}

async function save(results: readonly unknown[]): Promise<void> {
  const { json } = options;
  if (json !== undefined) {
    await writeFile(json, `${JSON.stringify(results, undefined, 2)}\n`);
  }
}
