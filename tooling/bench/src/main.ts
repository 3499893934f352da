// The program behind `pnpm bench`. Exit codes: 0 measured, 1 failed, 2 usage.
import assert from "node:assert";
import { parseArgs } from "node:util";
import { writeOutputFile } from "@quorate/counter/output-file";
import { CannotCompare, compareAgainst } from "./against.ts";
import { allBenchmarks } from "./all-benchmarks.ts";
import { execute } from "./processes.ts";
import { measure, select, type Series, summarise } from "./measure.ts";
import { describeComparisons, describeResults, publishReport } from "./report.ts";

const usage = `usage: bench [NAME...] [--json FILE] [--runs N] [--sample-ms MS] [--readme]
       bench --against COMMIT [--pairs N] [NAME...] [--json FILE] [--runs N] [--sample-ms MS]
names: ${allBenchmarks.map(({ name }) => name).join(", ")}`;
const flags = {
  json: { type: "string" },
  /** Writes the figures into the README and the documents. */
  readme: { type: "boolean", default: false },
  runs: { type: "string", default: "5" },
  "sample-ms": { type: "string", default: "300" },
  against: { type: "string" },
  pairs: { type: "string" },
} as const;

// Ends through `exit`, so that servers are stopped and temporary folders removed.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));
const options = readArguments();
await (options.against === undefined ? report() : compare(options.against).catch(fail));

async function report(): Promise<void> {
  const series: Series[] = [];
  for (const [group, members] of Map.groupBy(options.benchmarks, (benchmark) => benchmark.group)) {
    if (group !== undefined)
      console.error(`measuring ${members.map(({ name }) => name).join(", ")}`);
    // After a failure, the other groups are still reported.
    await measure(members, options).then((measured) => series.push(...measured), fail);
    // An interrupted run keeps its results.
    if (group !== undefined) await save(summarise(series)).catch(fail);
  }
  console.log(describeResults(summarise(series)));
  await save(summarise(series));
  publishReport(series, { toDocuments: options.readme && process.exitCode !== 1 });
}

async function compare(commit: string): Promise<void> {
  const { names, runs, sampleMs, pairs } = options;
  const args = [...names, "--runs", `${runs}`, "--sample-ms", `${sampleMs}`];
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
function readArguments() {
  try {
    const { values, positionals: names } = parseArgs({ allowPositionals: true, options: flags });
    const { json, against, readme } = values;
    const [runs, sampleMs, pairs] = [
      Number(values.runs),
      Number(values["sample-ms"]),
      Number(values.pairs ?? "15"),
    ];
    assert(Number.isInteger(runs) && runs >= 1, "--runs must be a whole number of at least 1");
    assert(sampleMs > 0, "--sample-ms must be a number above 0");
    assert(Number.isInteger(pairs) && pairs >= 1, "--pairs must be a whole number of at least 1");
    assert(values.pairs === undefined || against !== undefined, "--pairs needs --against COMMIT");
    const measuresService =
      against === undefined && (names.length === 0 || names.includes("service"));
    assert(
      !readme || measuresService,
      "--readme needs the benchmarks `service`, without --against",
    );
    return {
      names,
      benchmarks: select(allBenchmarks, names),
      readme,
      json,
      runs,
      sampleMs,
      against,
      pairs,
    };
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    return process.exit(2);
  }
}
