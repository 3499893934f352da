// Prints to standard error at once. The `console` of a worker passes through the main thread, so
// the reason for which a call waits would appear after that call, or never if the process exits.

import { writeSync } from "node:fs";
import { format } from "node:util";

const STDERR = 2;

export function print(...parts: unknown[]): void {
  try {
    writeSync(STDERR, `${format(...parts)}\n`);
  } catch {
    // A full or closed pipe must not stop the node.
  }
}
