// Compares the packages of this working tree with the packages of another commit, which is
// installed in a temporary folder.
//
// The benchmarks of the working tree measure both versions. Otherwise a change of a benchmark would
// look like a change of speed, and a new benchmark could not be compared at all.
//
// The two versions run in turns, and each pair of runs gives one ratio. Other work on the machine
// then affects both versions alike.
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import type { Command, Ended } from "./processes.ts";
import { type Result, rounded, spreadOf } from "./measure.ts";

/** The comparison is impossible. The message gives the reason. */
export class CannotCompare extends Error {}

export interface Against {
  /** Any name that git accepts for a commit. */
  readonly commit: string;
  readonly pairs: number;
  /** The names of benchmarks, and all options except `--json`. Both versions receive them. */
  readonly args: readonly string[];
  readonly execute: (command: Command) => Promise<Ended>;
  readonly onProgress: (text: string) => void;
}

/**
 * One line of the comparison. "Here" is the working tree, and "there" is the other commit. Each
 * ratio is the value here divided by the value there.
 */
export interface Comparison {
  readonly name: string;
  readonly unit: string;
  readonly ratio: Pick<Result, "median" | "min" | "max">;
  /** The median of all runs of the working tree. */
  readonly here: number;
  /** The median of all runs of the other commit. */
  readonly there: number;
  /** The ratio of each pair, in order. */
  readonly ratios: readonly number[];
}

type Reading = Pick<Result, "name" | "unit" | "median">;
/** Runs the benchmarks of one version once. */
export type Side = () => Promise<readonly Reading[]>;

const versionProgram = "tooling/bench/src/one-version.ts";
/** A commit without this file lacks the packages that the benchmarks import. */
const requiredFile = "tooling/testkit/package.json";
/** The benchmarks, and the tools that they import. */
const benchmarkSources = [
  "tooling/bench/src",
  "tooling/system-tests/src",
  "tooling/testkit/package.json",
  "tooling/testkit/src",
  "tooling/repo/src/workspace.ts",
];

/** Installs the other commit and measures both versions. Rejects with {@link CannotCompare}. */
export async function compareAgainst(against: Against): Promise<Comparison[]> {
  const { commit, pairs, args, execute, onProgress } = against;
  using folder = temporaryFolder("against");
  const otherWorkspace = join(folder.path, "workspace");
  const resultsFile = join(folder.path, "results.json");
  await installCommit(against, otherWorkspace);
  copyBenchmarks(otherWorkspace);

  /** Runs the benchmarks in a workspace, with this Node. They build the packages that they need. */
  const run = async (cwd: string, version: string): Promise<readonly Reading[]> => {
    const nodeArgs = ["--conditions=quorate-source", join(cwd, versionProgram)];
    const allArgs = [...nodeArgs, ...args, "--json", resultsFile];
    const ended = await execute({ program: process.execPath, args: allArgs, cwd });
    checkSuccess(ended, `the benchmarks of ${version}`);
    const results: Reading[] = JSON.parse(readFileSync(resultsFile, "utf8"));
    rmSync(resultsFile);
    if (ended.memoryBytes !== undefined) {
      results.push({ name: "memory", unit: "MiB", median: ended.memoryBytes / 2 ** 20 });
    }
    return results;
  };

  const sides = { here: () => run(root, "this version"), there: () => run(otherWorkspace, commit) };
  const onPair = (pair: number) => onProgress(`pair ${pair} of ${pairs}`);
  const { comparisons, unmatched } = await comparePairs(sides, pairs, onPair);
  if (unmatched.length > 0) {
    onProgress(`not compared, because only one version has them: ${unmatched.join(", ")}`);
  }
  return comparisons;
}

/**
 * Runs both versions `pairs` times, and compares their values by name. `unmatched` lists the names
 * that are missing from any run.
 */
export async function comparePairs(
  sides: Readonly<Record<"here" | "there", Side>>,
  pairs: number,
  onPair: (pair: number) => void,
): Promise<{ comparisons: Comparison[]; unmatched: string[] }> {
  const readings: Record<"here" | "there", Reading[]> = { here: [], there: [] };
  for (let pair = 1; pair <= pairs; pair += 1) {
    onPair(pair);
    // The first run of a pair may have an advantage, so the order alternates.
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
  if (exitCode !== 0) throw new CannotCompare(`unknown commit: ${commit}`);
  const hash = stdout.trim();

  onProgress(`installing ${commit} (${hash.slice(0, 10)})`);
  await run("git", ["clone", "--quiet", "--shared", "--no-checkout", root, workspace], root);
  await run("git", ["checkout", "--quiet", "--detach", hash], workspace);
  if (!existsSync(join(workspace, requiredFile))) {
    throw new CannotCompare(`${commit} is too old: ${requiredFile} is missing`);
  }
  await run("pnpm", ["install", "--frozen-lockfile", "--prefer-offline"], workspace);
}

/** Copies the benchmarks into a workspace. The copies import the packages of that workspace. */
function copyBenchmarks(workspace: string): void {
  for (const path of benchmarkSources) {
    cpSync(join(root, path), join(workspace, path), { recursive: true });
  }
}

function checkSuccess({ exitCode, stdout, stderr }: Ended, title: string): void {
  if (exitCode === 0) return;
  const lastLines = `${stdout}${stderr}`.trimEnd().split("\n").slice(-20);
  throw new CannotCompare(`${title} failed:\n${lastLines.join("\n")}`);
}

function valuesOf(readings: readonly Reading[], name: string): readonly number[] {
  return readings.filter((reading) => reading.name === name).map(({ median }) => median);
}
