// The command runs real benchmarks, writes their results to a file, and rejects invalid arguments.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { byDepth } from "@quorate/repo/depth";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { loadBenchmarks } from "../src/all-benchmarks.ts";

const allBenchmarks = await loadBenchmarks({ keys: 1000, databaseMiB: 1 });
const main = resolve(import.meta.dirname, "../src/main.ts");

/**
 * A module that hides all packages except those that `benchmarks/machines.ts` needs. Every version
 * has `repo` and `testkit`, because `--against` rejects an older commit.
 */
const withoutMostPackages = `
  import { registerHooks } from "node:module";
  registerHooks({
    resolve(specifier, context, next) {
      const isHidden = /^@quorate.(?!core|contracts|codec-msgpack|repo|testkit)/.test(specifier);
      if (isHidden) throw new Error(specifier + " is missing");
      return next(specifier, context);
    },
  });`;
function bench(...args: string[]) {
  return spawnSync(process.execPath, ["--conditions=quorate-source", main, ...args], {
    encoding: "utf8",
  });
}

/** Most benchmarks of a group are left out, because they start clusters and take long. */
const chosen = allBenchmarks.filter(
  ({ name, group }) =>
    byDepth({ normal: false, deep: group === undefined }) ||
    /^(core|json|codec|msgpackr|http-(echo|write)-64$)/.test(name),
);

test("benchmarks run, and their results are in the file", () => {
  const folder = temporaryDirectory();
  const file = join(folder, "results.json");

  const names = chosen.map(({ name }) => name);
  const { status, stdout, stderr } = bench(
    ...names,
    "--runs",
    "2",
    "--sample-ms",
    "5",
    "--json",
    file,
  );

  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  const number = expect.any(Number) as unknown;
  const results = JSON.parse(readFileSync(file, "utf8")) as readonly { readonly name: string }[];
  const rates = results.filter(({ name }) =>
    allBenchmarks.some((benchmark) => benchmark.name === name),
  );
  expect(rates).toEqual(
    chosen.map(({ name, unit, comparedTo }) => {
      const result = { name, unit, median: number, min: number, max: number, runs: 2 };
      return comparedTo === undefined ? result : { ...result, ratio_to: comparedTo, ratio: number };
    }),
  );
  expect(results).toContainEqual(
    expect.objectContaining({ name: "http-write-64-p99", unit: "ms" }),
  );
  expect(stdout.trimEnd().split("\n")).toHaveLength(results.length + 1);
});

test("a version is measured even if it lacks the packages of other benchmarks", () => {
  using folder = temporaryFolder("bench");
  const file = join(folder.path, "results.json");
  const hooks = join(folder.path, "hooks.mjs");
  writeFileSync(hooks, withoutMostPackages);
  const program = resolve(import.meta.dirname, "../src/one-version.ts");
  const nodeArgs = ["--conditions=quorate-source", "--import", hooks, program];
  const args = ["machines-near-3", "--runs=1", "--json", file];

  const { status, stderr } = spawnSync(process.execPath, [...nodeArgs, ...args], {
    encoding: "utf8",
  });

  expect({ status, stderr }).toEqual({ status: 0, stderr: expect.stringContaining("is missing") });
  const results: unknown = JSON.parse(readFileSync(file, "utf8"));
  expect(results).toContainEqual(expect.objectContaining({ name: "machines-near-3" }));
});

test("--help prints the usage and the names of the benchmarks", () => {
  const stdout = expect.stringMatching(/^usage: bench[^]*names: .*machines-near-3/);
  expect(bench("--help")).toMatchObject({ status: 0, stdout, stderr: "" });
});

test.each([
  "--fast",
  "no-such-benchmark",
  "--runs 0",
  "--runs many",
  "--keys 0",
  "--sample-ms -1",
  "--against HEAD --pairs 0",
  "--pairs 3",
  "--against HEAD --delays",
  "--readme library",
  "--new-rows core",
  "--readme --sample-ms 199",
])("%s is rejected with the usage", (line) => {
  expect(bench(...line.split(" "))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("usage: bench"),
  });
});

test("a comparison with an unknown commit fails at once", () => {
  const { status, stderr } = bench("--against", "no-such-commit", "core");
  expect({ status, stderr }).toEqual({ status: 1, stderr: 'unknown commit "no-such-commit"\n' });
});
