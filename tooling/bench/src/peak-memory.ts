// Reads this process's peak memory usage from Linux. See proc(5).
import { readFileSync, writeFileSync } from "node:fs";

/** Returns the peak resident memory since the last call, and resets it. */
export function takePeakMiB(): number {
  const status = readFileSync("/proc/self/status", "utf8");
  writeFileSync("/proc/self/clear_refs", "5");
  return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1]) / 1024;
}
