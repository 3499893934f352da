// Writes synchronously to stderr. A worker's `console` output goes through the main thread, so a
// message explaining why a call is blocked wouldn't appear until the call returned, or at all if
// the process exited first.

import { writeSync } from "node:fs";
import { format } from "node:util";
import { oneLine } from "@quorate/contracts/internal";

const STDERR = 2;

/** Prints one of the driver's own notices, which may quote names and errors, as a single line. */
export function print(notice: string): void {
  printFormatted(oneLine(notice));
}

/** Replaces `console.error` in a worker thread. */
export function printFormatted(...parts: unknown[]): void {
  try {
    writeSync(STDERR, `${format(...parts)}\n`);
  } catch {
    // Drop the message rather than let a full or closed pipe crash the node.
  }
}
