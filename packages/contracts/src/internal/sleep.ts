// Sleeps on a `Clock` instead of a real timer, so that tests and simulations can control time.

import type { Clock } from "../clock.ts";

/** Resolves after `ms` milliseconds, or as soon as the signal is aborted. Never rejects. */
export async function sleep(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted === true) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const wake = () => resolve();
  const cancelTimer = clock.schedule(clock.now() + ms, wake);
  signal?.addEventListener("abort", wake);
  await promise;
  cancelTimer();
  signal?.removeEventListener("abort", wake);
}
