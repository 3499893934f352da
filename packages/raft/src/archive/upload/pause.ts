// An abortable sleep for the archive's background tasks.

import type { Clock } from "@quorate/contracts";

/** The default interval between iterations of a background task. */
export const ROUND_MS = 1000;

/** Resolves after `ms` milliseconds, or as soon as the signal is aborted. */
export async function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const cancelTimer = clock.schedule(clock.now() + ms, () => resolve(undefined));
  signal.addEventListener("abort", resolve);
  await promise;
  cancelTimer();
  signal.removeEventListener("abort", resolve);
}
