// Handles running out of file descriptors. Any code in the process can cause this, and it's usually
// temporary. Failing to open a file doesn't damage it, so stores shouldn't treat the error as
// fatal.

import { systemClock } from "../clock.ts";
import { codeOf } from "../errors.ts";
import { sleep } from "../internal/sleep.ts";
import * as schema from "./schema.ts";

const RETRY_MS = 50;

export const descriptorRemedy: string =
  "Close unused connections and files in this process, or raise its open file limit (`ulimit -n`).";

/** Returns true if `error` means that the process or the system has run out of file descriptors. */
export function lacksDescriptor(error: unknown): boolean {
  return codeOf(error) === "EMFILE" || codeOf(error) === "ENFILE";
}

/**
 * Calls `open`, retrying for as long as it fails because no file descriptors are available. Gives
 * up when `signal` is aborted.
 */
export async function whenDescriptorIsFree<Result>(
  open: () => Promise<Result>,
  signal: AbortSignal,
): Promise<Result> {
  schema.checkArgument(schema.callback, "open", open);
  schema.checkArgument(schema.signal, "signal", signal);
  for (;;) {
    try {
      return await open();
    } catch (error) {
      if (!lacksDescriptor(error) || signal.aborted) throw error;
    }
    await sleep(systemClock, RETRY_MS);
  }
}
