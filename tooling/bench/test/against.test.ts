// Another commit is installed in a temporary folder, and this version's benchmarks run there.
// No program is really started.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { compareAgainst } from "../src/against.ts";
import { CannotMeasure } from "../src/measure.ts";
import type { Command, Ended } from "../src/processes.ts";

const hash = "0123456789abcdef0123456789abcdef01234567";
const succeeded: Ended = { exitCode: 0, stdout: "", stderr: "", memoryBytes: undefined };

/**
 * Simulates git, pnpm and the benchmark programs. A key of `failures` is the beginning of a command
 * that fails.
 */
class Machine {
  readonly commands: string[] = [];
  readonly progress: string[] = [];
  /** The source code of each benchmark program that ran. */
  readonly programs = new Set<string>();
  hasBenchmarks = true;
  failures: Readonly<Record<string, string>> = {};
  workspace = "";

  readonly execute = async (command: Command): Promise<Ended> => {
    const line = this.#describe(command);
    this.commands.push(line);
    const failure = Object.entries(this.failures).find(([beginning]) => line.startsWith(beginning));
    if (failure !== undefined) return { ...succeeded, exitCode: 2, stderr: failure[1] };
    if (line.startsWith("git rev-parse")) return { ...succeeded, stdout: `${hash}\n` };
    if (line.startsWith("git clone")) this.#clone(command.args.at(-1) ?? "");
    return line.includes(" bench ") ? this.#measure(command) : succeeded;
  };

  compare(commit = "v1") {
    const { execute } = this;
    const onProgress = (text: string): void => void this.progress.push(text);
    return compareAgainst({
      commit,
      pairs: 2,
      args: ["write", "--runs", "3"],
      execute,
      onProgress,
    });
  }

  #describe({ program, args, cwd }: Command): string {
    if (program !== process.execPath) return `${program} ${args.join(" ")}`;
    return `${cwd === this.workspace ? "there" : "here"} bench ${args.slice(2, -1).join(" ")}`;
  }

  #clone(workspace: string): void {
    this.workspace = workspace;
    const program = join(workspace, "tooling/testkit/package.json");
    mkdirSync(dirname(program), { recursive: true });
    if (this.hasBenchmarks) writeFileSync(program, "");
  }

  #measure({ args, cwd }: Command): Ended {
    this.programs.add(readFileSync(args[1] ?? "", "utf8"));
    const isThere = cwd === this.workspace;
    writeFileSync(
      args.at(-1) ?? "",
      JSON.stringify([{ name: "write", unit: "writes/s", median: isThere ? 100 : 120 }]),
    );
    return { ...succeeded, memoryBytes: (isThere ? 200 : 100) * 2 ** 20 };
  }
}

test("both versions run the same benchmarks in turns, and their memory is compared too", async () => {
  const machine = new Machine();
  const comparisons = await machine.compare();
  expect(comparisons.map(({ name, ratio }) => [name, ratio.median])).toEqual([
    ["write", 1.2],
    ["memory", 0.5],
  ]);
  expect(machine.commands.slice(2)).toEqual([
    `git checkout --quiet --detach ${hash}`,
    "pnpm install --frozen-lockfile --prefer-offline",
    "there bench write --runs 3 --json",
    "here bench write --runs 3 --json",
    "here bench write --runs 3 --json",
    "there bench write --runs 3 --json",
  ]);
  expect(machine.progress).toEqual(["installing v1 (0123456789)", "pair 1 of 2", "pair 2 of 2"]);
  expect(existsSync(machine.workspace)).toBe(false);
});

test("the other commit is measured by this version's benchmarks, which it may lack", async () => {
  const machine = new Machine();
  await machine.compare();
  const own = readFileSync(join(import.meta.dirname, "../src/one-version.ts"), "utf8");
  expect([...machine.programs]).toEqual([own]);
});

test.each([
  { failures: { "git rev-parse": "" }, message: 'unknown commit "v1"' },
  { failures: { "pnpm install": "no network" }, message: /^pnpm install .* failed:\nno network$/ },
  {
    failures: { "there bench": "unknown benchmark: write\nnames: read" },
    message: "benchmarking v1 failed:\nunknown benchmark: write\nnames: read",
  },
])("the comparison fails with a reason: $message", async ({ failures, message }) => {
  const machine = new Machine();
  machine.failures = failures;
  const failure = machine.compare();
  await expect(failure).rejects.toThrow(CannotMeasure);
  await expect(failure).rejects.toThrow(message);
  expect(existsSync(machine.workspace)).toBe(false);
});

test("a commit without benchmarks is rejected before anything is installed", async () => {
  const machine = new Machine();
  machine.hasBenchmarks = false;
  await expect(machine.compare()).rejects.toThrow(
    /"v1" is too old.*"tooling\/testkit\/package\.json"/,
  );
  expect(machine.commands.some((line) => line.startsWith("pnpm"))).toBe(false);
});
