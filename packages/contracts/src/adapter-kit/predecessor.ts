// Lets a starting node wait for another process to release its data directory or port.
//
// Many deployment tools, such as `pm2 reload`, start the new process before stopping the old one.
// If the new process failed immediately, the tool would still stop the old one, and a rolling
// deploy would take down every node in turn.

import { type Clock, systemClock } from "../clock.ts";
import type { Incident } from "../conditions.ts";
import { codeOf, fullCodeOf, isQuorateError, type QuorateError } from "../errors.ts";
import { sleep } from "../internal/sleep.ts";
import { anyObject, callback, checkArgument } from "./schema.ts";

/**
 * Long enough to cover the few seconds that a process manager runs both processes, plus a graceful
 * shutdown of up to 15 s.
 */
const MAX_WAIT_MS = 30_000;
const FIRST_PAUSE_MS = 50;
const MAX_PAUSE_MS = 500;

export type PredecessorOptions = {
  readonly clock?: Clock | undefined;
  /** Stops waiting early. The call rejects with the same error as it would on timeout. */
  readonly signal?: AbortSignal | undefined;
  /** Called once if the first attempt finds that the directory or port is in use. */
  readonly onWaiting?: ((incident: Incident) => void) | undefined;
};

/**
 * Calls `acquire`, retrying while its directory or port is in use. After 30 s, gives up and rejects
 * with the "in use" error.
 */
export async function afterPredecessor<Acquired>(
  acquire: () => Promise<Acquired>,
  options: PredecessorOptions,
): Promise<Acquired> {
  checkArgument(callback, "acquire", acquire);
  checkArgument(anyObject, "options", options);
  const { clock = systemClock, signal, onWaiting } = options;
  const deadlineMs = clock.now() + MAX_WAIT_MS;
  let inUse: QuorateError | undefined;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    try {
      return await acquire();
    } catch (error) {
      // Some stores don't support a second `load`. Report the original "in use" error in that case,
      // because it's the real cause.
      if (fullCodeOf(error) === "QUORATE_STORAGE_REJECTED/notLoaded") throw inUse ?? error;
      if (!isQuorateError(error) || !isInUse(error) || clock.now() >= deadlineMs) throw error;
      if (inUse === undefined) onWaiting?.(waitingFor(error));
      inUse = error;
    }
    await sleep(clock, pauseMs);
    if (signal?.aborted === true) throw inUse;
  }
}

/** Returns true if an error or incident reports that a directory or port is already in use. */
export function isInUse(report: unknown): boolean {
  const code = codeOf(report);
  return code === "QUORATE_DATA_LOCKED" || code === "QUORATE_ADDRESS_IN_USE";
}

function waitingFor({ code, message, hint }: QuorateError): Incident {
  return {
    code,
    detail: `${message} Waiting up to ${MAX_WAIT_MS / 1000} s for it to be released`,
    hint: `This is normal during a deploy, so you only need to act if it persists. ${hint}`,
  };
}
