// Parses and validates the command-line arguments for `pnpm bench`.
import assert from "node:assert";
import { parseArgs } from "node:util";
import { loadBenchmarks } from "./all-benchmarks.ts";
import { publishedRuns } from "./documents.ts";
import { type Benchmark, MIN_PUBLISHED_MS, producersOf, SAMPLE_LENGTH, select } from "./measure.ts";
import { chartedSeries, reportedSeries, simulatedSeries } from "./rows.ts";
import { titlesIn } from "./runs.ts";

export interface Options {
  /** The benchmark names exactly as they were given on the command line. */
  readonly names: readonly string[];
  /** The benchmarks selected by `names`. */
  readonly benchmarks: readonly Benchmark[];
  /** How many samples to take of each benchmark, not counting the warm-up. */
  readonly runs: number;
  readonly sampleMs: number;
  /** How many keys the `large-state` benchmark writes. */
  readonly keys: number;
  /** The data size for the `sqlite-large`, `archive-large` and `archive-snapshot` benchmarks. */
  readonly databaseMiB: number;
  /** The path to write the results to as JSON. */
  readonly json: string | undefined;
  /** Whether to measure every published row, and replace the results in the documentation. */
  readonly readme: boolean;
  /** Whether `readme` only measures and adds the rows that don't have a published result yet. */
  readonly onlyNewRows: boolean;
  /** Whether to delay every fsync and packet, to simulate a real deployment. */
  readonly hasDelays: boolean;
  /** The commit to compare the working tree against. */
  readonly against: string | undefined;
  /** How many times `--against` runs each version. */
  readonly pairs: number;
}

const usage = `usage: bench [NAME...] [OPTION...] [--delays]
       bench --readme [--new-rows] [OPTION...] [--delays]
       bench --against COMMIT [--pairs N] [NAME...] [OPTION...]
options: --json FILE, --runs N, --keys N (for large-state),
         --sample-ms MS (server workloads run for at least ${SAMPLE_LENGTH} times as long),
         --database-mib N (for sqlite-large, archive-large and archive-snapshot),
         --only-quorate (skips hashicorp/raft, etcd, Redis and PostgreSQL),
         --new-rows (only measures the rows that haven't been published yet),
         --delays (simulates separate hosts with cloud disks; needs Linux and root)`;

/** The name that selects every benchmark in the README's table and chart. */
const CHART = "chart";

const flags = {
  json: { type: "string" },
  readme: { type: "boolean", default: false },
  "new-rows": { type: "boolean", default: false },
  delays: { type: "boolean", default: false },
  runs: { type: "string", default: "5" },
  "sample-ms": { type: "string", default: "300" },
  keys: { type: "string", default: "1000000" },
  "database-mib": { type: "string", default: "2048" },
  "only-quorate": { type: "boolean", default: false },
  against: { type: "string" },
  pairs: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

/**
 * Parses this process's command line. If the arguments are invalid, prints the usage and exits with
 * code 2. With `--help`, prints the usage and exits with code 0.
 */
export async function readArguments(): Promise<Options> {
  let known: readonly Benchmark[] = [];
  try {
    const { values, positionals: names } = parseArgs({ allowPositionals: true, options: flags });
    const { json, against, readme, delays: hasDelays, "only-quorate": onlyQuorate } = values;
    const onlyNewRows = values["new-rows"];
    const runs = parseCount("--runs", values.runs);
    const keys = parseCount("--keys", values.keys);
    const databaseMiB = parseCount("--database-mib", values["database-mib"]);
    known = await loadBenchmarks({ keys, databaseMiB });
    if (values.help) {
      console.log(describeUsage(known));
      process.exit(0);
    }

    const sampleMs = Number(values["sample-ms"]);
    assert(sampleMs > 0, "`--sample-ms` must be a positive number");
    const pairs = parseCount("--pairs", values.pairs ?? "15");
    assert(
      values.pairs === undefined || against !== undefined,
      "`--pairs` requires `--against COMMIT`",
    );
    assert(!hasDelays || against === undefined, "`--delays` can't be combined with `--against`");
    assert(readme || !onlyNewRows, "`--new-rows` requires `--readme`");
    if (readme) {
      assert(
        names.length === 0,
        "`--readme` doesn't take names, because it chooses the rows to publish itself",
      );
      assert(against === undefined, "`--readme` can't be combined with `--against`");
      assert(
        !onlyQuorate,
        "`--readme` can't be combined with `--only-quorate`, because it needs results from the " +
          "other systems",
      );
      const tooShort =
        `\`--readme\` requires \`--sample-ms ${MIN_PUBLISHED_MS}\` or more, so that each ` +
        "workload runs for at least a second";
      assert(sampleMs >= MIN_PUBLISHED_MS, tooShort);
    }

    const skipped = onlyNewRows ? titlesIn(publishedRuns(), hasDelays) : [];
    const published = hasDelays ? simulatedSeries(skipped) : reportedSeries(skipped);
    assert(published.length > 0, "nothing to run: every row already has a published result");
    const selected = readme ? producersOf(known, published) : selectWithChart(known, names);
    const benchmarks = onlyQuorate ? selected.filter(measuresQuorateAlone) : selected;
    assert(
      benchmarks.length > 0,
      "nothing to run: `--only-quorate` excludes all of the selected benchmarks",
    );
    const sizes = { runs, sampleMs, keys, databaseMiB };
    return { names, benchmarks, ...sizes, json, readme, onlyNewRows, hasDelays, against, pairs };
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    console.error(describeUsage(known));
    return process.exit(2);
  }
}

function selectWithChart(
  known: readonly Benchmark[],
  names: readonly string[],
): readonly Benchmark[] {
  if (!names.includes(CHART)) return select(known, names);
  const others = names.filter((name) => name !== CHART);
  const charted = producersOf(known, chartedSeries());
  const named = others.length === 0 ? [] : select(known, others);
  return known.filter((benchmark) => charted.includes(benchmark) || named.includes(benchmark));
}

function describeUsage(known: readonly Benchmark[]): string {
  if (known.length === 0) return usage;
  return `${usage}\nnames: ${CHART}, ${known.map(({ name }) => name).join(", ")}`;
}

function parseCount(flag: string, value: string): number {
  const count = Number(value);
  assert(Number.isInteger(count) && count >= 1, `\`${flag}\` must be a positive integer`);
  return count;
}

function measuresQuorateAlone({ needs = [] }: Benchmark): boolean {
  const otherSystems = ["hashicorp/raft", "etcd", "redis-server", "postgres"];
  return !needs.some((name) => otherSystems.includes(name));
}
