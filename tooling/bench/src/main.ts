// The entry point for `pnpm bench`, which benchmarks the working tree or compares it against
// another commit.
//
// Exits with 0 on success, 1 on failure, or 2 if the arguments are invalid.
import { writeFile } from "node:fs/promises";
import { CannotCompare, compareAgainst } from "./against.ts";
import { readArguments } from "./arguments.ts";
import {
  checkVersionsToPublish,
  foreignVersions,
  withoutMissingPrograms,
} from "./foreign-programs.ts";
import { measure, type Series, summarise } from "./measure.ts";
import { execute } from "./processes.ts";
import { describeComparisons, describeResults, publishReport } from "./report.ts";

// Exit via `process.exit` so that the exit handlers stop the servers and remove temporary
// directories.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));

const options = await readArguments();
if (options.against === undefined) {
  await report();
} else {
  await compare(options.against).catch(fail);
}

async function report(): Promise<void> {
  const series: Series[] = [];
  const benchmarks = await withoutMissingPrograms(options.benchmarks, console.error);
  if (options.readme) checkVersionsToPublish(await foreignVersions());
  if (benchmarks.length === 0) process.exitCode = 1;
  for (const [group, members] of Map.groupBy(benchmarks, (benchmark) => benchmark.group)) {
    if (group !== undefined) {
      console.error(`measuring ${members.map(({ name }) => name).join(", ")}`);
    }
    // If one group fails, carry on so that the other groups are still reported.
    await measure(members, options).then((measured) => series.push(...measured), fail);
    // Save after every group so that an interrupted run doesn't lose its results.
    if (group !== undefined) await save(summarise(series)).catch(fail);
  }
  console.log(describeResults(summarise(series)));
  await save(summarise(series));
  const isComplete = process.exitCode !== 1 && benchmarks.length === options.benchmarks.length;
  if (options.readme && !isComplete) {
    fail("not updating the documentation, because some results are missing");
  }
  publishReport(series, {
    toDocuments: options.readme && isComplete,
    runs: options.runs,
    sampleMs: options.sampleMs,
    versions: await foreignVersions(),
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
  console.error(error instanceof CannotCompare ? error.message : error);
  process.exitCode = 1;
}

async function save(results: readonly unknown[]): Promise<void> {
  const { json } = options;
  if (json !== undefined) {
    await writeFile(json, `${JSON.stringify(results, undefined, 2)}\n`);
  }
}
