// Lets the supervisor thread end a process in which another thread is stuck.

import { write } from "node:fs";

const STDERR = 2;
const LOG_LIMIT_MS = 1000;

/**
 * It has to be SIGKILL, because a blocked thread can't run signal handlers, and no other thread can
 * call `process.exit` for it.
 */
export function killProcess(reason: string): void {
  void log(reason).then(() => process.kill(process.pid, "SIGKILL"));
}

/** Doesn't use `print`, which would block too if a full log pipe is what the application hit. */
export function log(line: string): Promise<void> {
  return new Promise((resolve) => {
    write(STDERR, `${line}\n`, () => resolve());
    setTimeout(resolve, LOG_LIMIT_MS);
  });
}
