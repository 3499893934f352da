// Compares the packages of this folder with those of another commit, which it installs in a
// temporary folder. Both are measured by the benchmarks of this folder: a change of a benchmark
// would otherwise look like a change of speed, and a new benchmark could not be compared at all.
// The two versions run in turns, and each pair of runs gives one ratio. Other work on the machine
// then affects both alike.
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../checks/src/workspace.ts";
import { temporaryFolder } from "../../programs/src/clean-up.ts";
import type { Command, Ended } from "./processes.ts";
import { type Result, rounded, spreadOf } from "./measure.ts";

/** The comparison is impossible; the message has the reason. */
export class CannotCompare extends Error {}

export interface Against {
  /** Any name that git accepts for a commit. */
  readonly commit: string;
  readonly pairs: number;
  /** Arguments for the benchmark program of both versions: names, and options besides `--json`. */
  readonly args: readonly string[];
  readonly execute: (command: Command) => Promise<Ended>;
  readonly onProgress: (text: string) => void;
}

/** One line of the comparison. A ratio is the value in this folder divided by the value of the other commit. */
export interface Comparison {
  readonly name: string;
  readonly unit: string;
  readonly ratio: Pick<Result, "median" | "min" | "max">;
  /** Medians of all runs. */
  readonly here: number;
  readonly there: number;
  /** The ratio of each pair, in order. */
  readonly ratios: readonly number[];
}

type Reading = Pick<Result, "name" | "unit" | "median">;
/** Runs the benchmarks of one version once. */
export type Side = () => Promise<readonly Reading[]>;

const main = "tooling/bench/src/main.ts";
/** The benchmarks, and the tools that they import by path. */
const benchmarkSources = [
  "tooling/bench/src",
  "tooling/programs/src",
  "tooling/checks/src/workspace.ts",
];

/** Rejects with {@link CannotCompare}. */
export async function compareAgainst({
  commit,
  pairs,
  args,
  execute,
  onProgress,
}: Against): Promise<Comparison[]> {
  using folder = temporaryFolder("against");
  const [other, file] = [join(folder.path, "workspace"), join(folder.path, "results.json")];
  const must = async (
    command: Command,
    title = `${command.program} ${command.args.join(" ")}`,
  ): Promise<Ended> => {
    const ended = await execute(command);
    if (ended.exitCode === 0) return ended;
    const lastLines = `${ended.stdout}${ended.stderr}`.trimEnd().split("\n").slice(-20);
    throw new CannotCompare(`${title} failed:\n${lastLines.join("\n")}`);
  };
  /** Runs the benchmarks in a workspace, with this Node. They build what they need. */
  const run = async (cwd: string, version: string): Promise<readonly Reading[]> => {
    const all = ["--conditions=quorate-source", join(cwd, main), ...args, "--json", file];
    const { memoryBytes } = await must(
      { program: process.execPath, args: all, cwd },
      `the benchmarks of ${version}`,
    );
    const results: Reading[] = JSON.parse(readFileSync(file, "utf8"));
    rmSync(file);
    if (memoryBytes !== undefined)
      results.push({ name: "memory", unit: "MiB", median: memoryBytes / 2 ** 20 });
    return results;
  };

  const resolving = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`];
  const { exitCode, stdout } = await execute({ program: "git", args: resolving, cwd: root });
  if (exitCode !== 0) throw new CannotCompare(`unknown commit: ${commit}`);
  onProgress(`installing ${commit} (${stdout.slice(0, 10)})`);
  await must({
    program: "git",
    args: ["clone", "--quiet", "--shared", "--no-checkout", root, other],
    cwd: root,
  });
  await must({
    program: "git",
    args: ["checkout", "--quiet", "--detach", stdout.trim()],
    cwd: other,
  });
  if (!existsSync(join(other, main)))
    throw new CannotCompare(`${commit} has no benchmarks: ${main} is missing`);
  await must({
    program: "pnpm",
    args: ["install", "--frozen-lockfile", "--prefer-offline"],
    cwd: other,
  });

  copyBenchmarks(other);

  const sides = { here: () => run(root, "this version"), there: () => run(other, commit) };
  const { comparisons, unmatched } = await comparePairs(sides, pairs, (pair) =>
    onProgress(`pair ${pair} of ${pairs}`),
  );
  if (unmatched.length > 0)
    onProgress(`not compared, because only one version has them: ${unmatched.join(", ")}`);
  return comparisons;
}

/** The copies import `@quorate/…` from the workspace that they are in. */
function copyBenchmarks(workspace: string): void {
  for (const path of benchmarkSources) {
    cpSync(join(root, path), join(workspace, path), { recursive: true });
  }
}

/** Runs both versions `pairs` times, and compares their values by name. `unmatched` names those that only one version reports. */
export async function comparePairs(
  sides: Readonly<Record<"here" | "there", Side>>,
  pairs: number,
  onPair: (pair: number) => void,
): Promise<{ comparisons: Comparison[]; unmatched: string[] }> {
  const readings: Record<"here" | "there", Reading[]> = { here: [], there: [] };
  for (let pair = 1; pair <= pairs; pair += 1) {
    onPair(pair);
    // The first run of a pair may have an advantage, so each version is the first one in every other pair.
    if (pair % 2 === 1) readings.there.push(...(await sides.there()));
    readings.here.push(...(await sides.here()));
    if (pair % 2 === 0) readings.there.push(...(await sides.there()));
  }
  const units = new Map(
    [...readings.here, ...readings.there].map(({ name, unit }) => [name, unit]),
  );
  const comparisons = [...units].flatMap(([name, unit]) => {
    const valuesOf = (all: readonly Reading[]) =>
      all.filter((one) => one.name === name).map((one) => one.median);
    const [here, there] = [valuesOf(readings.here), valuesOf(readings.there)];
    if (here.length !== pairs || there.length !== pairs) return [];
    const ratios = here.map((value, pair) => rounded(value / (there[pair] ?? Number.NaN)));
    return {
      name,
      unit,
      ratio: spreadOf(ratios),
      here: spreadOf(here).median,
      there: spreadOf(there).median,
      ratios,
    };
  });
  return {
    comparisons,
    unmatched: [...units.keys()].filter((name) => !comparisons.some((one) => one.name === name)),
  };
}
