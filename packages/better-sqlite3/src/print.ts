// Writes synchronously to stderr. A worker's `console` output goes through the main thread, so a
// message explaining why a call is blocked wouldn't appear until the call returned, or at all if
// the process exited first.

import { writeSync } from "node:fs";
import { format } from "node:util";

const STDERR = 2;

export function print(...parts: unknown[]): void {
  try {
    writeSync(STDERR, `${format(...parts)}\n`);
  } catch {
    // Drop the message rather than let a full or closed pipe crash the node.
  }
}
