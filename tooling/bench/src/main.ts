// The program behind `pnpm bench`. Exit codes: 0 measured, 1 failed, 2 usage.
import assert from "node:assert";
import { parseArgs } from "node:util";
import { writeOutputFile } from "@quorate/cli/src/files/output-file.ts";
import { CannotCompare, compareAgainst } from "./against.ts";
import { loadBenchmarks } from "./all-benchmarks.ts";
import { foreignVersions, withoutMissingPrograms } from "./foreign-programs.ts";
import { execute } from "./processes.ts";
import { type Benchmark, measure, select, type Series, summarise } from "./measure.ts";
import { describeComparisons, describeResults, publishReport } from "./report.ts";

const usage = `usage: bench [NAME...] [OPTION...] [--readme]
       bench --against COMMIT [--pairs N] [NAME...] [OPTION...]
options: --json FILE, --runs N, --sample-ms MS, --keys N (of large-state),
         --only-quorate (leaves out etcd and Redis)`;
const flags = {
  json: { type: "string" },
  /** Writes the figures into the README and the documents. */
  readme: { type: "boolean", default: false },
  runs: { type: "string", default: "5" },
  "sample-ms": { type: "string", default: "300" },
  keys: { type: "string", default: "1000000" },
  "only-quorate": { type: "boolean", default: false },
  against: { type: "string" },
  pairs: { type: "string" },
} as const;

// Ends through `exit`, so that servers are stopped and temporary folders removed.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));
const options = await readArguments();
await (options.against === undefined ? report() : compare(options.against).catch(fail));

async function report(): Promise<void> {
  const series: Series[] = [];
  const benchmarks = await withoutMissingPrograms(options.benchmarks, console.error);
  if (benchmarks.length === 0) process.exitCode = 1;
  for (const [group, members] of Map.groupBy(benchmarks, (benchmark) => benchmark.group)) {
    if (group !== undefined)
      console.error(`measuring ${members.map(({ name }) => name).join(", ")}`);
    // After a failure, the other groups are still reported.
    await measure(members, options).then((measured) => series.push(...measured), fail);
    // An interrupted run keeps its results.
    if (group !== undefined) await save(summarise(series)).catch(fail);
  }
  console.log(describeResults(summarise(series)));
  await save(summarise(series));
  const isComplete = process.exitCode !== 1 && benchmarks.length === options.benchmarks.length;
  if (options.readme && !isComplete)
    fail("the documents are unchanged, because figures are missing");
  publishReport(series, {
    toDocuments: options.readme && isComplete,
    versions: await foreignVersions(),
  });
}

async function compare(commit: string): Promise<void> {
  const { names, runs, sampleMs, keys, pairs } = options;
  const settings = [`--runs=${runs}`, `--sample-ms=${sampleMs}`, `--keys=${keys}`];
  const args = [...names, ...settings, "--only-quorate"];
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
  if (json !== undefined)
    await writeOutputFile(json, [`${JSON.stringify(results, undefined, 2)}\n`], 0o644);
}

/** Exits with the usage if an argument is wrong. */
async function readArguments() {
  let known: readonly Benchmark[] = [];
  try {
    const { values, positionals: names } = parseArgs({ allowPositionals: true, options: flags });
    const { json, against, readme } = values;
    const [runs, sampleMs, pairs] = [
      Number(values.runs),
      Number(values["sample-ms"]),
      Number(values.pairs ?? "15"),
    ];
    assert(Number.isInteger(runs) && runs >= 1, "--runs must be a whole number of at least 1");
    const keys = Number(values.keys);
    assert(Number.isInteger(keys) && keys >= 1, "--keys must be a whole number of at least 1");
    known = await loadBenchmarks({ keys });
    assert(sampleMs > 0, "--sample-ms must be a number above 0");
    assert(Number.isInteger(pairs) && pairs >= 1, "--pairs must be a whole number of at least 1");
    assert(values.pairs === undefined || against !== undefined, "--pairs needs --against COMMIT");
    const measuresService =
      against === undefined && (names.length === 0 || names.includes("service"));
    assert(
      !readme || measuresService,
      "--readme needs the benchmarks `service`, without --against",
    );
    const isWanted = ({ needs = [] }: Benchmark) =>
      !values["only-quorate"] || !(needs.includes("etcd") || needs.includes("redis-server"));
    const benchmarks = select(known, names).filter(isWanted);
    assert(benchmarks.length > 0, "the named benchmarks do not measure Quorate alone");
    assert(!readme || !values["only-quorate"], "--readme needs the figures of etcd and Redis");
    return {
      names,
      benchmarks,
      keys,
      readme,
      json,
      runs,
      sampleMs,
      against,
      pairs,
    };
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    if (known.length > 0) console.error(`names: ${known.map(({ name }) => name).join(", ")}`);
    return process.exit(2);
  }
}
