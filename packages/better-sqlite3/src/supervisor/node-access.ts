// A supervisor's access to a node, as its host or as a guest, and the ways in which it ends.

import type { LinkEnd } from "../link/channel.ts";
import type { Disconnect, Failure } from "../protocol.ts";

export type NodeAccess = {
  /** Lets the node serve the requests that arrive at `end`. */
  attach(end: LinkEnd): void;
  /** A host closes its node. A guest only leaves. */
  stop(): void;
  readonly ended: Promise<Disconnect>;
};

export const takeover: Disconnect = { ...endedBy("its process has ended"), isTakeover: true };

/** The outcome is `none`. remote-session.ts makes it `unknown` if a call was in flight. */
export function failedWith(failure: Omit<Failure, "outcome">): Disconnect {
  return { type: "disconnect", failure: { ...failure, outcome: "none" }, isTakeover: false };
}

export function endedBy(reason: string): Disconnect {
  return failedWith({
    code: "QUORATE_WORKER_FAILED",
    message: `the thread of the database has ended: ${reason}`,
    hint: "correct the cause; the next call starts the node again",
  });
}

export function unreachable(directory: string): Disconnect {
  return failedWith({
    code: "QUORATE_DATA_LOCKED",
    message: `another process runs the node of ${directory}, and does not respond`,
    hint: "resume or end that process; the name of the file driver-lock-… there has its id",
    retryable: true,
  });
}
