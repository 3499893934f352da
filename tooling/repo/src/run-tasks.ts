// Passes its arguments to `turbo run`, then prints a one-line summary of all the tasks.
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shareCompileCache } from "./compile-cache.ts";
import { byDepth } from "./depth.ts";
import { countRun, finish, type TurboRun } from "./report.ts";
import { run } from "./run.ts";
import { chooseNightlySeed, seedOfRun } from "./seeds.ts";
import { root } from "./workspace.ts";

const turboSummaries = () => globSync(".turbo/runs/*.json", { cwd: root });

// Without the compile cache, Node.js would recompile Vitest for every package.
shareCompileCache();

// Deep test runs use a different seed every day, while normal runs use QUORATE_SEED or its default.
// Both validate QUORATE_SEED here, so an invalid value is reported once, not by every package.
const seed = byDepth({ normal: seedOfRun, deep: chooseNightlySeed })();
const showsReplay = Boolean(process.env["QUORATE_SEED"]);
if (showsReplay) console.log(`Running with QUORATE_SEED=${seed}`);

const earlier = turboSummaries();
const args = ["run", "--continue=always", "--log-order=grouped", "--summarize=true"];
const exitCode = await run({ program: "turbo", args: [...args, ...process.argv.slice(2)] });
const path = turboSummaries().find((each) => !earlier.includes(each));
// There's nothing to summarize after `--dry-run` or `--help`.
if (path === undefined && exitCode === 0) process.exit(0);

const total = countRun({
  exitCode,
  ...(path === undefined ? { tasks: [], unfinished: 0 } : takeSummary(join(root, path))),
  read,
  isCi: process.env["CI"] === "true",
  showsReplay,
  mayBeEmpty: process.argv.includes("--affected"),
});

// Save the totals so that the CI script can include them in its own summary.
mkdirSync(join(root, "reports"), { recursive: true });
const summaryName = process.env["QUORATE_SUMMARY"] ?? "summary";
writeFileSync(join(root, `reports/${summaryName}.json`), JSON.stringify(total));
finish(total);

/**
 * Reads and then deletes Turbo's summary, which can run to megabytes because it lists every input
 * of every task.
 */
function takeSummary(summaryPath: string): Pick<TurboRun, "tasks" | "unfinished"> {
  const { tasks, execution } = JSON.parse(readFileSync(summaryPath, "utf8"));
  rmSync(summaryPath);
  const { attempted, success, failed, cached } = execution;
  return { tasks, unfinished: attempted - success - failed - cached };
}

function read(file: string): string | undefined {
  return existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : undefined;
}
