// The program behind `pnpm bench`. It measures the working tree, or compares it with another
// commit.
//
// Exit codes: 0 on success, 1 after a failure, 2 for invalid arguments.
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

// `process.exit` runs the handlers that stop servers and remove temporary folders.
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
    // After a failure, the other groups are still reported.
    await measure(members, options).then((measured) => series.push(...measured), fail);
    // Saves after each group, so that an interrupted run keeps its results.
    if (group !== undefined) await save(summarise(series)).catch(fail);
  }
  console.log(describeResults(summarise(series)));
  await save(summarise(series));
  const isComplete = process.exitCode !== 1 && benchmarks.length === options.benchmarks.length;
  if (options.readme && !isComplete) {
    fail("the documents are unchanged, because figures are missing");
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
