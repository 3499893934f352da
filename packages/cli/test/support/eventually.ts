// Polls for a condition until a deadline, so that tests need no fixed pauses.

import { setTimeout as pause } from "node:timers/promises";

const deadlineMs = 60_000;

/** Resolves with the first result of `look` that is not undefined. Rejects at the deadline. */
export async function eventually<T>(
  what: string,
  look: () => Promise<T | undefined> | T | undefined,
): Promise<T> {
  const start = performance.now();
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() - start > deadlineMs) {
      throw new Error(`did not happen within ${deadlineMs} ms: ${what}`);
    }
    await pause(2);
  }
}
