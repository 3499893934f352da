// Runs a command with a short `--timeout-ms` against fake nodes. In real time, a busy machine would
// move the deadline into another phase of the command, which changes its error.

import { vi } from "vitest";

/** Time passes only while the command waits for a timer. Concurrent tests must not use this. */
export async function inVirtualTime<Result>(command: () => Promise<Result>): Promise<Result> {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  try {
    const running = command();
    const ended = Promise.allSettled([running]).then(() => "ended");
    while ((await Promise.race([ended, untilIdle()])) !== "ended") vi.advanceTimersToNextTimer();
    return await running;
  } finally {
    vi.useRealTimers();
  }
}

/** More turns of the event loop than a request to a fake node takes. */
const IDLE_TURNS = 20;

/** Waits for the work whose duration depends on the machine: imports and files. */
async function untilIdle(): Promise<void> {
  let idleTurns = 0;
  while (idleTurns < IDLE_TURNS) {
    if (idleTurns === IDLE_TURNS / 2) await vi.dynamicImportSettled();
    await new Promise(setImmediate);
    const usesFiles = process.getActiveResourcesInfo().some((name) => /^FSReq|CloseReq/.test(name));
    idleTurns = usesFiles ? 0 : idleTurns + 1;
  }
}
