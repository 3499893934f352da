// A thread that kills its own process when the progress log stops changing. It has to be a separate
// thread because a test that hangs may never yield to the event loop.
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeSync } from "node:fs";
import { availableParallelism, loadavg } from "node:os";
import { workerData } from "node:worker_threads";
import { describeHang } from "./hang-report.ts";
import type { Progress } from "./progress.ts";
import { StallClock, TICK_MS } from "./stall-clock.ts";

const STANDARD_ERROR = 2;

const logPath = String(workerData);
const clock = new StallClock();

setInterval(check, TICK_MS);

function check(): void {
  const text = readLog();
  const [load = 0] = loadavg();
  const stalledMs = clock.tick({ progress: text, loadPerCore: load / availableParallelism() });
  if (stalledMs === 0) return;
  const lines = text.split("\n").slice(0, -1);
  const log = lines.map((line): Progress => JSON.parse(line));
  const report = describeHang(log, stalledMs);
  if (report === undefined) return;
  try {
    // Avoid `console`, which sends a thread's output through the blocked main thread.
    writeSync(STANDARD_ERROR, `\n${report}\n\n`);
    rmSync(logPath, { force: true });
  } finally {
    killTree(process.pid);
  }
}

function readLog(): string {
  try {
    return readFileSync(logPath, "utf8");
  } catch {
    // There's no log between test files.
    return "";
  }
}

function killTree(pid: number): void {
  const { stdout } = spawnSync("pgrep", ["-P", String(pid)]);
  for (const child of String(stdout).match(/\d+/g) ?? []) killTree(Number(child));
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // The process has already exited.
  }
}
