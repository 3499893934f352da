// One run of a node as a supervisor sees it, and the ways in which it ends.

import type { End, Ending, Failure } from "../protocol.ts";

export type Run = {
  /** Lets the node serve the requests that arrive at `end`. */
  attach(end: End): void;
  /** A host closes its node. A guest only leaves. */
  stop(): void;
  readonly ended: Promise<Ending>;
};

export const takeover: Ending = { ...endedBy("its process has ended"), isTakeover: true };

/** Only the application's thread knows whether a call was under way, and corrects the outcome. */
export function failedWith(failure: Omit<Failure, "outcome">): Ending {
  return { type: "ending", failure: { ...failure, outcome: "none" }, isTakeover: false };
}

export function endedBy(reason: string): Ending {
  return failedWith({
    code: "QUORATE_WORKER_FAILED",
    message: `the thread of the database has ended: ${reason}`,
    hint: "correct the cause; the next call starts the node again",
  });
}

export function unreachable(directory: string): Ending {
  return failedWith({
    code: "QUORATE_DATA_LOCKED",
    message: `another process runs the node of ${directory}, and does not respond`,
    hint: "resume or end that process; the name of the file driver-lock-… there has its id",
    retryable: true,
  });
}
