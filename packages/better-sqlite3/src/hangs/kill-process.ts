// Lets the supervisor thread end a process in which another thread is stuck.

import { write } from "node:fs";
import { oneLine } from "@quorate/contracts/internal";

const STDERR = 2;
const LOG_LIMIT_MS = 1000;

/**
 * Logs `reason` and kills the process. We have to use SIGKILL, because a blocked thread can't run
 * signal handlers, and other threads can't call `process.exit` on its behalf.
 */
export function killProcess(reason: string): void {
  void log(reason).then(() => process.kill(process.pid, "SIGKILL"));
}

/**
 * Writes a line to stderr. We avoid `print` because the application may be stuck on a full log
 * pipe, in which case `print` would block too.
 */
export function log(line: string): Promise<void> {
  return new Promise((resolve) => {
    write(STDERR, `${oneLine(line)}\n`, () => resolve());
    setTimeout(resolve, LOG_LIMIT_MS);
  });
}
