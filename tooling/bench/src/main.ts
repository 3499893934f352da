// The program behind `pnpm bench`. Exit codes: 0 measured, 1 failed, 2 usage.
import { parseArgs } from "node:util";
import { writeOutputFile } from "@quorate/counter/output-file";
import { CannotCompare, compareAgainst } from "./against.ts";
import { allBenchmarks } from "./all-benchmarks.ts";
import type { Benchmark } from "./benchmark.ts";
import { execute } from "./execute.ts";
import { measure, type Series, summarise } from "./measure.ts";
import { publishReport } from "./report.ts";
import { select } from "./select.ts";
import { describeComparisons, describeResults } from "./table.ts";

const usage = `usage: bench [NAME...] [--json FILE] [--runs N] [--sample-ms MS] [--readme]
       bench --against COMMIT [--pairs N] [NAME...] [--json FILE] [--runs N] [--sample-ms MS]
names: ${allBenchmarks.map(({ name }) => name).join(", ")}`;

// Ends through `exit`, so that servers are stopped and temporary folders removed.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));
process.exitCode = await main();

async function main(): Promise<number> {
  const options = readArguments();
  if (typeof options === "string") return refuse(options);
  const selection = select(allBenchmarks, options.names);
  if (selection.type === "unknown") return refuse(`unknown benchmark: ${selection.names.join(", ")}`);
  return options.against === undefined ? report(selection.benchmarks, options) : compare(options.against, options);
}

async function report(benchmarks: readonly Benchmark[], options: Options): Promise<number> {
  const series: Series[] = [];
  let exitCode = 0;
  for (const [group, members] of Map.groupBy(benchmarks, (benchmark) => benchmark.group)) {
    if (group !== undefined) console.error(`measuring ${members.map(({ name }) => name).join(", ")}`);
    try {
      series.push(...(await measure(members, options)));
      // An interrupted run keeps its results.
      if (group !== undefined) await save(summarise(series), options);
    } catch (error) {
      // The other groups are still reported.
      console.error(error);
      exitCode = 1;
    }
  }
  const results = summarise(series);
  console.log(describeResults(results));
  await save(results, options);
  publishReport(series, { toDocuments: options.readme && exitCode === 0 });
  return exitCode;
}

async function compare(commit: string, options: Options): Promise<number> {
  const { names, runs, sampleMs, pairs } = options;
  try {
    const args = [...names, "--runs", `${runs}`, "--sample-ms", `${sampleMs}`];
    const comparisons = await compareAgainst({ commit, pairs, args, execute, onProgress: console.error });
    console.log(describeComparisons(comparisons, commit));
    await save(comparisons, options);
    return 0;
  } catch (error) {
    if (!(error instanceof CannotCompare)) throw error;
    console.error(error.message);
    return 1;
  }
}

async function save(results: readonly unknown[], { json }: Options): Promise<void> {
  if (json !== undefined) await writeOutputFile(json, [`${JSON.stringify(results, undefined, 2)}\n`], 0o644);
}

interface Options {
  readonly names: readonly string[];
  readonly json: string | undefined;
  /** Writes the figures into the README and the documents. */
  readonly readme: boolean;
  readonly runs: number;
  readonly sampleMs: number;
  /** The commit to compare with. */
  readonly against: string | undefined;
  readonly pairs: number;
}

/** The options, or what is wrong with them. */
function readArguments(): Options | string {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        json: { type: "string" },
        readme: { type: "boolean", default: false },
        runs: { type: "string", default: "5" },
        "sample-ms": { type: "string", default: "300" },
        against: { type: "string" },
        pairs: { type: "string" },
      },
    });
    const { json, against, readme } = values;
    const runs = Number(values.runs);
    const sampleMs = Number(values["sample-ms"]);
    const pairs = Number(values.pairs ?? "15");
    if (!Number.isInteger(runs) || runs < 1) return "--runs must be a whole number of at least 1";
    if (!(sampleMs > 0)) return "--sample-ms must be a number above 0";
    if (!Number.isInteger(pairs) || pairs < 1) return "--pairs must be a whole number of at least 1";
    if (values.pairs !== undefined && against === undefined) return "--pairs needs --against COMMIT";
    const hasService = positionals.length === 0 || positionals.includes("service");
    if (readme && (!hasService || against !== undefined))
      return "--readme needs the benchmarks `service`, without --against";
    return { names: positionals, readme, json, runs, sampleMs, against, pairs };
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function refuse(reason: string): number {
  console.error(`${reason}\n${usage}`);
  return 2;
}
