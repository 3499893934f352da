// Defines how a supervisor reaches a node, as either host or guest, and the ways it can be
// disconnected.

import type { LinkEnd } from "../link/channel.ts";
import type { Disconnect, Failure } from "../protocol.ts";

export type NodeAccess = {
  /** Has the node serve the requests that arrive on `end`. */
  attach(end: LinkEnd): void;
  /** Shuts down the node if this is the host. A guest just disconnects. */
  stop(): void;
  readonly ended: Promise<Disconnect>;
};

export const takeover: Disconnect = { ...endedBy("its process exited"), isTakeover: true };

/**
 * Creates a `Disconnect` with outcome `none`. remote-session.ts changes that to `unknown` if a call
 * was in flight.
 */
export function failedWith(failure: Omit<Failure, "outcome">): Disconnect {
  return { type: "disconnect", failure: { ...failure, outcome: "none" }, isTakeover: false };
}

export function endedBy(reason: string): Disconnect {
  return failedWith({
    code: "QUORATE_WORKER_FAILED",
    message: `the database thread has stopped: ${reason}`,
    hint: "fix the cause; the next call will restart the node",
  });
}

export function unreachable(directory: string): Disconnect {
  return failedWith({
    code: "QUORATE_DATA_LOCKED",
    message: `another process is running the node for "${directory}" but isn't responding`,
    hint:
      'resume or stop that process; its ID is in the name of the "driver-lock-…" file in that ' +
      "directory",
    retryable: true,
  });
}
