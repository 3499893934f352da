// The steps of `pnpm test` and `pnpm test:changed`: build, lint, format, types, coverage, tests.
// Later steps run even if an earlier one failed.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  addResults,
  countReport,
  describeCounts,
  failure,
  nothing,
  type Result,
} from "./report.ts";
import { type Command, run } from "./run.ts";
import type { Selected } from "./selection.ts";
import { root, workspacePackages } from "./workspace.ts";

/** Tests with clusters of real processes mostly wait, and take the longest. */
const clusterFolders = new Set(["apps/counter", "apps/demo"]);

/** Checks the selected packages. The format of all files is checked, because that is fast. */
export async function runSteps(selection: readonly Selected[]): Promise<Result> {
  const folders = selection.map(({ folder }) => folder);
  const quietly = (task: string) => turbo(task, folders, ["--output-logs=errors-only"]);
  const isWhole = folders.length === workspacePackages().length;

  const build = await runStep("build", quietly("build"));
  const results = [
    build,
    await runStep("lint", { program: "oxlint", args: isWhole ? [] : folders, quiet: true }),
    await runStep("format", { program: "biome", args: ["format"] }),
    await runStep("typecheck", quietly("typecheck")),
  ];
  // Runs the core's tests a second time, so only where the larger sizes of tests run too.
  if (process.env["CI"] === "true") {
    results.push(await runStep("coverage", quietly("test:coverage")));
  }
  // After a successful build, clusters run the bundled command instead of its sources.
  process.env["QUORATE_BUILT"] = String(build.failed === 0);
  return addResults([...results, await runTests(selection)]);
}

async function runTests(selection: readonly Selected[]): Promise<Result> {
  const tested = workspacePackages().filter(
    ({ folder, manifest }) =>
      manifest.scripts?.["test"] !== undefined && selection.some((each) => each.folder === folder),
  );
  for (const { folder } of tested) rmSync(reportPath(folder), { force: true });

  // The tests of clusters begin at once, beside all others.
  const clusters = selection.filter(({ folder }) => clusterFolders.has(folder));
  const others = selection.filter(({ folder }) => !clusterFolders.has(folder));
  const tasks = await Promise.all([
    runTestGroup("tests of clusters", clusters, 1),
    runTestGroup("other tests", others, 2),
  ]);

  const reports = tested.map(({ folder, manifest }) => {
    const path = reportPath(folder);
    const text = existsSync(path) ? readFileSync(path, "utf8") : undefined;
    const result = countReport(manifest.name, text);
    console.log(`${folder.padEnd(28)} ${describeCounts(result)}`);
    return result;
  });
  const total = addResults(reports);
  // A task can fail although its package left a green report: a crash after the last test, for
  // example.
  return total.failed === 0 ? addResults([total, ...tasks]) : total;
}

async function runTestGroup(
  title: string,
  group: readonly Selected[],
  concurrency: number,
): Promise<Result> {
  const results: Result[] = [];
  const whole = group.filter(({ tests }) => tests === "all").map(({ folder }) => folder);
  // Without a filter, turbo would run the tests of all packages.
  if (whole.length > 0) {
    results.push(await runStep(title, turbo("test", whole, [`--concurrency=${concurrency}`])));
  }
  for (const { folder, tests } of group) {
    if (tests === "all") continue;
    results.push(await runStep(`tests of ${folder}`, turbo("test", [folder], ["--", ...tests])));
  }
  return addResults(results);
}

function turbo(task: string, folders: readonly string[], options: readonly string[]): Command {
  const filters = folders.map((folder) => `--filter=./${folder}`);
  return { program: "turbo", args: ["run", task, "--continue", ...filters, ...options] };
}

async function runStep(title: string, command: Command): Promise<Result> {
  console.log(`\n── ${title}`);
  const code = await run(command);
  if (code === 0) return nothing;
  const words = [command.program, ...command.args].filter((word) => !word.startsWith("--filter="));
  return failure(`${title} failed: ${words.join(" ")} (exit code ${code})`);
}

function reportPath(folder: string): string {
  return join(root, folder, "reports/vitest.json");
}
