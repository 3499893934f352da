// Lets a start wait for the directory or the port that another process still holds.
//
// Many deploys start the new process before they stop the old one, as `pm2 reload` does. If the new
// process gave up at once, the deploy would stop the old one anyway, and so every node in turn.

import { type Clock, systemClock } from "../clock.ts";
import type { Incident } from "../conditions.ts";
import { codeOf, fullCodeOf, isQuorateError, type QuorateError } from "../errors.ts";
import { anyObject, callback, checkArgument } from "./schema.ts";

/** A process manager lets the processes overlap for some seconds, and a close takes up to 15 s. */
const MAX_WAIT_MS = 30_000;
const FIRST_PAUSE_MS = 50;
const MAX_PAUSE_MS = 500;

export type PredecessorOptions = {
  readonly clock?: Clock | undefined;
  /** Ends the wait early, with the same error as the time limit. */
  readonly signal?: AbortSignal | undefined;
  /** Called once, if the first attempt finds the directory or the port in use. */
  readonly onWaiting?: ((incident: Incident) => void) | undefined;
};

/** Retries `acquire` while its directory or port is in use. Rejects with that error after 30 s. */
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
      // A store that cannot be loaded twice must not hide the cause.
      if (fullCodeOf(error) === "QUORATE_STORAGE_REJECTED/notLoaded") throw inUse ?? error;
      if (!isQuorateError(error) || !isInUse(error) || clock.now() >= deadlineMs) throw error;
      if (inUse === undefined) onWaiting?.(waitingFor(error));
      inUse = error;
    }
    await new Promise<void>((resolve) => void clock.schedule(clock.now() + pauseMs, resolve));
    if (signal?.aborted === true) throw inUse;
  }
}

/** Returns true for an error or an incident about a directory or a port that is in use. */
export function isInUse(report: unknown): boolean {
  const code = codeOf(report);
  return code === "QUORATE_DATA_LOCKED" || code === "QUORATE_ADDRESS_IN_USE";
}

function waitingFor({ code, message, hint }: QuorateError): Incident {
  return {
    code,
    detail: `${message} The start waits up to ${MAX_WAIT_MS / 1000} s for its release`,
    hint: `Nothing during a deploy. Otherwise: ${hint}`,
  };
}
