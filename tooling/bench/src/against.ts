// Compares the performance of the working tree with that of another commit, which is installed in a
// temporary directory.
//
// Both versions are measured with the working tree's benchmarks. Otherwise, editing a benchmark
// would look like a performance change, and new benchmarks couldn't be compared at all.
//
// Runs alternate between the two versions, and each pair of runs produces one ratio, so that
// background load on the host affects both versions equally.
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import type { Command, Ended } from "./processes.ts";
import { CannotMeasure, type Result, rounded, spreadOf } from "./measure.ts";

export interface Against {
  /** The commit to compare against, in any form that git accepts. */
  readonly commit: string;
  readonly pairs: number;
  /** The arguments to pass to both versions: benchmark names and any options except `--json`. */
  readonly args: readonly string[];
  readonly execute: (command: Command) => Promise<Ended>;
  readonly onProgress: (text: string) => void;
}

/**
 * One row of the comparison table. "Here" means the working tree and "there" means the other
 * commit. Ratios are calculated as here divided by there.
 */
export interface Comparison {
  readonly name: string;
  readonly unit: string;
  readonly ratio: Pick<Result, "median" | "min" | "max">;
  /** The working tree's median across all runs. */
  readonly here: number;
  /** The other commit's median across all runs. */
  readonly there: number;
  /** The ratio from each pair of runs, in the order they ran. */
  readonly ratios: readonly number[];
}

type Reading = Pick<Result, "name" | "unit" | "median">;
/** Runs the benchmarks once against one of the two versions. */
export type Side = () => Promise<readonly Reading[]>;

const versionProgram = "tooling/bench/src/one-version.ts";
/** Commits that predate this file don't have the packages that the benchmarks import. */
const requiredFile = "tooling/testkit/package.json";
/** The paths to copy into the other checkout: the benchmarks and the tooling they import. */
const benchmarkSources = [
  "tooling/bench/src",
  "tooling/system-tests/src",
  "tooling/testkit/package.json",
  "tooling/testkit/src",
  "tooling/repo/src/workspace.ts",
];

/**
 * Installs the other commit and benchmarks both versions. Rejects with {@link CannotMeasure} if the
 * commit can't be installed or a run fails.
 */
export async function compareAgainst(against: Against): Promise<Comparison[]> {
  const { commit, pairs, args, execute, onProgress } = against;
  using folder = temporaryFolder("against");
  const otherWorkspace = join(folder.path, "workspace");
  const resultsFile = join(folder.path, "results.json");
  await installCommit(against, otherWorkspace);
  copyBenchmarks(otherWorkspace);

  /**
   * Runs the benchmarks in a workspace using the current Node.js binary. There's no separate build
   * step, because the benchmarks build the packages they need.
   */
  const run = async (cwd: string, version: string): Promise<readonly Reading[]> => {
    const nodeArgs = ["--conditions=quorate-source", join(cwd, versionProgram)];
    const allArgs = [...nodeArgs, ...args, "--json", resultsFile];
    const ended = await execute({ program: process.execPath, args: allArgs, cwd });
    checkSuccess(ended, `benchmarking ${version}`);
    const results: Reading[] = JSON.parse(readFileSync(resultsFile, "utf8"));
    rmSync(resultsFile);
    if (ended.memoryBytes !== undefined) {
      results.push({ name: "memory", unit: "MiB", median: ended.memoryBytes / 2 ** 20 });
    }
    return results;
  };

  const sides = {
    here: () => run(root, "the working tree"),
    there: () => run(otherWorkspace, commit),
  };
  const onPair = (pair: number) => onProgress(`pair ${pair} of ${pairs}`);
  const { comparisons, unmatched } = await comparePairs(sides, pairs, onPair);
  if (unmatched.length > 0) {
    onProgress(`skipping results that only one version produced: ${unmatched.join(", ")}`);
  }
  return comparisons;
}

/**
 * Runs both versions `pairs` times and matches up their results by name. Results that are missing
 * from any run can't be compared, so their names are returned in `unmatched`.
 */
export async function comparePairs(
  sides: Readonly<Record<"here" | "there", Side>>,
  pairs: number,
  onPair: (pair: number) => void,
): Promise<{ comparisons: Comparison[]; unmatched: string[] }> {
  const readings: Record<"here" | "there", Reading[]> = { here: [], there: [] };
  for (let pair = 1; pair <= pairs; pair += 1) {
    onPair(pair);
    // Alternate the order, in case the version that runs first has an advantage.
    const order = pair % 2 === 1 ? (["there", "here"] as const) : (["here", "there"] as const);
    for (const side of order) readings[side].push(...(await sides[side]()));
  }

  const allReadings = [...readings.here, ...readings.there];
  const units = new Map(allReadings.map(({ name, unit }) => [name, unit]));
  const comparisons: Comparison[] = [];
  const unmatched: string[] = [];
  for (const [name, unit] of units) {
    const here = valuesOf(readings.here, name);
    const there = valuesOf(readings.there, name);
    if (here.length !== pairs || there.length !== pairs) {
      unmatched.push(name);
      continue;
    }
    const ratios = here.map((value, pair) => rounded(value / (there[pair] ?? Number.NaN)));
    const medians = { here: spreadOf(here).median, there: spreadOf(there).median };
    comparisons.push({ name, unit, ratio: spreadOf(ratios), ...medians, ratios });
  }
  return { comparisons, unmatched };
}

async function installCommit(
  { commit, execute, onProgress }: Against,
  workspace: string,
): Promise<void> {
  const run = async (program: string, args: readonly string[], cwd: string): Promise<void> => {
    const ended = await execute({ program, args, cwd });
    checkSuccess(ended, `${program} ${args.join(" ")}`);
  };

  const revParse = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`];
  const { exitCode, stdout } = await execute({ program: "git", args: revParse, cwd: root });
  if (exitCode !== 0) throw new CannotMeasure(`unknown commit "${commit}"`);
  const hash = stdout.trim();

  onProgress(`installing ${commit} (${hash.slice(0, 10)})`);
  await run("git", ["clone", "--quiet", "--shared", "--no-checkout", root, workspace], root);
  await run("git", ["checkout", "--quiet", "--detach", hash], workspace);
  if (!existsSync(join(workspace, requiredFile))) {
    throw new CannotMeasure(
      `commit "${commit}" is too old to compare against: it doesn't contain "${requiredFile}"`,
    );
  }
  await run("pnpm", ["install", "--frozen-lockfile", "--prefer-offline"], workspace);
}

/** Copies the benchmarks into another workspace, so that they import that workspace's packages. */
function copyBenchmarks(workspace: string): void {
  for (const path of benchmarkSources) {
    cpSync(join(root, path), join(workspace, path), { recursive: true });
  }
}

function checkSuccess({ exitCode, stdout, stderr }: Ended, title: string): void {
  if (exitCode === 0) return;
  const lastLines = `${stdout}${stderr}`.trimEnd().split("\n").slice(-20);
  throw new CannotMeasure(`${title} failed:\n${lastLines.join("\n")}`);
}

function valuesOf(readings: readonly Reading[], name: string): readonly number[] {
  return readings.filter((reading) => reading.name === name).map(({ median }) => median);
}
