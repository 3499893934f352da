// Compares the benchmarks of this folder with those of another commit, which it installs in a temporary folder.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Command, Ended, Execute } from "./execute.ts";
import { type Comparison, comparePairs, type Reading, type Side } from "./pairs.ts";

/** The comparison is impossible; the message tells why. */
export class CannotCompare extends Error {}

export interface Against {
  /** Any name that git knows for a commit. */
  readonly commit: string;
  readonly pairs: number;
  /** Arguments for the benchmark program of both versions: names, and options besides `--json`. */
  readonly args: readonly string[];
  readonly execute: Execute;
  readonly onProgress: (text: string) => void;
}

const root = resolve(import.meta.dirname, "../../..");
const program = "tooling/bench/src/main.ts";

/** Rejects with {@link CannotCompare}. */
export async function compareAgainst(against: Against): Promise<readonly Comparison[]> {
  const { commit, pairs, args, execute, onProgress } = against;
  const hash = await resolveCommit(commit, execute);
  const folder = mkdtempSync(join(tmpdir(), "quorate-against-"));
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.once("exit", remove);
  try {
    const other = join(folder, "workspace");
    onProgress(`installing ${commit} (${hash.slice(0, 10)})`);
    await install({ commit, hash }, other, execute);
    const side = (workspace: string, name: string): Side => {
      const file = join(folder, "results.json");
      return () => runBenchmarks({ workspace, name, args, file, execute });
    };
    const sides = { here: side(root, "this version"), there: side(other, commit) };
    const { comparisons, unmatched } = await comparePairs(sides, pairs, (pair) =>
      onProgress(`pair ${pair} of ${pairs}`),
    );
    if (unmatched.length > 0) onProgress(`not compared, because only one version has them: ${unmatched.join(", ")}`);
    return comparisons;
  } finally {
    process.off("exit", remove);
    remove();
  }
}

async function resolveCommit(commit: string, execute: Execute): Promise<string> {
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`];
  const { exitCode, stdout } = await execute({ program: "git", args, cwd: root });
  if (exitCode !== 0) throw new CannotCompare(`unknown commit: ${commit}`);
  return stdout.trim();
}

/** Benchmarks run the sources, or build what they need. */
async function install(
  { commit, hash }: { readonly commit: string; readonly hash: string },
  workspace: string,
  execute: Execute,
): Promise<void> {
  const must = async (command: Command): Promise<void> => {
    const ended = await execute(command);
    if (ended.exitCode === 0) return;
    throw new CannotCompare(`${command.program} ${command.args.join(" ")} failed:\n${lastLines(ended)}`);
  };
  await must({ program: "git", args: ["clone", "--quiet", "--shared", "--no-checkout", root, workspace], cwd: root });
  await must({ program: "git", args: ["checkout", "--quiet", "--detach", hash], cwd: workspace });
  if (!existsSync(join(workspace, program)))
    throw new CannotCompare(`${commit} has no benchmarks: ${program} is missing`);
  await must({ program: "pnpm", args: ["install", "--frozen-lockfile", "--prefer-offline"], cwd: workspace });
}

interface BenchmarkRun {
  readonly workspace: string;
  readonly name: string;
  readonly args: readonly string[];
  /** Where the benchmarks write their results. */
  readonly file: string;
  readonly execute: Execute;
}

/** Runs the workspace's own benchmark program, with the Node of this process. */
async function runBenchmarks({ workspace, name, args, file, execute }: BenchmarkRun): Promise<readonly Reading[]> {
  const ended = await execute({
    program: process.execPath,
    args: ["--conditions=quorate-source", join(workspace, program), ...args, "--json", file],
    cwd: workspace,
  });
  if (ended.exitCode !== 0) throw new CannotCompare(`the benchmarks of ${name} failed:\n${lastLines(ended)}`);
  // The benchmark program has written it; its lines are part of the command's interface.
  const results = JSON.parse(readFileSync(file, "utf8")) as readonly Reading[];
  rmSync(file);
  if (ended.memoryBytes === undefined) return results;
  return [...results, { name: "memory", unit: "MiB", median: ended.memoryBytes / 2 ** 20 }];
}

function lastLines({ stdout, stderr }: Ended): string {
  return `${stdout}${stderr}`.trimEnd().split("\n").slice(-20).join("\n");
}
