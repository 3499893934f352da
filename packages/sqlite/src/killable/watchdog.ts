// The thread that kills its read process when the node has ended, or when a query of the cluster
// page exceeds a limit. The main thread cannot do that while SQLite runs.

import { writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { EXCEEDED_PREFIX } from "./protocol.ts";

/** The time of the processor, so that a busy machine does not make a small query fail. */
const MAX_TIME_MS = 1000;
/** The growth of the process since the query began. */
const MAX_MEMORY_MIB = 256;
const CHECK_LIMITS_EVERY_MS = 5;
const CHECK_NODE_EVERY_MS = 500;
const STANDARD_ERROR = 2;

setInterval(checkNode, CHECK_NODE_EVERY_MS);
parentPort?.once("message", enforceLimits);
parentPort?.postMessage("watching", []);

/** An orphan gets another parent. */
function checkNode(): void {
  if (process.ppid !== workerData.nodePid) process.kill(process.pid, "SIGKILL");
}

function enforceLimits(): void {
  const usageAtStart = process.cpuUsage();
  const bytesAtStart = process.memoryUsage.rss();
  setInterval(() => {
    const { user, system } = process.cpuUsage(usageAtStart);
    const grownBytes = process.memoryUsage.rss() - bytesAtStart;
    if (grownBytes > MAX_MEMORY_MIB * 2 ** 20) stop(`${MAX_MEMORY_MIB} MiB of memory`);
    if (user + system > MAX_TIME_MS * 1000) stop(`${MAX_TIME_MS} ms of computing`);
  }, CHECK_LIMITS_EVERY_MS);
}

function stop(limit: string): void {
  try {
    writeSync(STANDARD_ERROR, `\n${EXCEEDED_PREFIX}${limit}\n`);
  } finally {
    // The write fails if the node has ended.
    process.kill(process.pid, "SIGKILL");
  }
}
