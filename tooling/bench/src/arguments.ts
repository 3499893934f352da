// Parses and validates the command-line arguments for `pnpm bench`.
import assert from "node:assert";
import { parseArgs } from "node:util";
import { loadBenchmarks } from "./all-benchmarks.ts";
import { type Benchmark, MIN_PUBLISHED_MS, SAMPLE_LENGTH, select } from "./measure.ts";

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
  /** Whether to update the matching rows in the documentation with the new results. */
  readonly readme: boolean;
  /** The commit to compare the working tree against. */
  readonly against: string | undefined;
  /** How many times `--against` runs each version. */
  readonly pairs: number;
}

const usage = `usage: bench [NAME...] [OPTION...] [--readme]
       bench --against COMMIT [--pairs N] [NAME...] [OPTION...]
options: --json FILE, --runs N, --keys N (for large-state),
         --sample-ms MS (server workloads run for at least ${SAMPLE_LENGTH} times as long),
         --database-mib N (for sqlite-large, archive-large and archive-snapshot),
         --only-quorate (skips hashicorp/raft, etcd, Redis and PostgreSQL)`;

const flags = {
  json: { type: "string" },
  readme: { type: "boolean", default: false },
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
    const { json, against, readme, "only-quorate": onlyQuorate } = values;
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
    if (readme) {
      const isPublished = (name: string) => /^(library|service|sqlite)/.test(name);
      const hasFigures = names.length === 0 || names.some(isPublished);
      assert(
        hasFigures,
        "`--readme` requires at least one `library`, `service` or `sqlite` benchmark",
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

    const selected = select(known, names);
    const benchmarks = onlyQuorate ? selected.filter(measuresQuorateAlone) : selected;
    assert(
      benchmarks.length > 0,
      "nothing to run: `--only-quorate` excludes all of the selected benchmarks",
    );
    return { names, benchmarks, runs, sampleMs, keys, databaseMiB, json, readme, against, pairs };
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    console.error(describeUsage(known));
    return process.exit(2);
  }
}

function describeUsage(known: readonly Benchmark[]): string {
  if (known.length === 0) return usage;
  return `${usage}\nnames: ${known.map(({ name }) => name).join(", ")}`;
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
