// Runs `turbo run` with the given arguments, and ends with one line that sums up all tasks.
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { countRun, finish, type TurboTask } from "./report.ts";
import { run } from "./run.ts";
import { root } from "./workspace.ts";

const turboSummaries = () => globSync(".turbo/runs/*.json", { cwd: root });

const earlier = turboSummaries();
const args = ["run", "--continue=always", "--log-order=grouped", "--summarize=true"];
const exitCode = await run({ program: "turbo", args: [...args, ...process.argv.slice(2)] });
const path = turboSummaries().find((each) => !earlier.includes(each));
// With `--dry-run` or `--help`, no task has run.
if (path === undefined && exitCode === 0) process.exit(0);

const tasks = path === undefined ? [] : takeTasks(join(root, path));
const total = countRun({ exitCode, tasks, read, isCi: process.env["CI"] === "true" });

// The CI script adds these counts to its own.
mkdirSync(join(root, "reports"), { recursive: true });
writeFileSync(join(root, "reports/summary.json"), JSON.stringify(total));
finish(total);

/** Deletes the summary, which lists every input of every task and so has megabytes. */
function takeTasks(summaryPath: string): readonly TurboTask[] {
  const summary = JSON.parse(readFileSync(summaryPath, "utf8"));
  rmSync(summaryPath);
  return summary.tasks;
}

function read(file: string): string | undefined {
  return existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : undefined;
}
