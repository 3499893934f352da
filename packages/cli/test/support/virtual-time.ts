// Runs a command with a short `--timeout-ms` against fake nodes. In real time, a busy machine would
// move the deadline into another phase of the command, which changes its error.

import { vi } from "vitest";

/** A turn of the event loop takes at most 5 virtual ms. Concurrent tests must not use this. */
export async function inVirtualTime<Result>(command: () => Promise<Result>): Promise<Result> {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const ticker = setInterval(() => vi.advanceTimersByTime(5), 1);
  try {
    return await command();
  } finally {
    clearInterval(ticker);
    vi.useRealTimers();
  }
}
