// A lack of file descriptors. Any code in the process can cause it, and it usually passes. A file
// that could not be opened is unchanged, so a store must not fail for this reason.

import { systemClock } from "../clock.ts";
import { codeOf } from "../errors.ts";
import * as schema from "./schema.ts";

const RETRY_MS = 50;

export const descriptorRemedy: string =
  "Close unused connections and files of this process, or raise its limit (ulimit -n).";

/** Returns true for the error of a process or a system that has no free file descriptor. */
export function lacksDescriptor(error: unknown): boolean {
  return codeOf(error) === "EMFILE" || codeOf(error) === "ENFILE";
}

/** Retries `open` while it finds no free file descriptor, until `signal` aborts. */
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
    const retryAtMs = systemClock.now() + RETRY_MS;
    await new Promise<void>((resolve) => void systemClock.schedule(retryAtMs, resolve));
  }
}
