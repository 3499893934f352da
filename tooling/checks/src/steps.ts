// The steps of `pnpm test` and `pnpm test:changed`: build, static checks, coverage and tests.
// Later steps run even if an earlier one failed.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Progress, type Step } from "./progress.ts";
import { addResults, countReport, type Result } from "./report.ts";
import type { Command } from "./run.ts";
import type { Selected } from "./selection.ts";
import { root, workspacePackages } from "./workspace.ts";

/** Their tests mostly wait for clusters of real processes, so they run beside all others. */
const clusterFolders = new Set(["apps/counter", "apps/demo", "packages/cli"]);

/** They start first. If one of them started last, it would keep running while a core is idle. */
const slowFolders = new Set(["packages/core", "packages/simulator"]);

/** Builds, checks and tests the selected packages. */
export async function runSteps(selection: readonly Selected[]): Promise<Result> {
  const progress = new Progress(join(root, "reports/logs"));
  const folders = selection.map(({ folder }) => folder);

  const build = await progress.run({ title: "build", command: turbo("build", folders) });
  // After a successful build, clusters run the bundled command instead of its sources.
  process.env["QUORATE_BUILT"] = String(build.failed === 0);

  const checks = await runAll(progress, checkSteps(folders), { concurrency: 2 });

  const tests = testSteps(selection);
  const clusterTests = tests.filter(({ title }) => clusterFolders.has(title));
  const otherTests = tests.filter(({ title }) => !clusterFolders.has(title));
  const testResults = await Promise.all([
    runAll(progress, clusterTests, { concurrency: 1 }),
    runAll(progress, otherTests, { concurrency: 2 }),
  ]);

  progress.close();
  return addResults([build, checks, ...testResults]);
}

/** Format, links and unused code are checked in all files, because that is fast. */
function checkSteps(folders: readonly string[]): Step[] {
  const isEveryPackage = folders.length === workspacePackages().length;
  const linkOptions = ["--frail", "--quiet", "--no-stdout", "--ignore-path=.gitignore"];
  const steps: Step[] = [
    { title: "types", command: turbo("typecheck", folders) },
    { title: "lint", command: { program: "oxlint", args: isEveryPackage ? [] : folders } },
    { title: "format", command: { program: "biome", args: ["format"] } },
    { title: "links", command: { program: "remark", args: [".", ...linkOptions] } },
    { title: "unused code", command: { program: "knip", args: ["--no-progress"] } },
    // The first run also counts imports of tests. This one finds dependencies that only tests use.
    {
      title: "unused dependencies",
      command: { program: "knip", args: ["--no-progress", "--production", "--dependencies"] },
    },
  ];
  // Coverage runs the tests of the core a second time.
  if (process.env["CI"] === "true") {
    steps.push({ title: "coverage", command: turbo("test:coverage", folders) });
  }
  return steps;
}

/** Returns a step for each selected package that has tests. Its title is the package's folder. */
function testSteps(selection: readonly Selected[]): Step[] {
  const steps: Step[] = [];
  for (const { folder, manifest } of workspacePackages()) {
    const selected = selection.find((each) => each.folder === folder);
    if (selected === undefined || manifest.scripts?.["test"] === undefined) continue;

    // The report of an earlier run would hide a run that crashes before it writes its own.
    const report = join(root, folder, "reports/vitest.json");
    rmSync(report, { force: true });
    const readReport = () => (existsSync(report) ? readFileSync(report, "utf8") : undefined);

    const files = selected.tests === "all" ? [] : selected.tests;
    const step: Step = {
      title: folder,
      command: turbo("test", [folder], ["--log-prefix=none", "--", ...files]),
      readResult: () => countReport(manifest.name, readReport()),
    };
    if (slowFolders.has(folder)) steps.unshift(step);
    else steps.push(step);
  }
  return steps;
}

async function runAll(
  progress: Progress,
  steps: readonly Step[],
  { concurrency }: { readonly concurrency: number },
): Promise<Result> {
  const results: Result[] = [];
  // The workers share this iterator, so each step runs once.
  const waiting = steps.values();
  const work = async () => {
    for (const step of waiting) results.push(await progress.run(step));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return addResults(results);
}

function turbo(
  task: string,
  folders: readonly string[],
  options: readonly string[] = ["--output-logs=errors-only"],
): Command {
  const filters = folders.map((folder) => `--filter=./${folder}`);
  return { program: "turbo", args: ["run", task, "--continue", ...filters, ...options] };
}
