// Runs `turbo run` with the given arguments, and ends with one line that sums up all tasks.
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shareCompileCache } from "./compile-cache.ts";
import { countRun, finish, type TurboRun } from "./report.ts";
import { run } from "./run.ts";
import { root } from "./workspace.ts";

const turboSummaries = () => globSync(".turbo/runs/*.json", { cwd: root });

// Without the cache, Node would compile vitest itself again for each package.
shareCompileCache();

const earlier = turboSummaries();
const args = ["run", "--continue=always", "--log-order=grouped", "--summarize=true"];
const exitCode = await run({ program: "turbo", args: [...args, ...process.argv.slice(2)] });
const path = turboSummaries().find((each) => !earlier.includes(each));
// With `--dry-run` or `--help`, no task has run.
if (path === undefined && exitCode === 0) process.exit(0);

const total = countRun({
  exitCode,
  ...(path === undefined ? { tasks: [], unfinished: 0 } : takeSummary(join(root, path))),
  read,
  isCi: process.env["CI"] === "true",
  mayBeEmpty: process.argv.includes("--affected"),
});

// The CI script adds these counts to its own.
mkdirSync(join(root, "reports"), { recursive: true });
writeFileSync(join(root, "reports/summary.json"), JSON.stringify(total));
finish(total);

/** Deletes the summary, which lists every input of every task and so has megabytes. */
function takeSummary(summaryPath: string): Pick<TurboRun, "tasks" | "unfinished"> {
  const { tasks, execution } = JSON.parse(readFileSync(summaryPath, "utf8"));
  rmSync(summaryPath);
  const { attempted, success, failed, cached } = execution;
  return { tasks, unfinished: attempted - success - failed - cached };
}

function read(file: string): string | undefined {
  return existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : undefined;
}
