// The thread that kills the process of a query when it exceeds a limit. The main thread cannot do
// that while SQLite runs, and the node cannot do it after a crash.

import { writeSync } from "node:fs";
import { parentPort } from "node:worker_threads";
import type { Report } from "./protocol.ts";

/** The time of the processor, so that a busy machine does not make a small query fail. */
const MAX_TIME_MS = 1000;
/** The growth of the process since the query began. */
const MAX_MEMORY_MIB = 256;
const CHECK_EVERY_MS = 5;
const STANDARD_OUTPUT = 1;

const usageAtStart = process.cpuUsage();
const bytesAtStart = process.memoryUsage.rss();
setInterval(checkLimits, CHECK_EVERY_MS);
parentPort?.postMessage("watching", []);

function checkLimits(): void {
  const { user, system } = process.cpuUsage(usageAtStart);
  const grownBytes = process.memoryUsage.rss() - bytesAtStart;
  if (grownBytes > MAX_MEMORY_MIB * 2 ** 20) stop(`${MAX_MEMORY_MIB} MiB of memory`);
  if (user + system > MAX_TIME_MS * 1000) stop(`${MAX_TIME_MS} ms of computing`);
}

function stop(limit: string): void {
  const error = {
    code: "QUORATE_SQL_REJECTED",
    message: `the query was stopped, because it needs more than ${limit}`,
    hint: "read fewer rows, use an index, or run the query on a backup",
  };
  const report: Report = { type: "failed", error };
  try {
    writeSync(STANDARD_OUTPUT, `${JSON.stringify(report)}\n`);
  } finally {
    // The write fails if the node has ended.
    process.kill(process.pid, "SIGKILL");
  }
}
