// The program behind `pnpm test`: build, lint, format, types, coverage, then every package's tests.
// Later steps run even when an earlier one failed, and the last line has the total.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  addResults,
  countReport,
  describeCounts,
  failure,
  finish,
  nothing,
  type Result,
} from "./report.ts";
import { type Command, run } from "./run.ts";
import { root, type WorkspacePackage, workspacePackages } from "./workspace.ts";

const turbo = (...args: string[]): Command => ({
  program: "turbo",
  args: ["run", ...args, "--continue"],
});
const quietly = (task: string): Command => turbo(task, "--output-logs=errors-only");
// Tests with clusters of real processes mostly wait, and take the longest. They begin at once, beside all others.
const waiting = ["@quorate/counter", "@quorate/demo"];

const packages = workspacePackages().filter(
  ({ manifest }) => manifest.scripts?.["test"] !== undefined,
);
for (const each of packages) rmSync(reportPath(each), { force: true });

const results = [
  await runStep("build", quietly("build")),
  await runStep("lint", quietly("lint")),
  await runStep("format", { program: "biome", args: ["format"] }),
  await runStep("typecheck", quietly("typecheck")),
];
// Runs the core's tests a second time, so only where the larger sizes of tests run too.
if (process.env["CI"] === "true") results.push(await runStep("coverage", quietly("test:coverage")));
// After a successful build, clusters run the bundled command instead of its sources.
process.env["QUORATE_BUILT"] = String(results[0]?.failed === 0);
const tasks = await Promise.all([
  runStep(
    "tests of clusters",
    turbo("test", "--concurrency=1", ...waiting.map((name) => `--filter=${name}`)),
  ),
  runStep(
    "other tests",
    turbo("test", "--concurrency=2", ...waiting.map((name) => `--filter=!${name}`)),
  ),
]);
const reports = addResults(packages.map(readReport));
// A task can fail although its package left a green report: a crash after the last test, for example.
const total = addResults([...results, reports, ...(reports.failed === 0 ? tasks : [])]);

// The CI script adds these counts to its own.
mkdirSync(join(root, "reports"), { recursive: true });
writeFileSync(
  join(root, "reports/summary.json"),
  `${JSON.stringify(total, ["passed", "failed"])}\n`,
);
finish(total);

async function runStep(title: string, command: Command): Promise<Result> {
  console.log(`\n── ${title}`);
  const code = await run(command);
  if (code === 0) return nothing;
  return failure(
    `${title} failed: ${[command.program, ...command.args].join(" ")} (exit code ${code})`,
  );
}

function reportPath({ folder }: WorkspacePackage): string {
  return join(root, folder, "reports/vitest.json");
}

function readReport(each: WorkspacePackage): Result {
  const path = reportPath(each);
  const result = countReport(
    each.manifest.name,
    existsSync(path) ? readFileSync(path, "utf8") : undefined,
  );
  console.log(`${each.folder.padEnd(28)} ${describeCounts(result)}`);
  return result;
}
