// A watchdog thread that kills its own read process if the node exits or a dashboard query exceeds
// a resource limit. This needs a separate thread because the main one is blocked while SQLite is
// running.

import { writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { EXCEEDED_PREFIX } from "./protocol.ts";

/**
 * Measured in CPU time rather than wall-clock time, so that small queries don't fail on a busy
 * host.
 */
const MAX_TIME_MS = 1000;
/** How much the process's resident memory may grow after the query starts. */
const MAX_MEMORY_MIB = 256;
const CHECK_LIMITS_EVERY_MS = 5;
const CHECK_NODE_EVERY_MS = 500;
const STANDARD_ERROR = 2;

setInterval(checkNode, CHECK_NODE_EVERY_MS);
parentPort?.once("message", enforceLimits);
parentPort?.postMessage("watching", []);

/** Detects that the node has exited by checking whether this process has been reparented. */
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
    if (user + system > MAX_TIME_MS * 1000) stop(`${MAX_TIME_MS} ms of CPU time`);
  }, CHECK_LIMITS_EVERY_MS);
}

function stop(limit: string): void {
  try {
    writeSync(STANDARD_ERROR, `\n${EXCEEDED_PREFIX}${limit}\n`);
  } finally {
    // Kill the process even if the write fails, which it will if the node has already exited.
    process.kill(process.pid, "SIGKILL");
  }
}
