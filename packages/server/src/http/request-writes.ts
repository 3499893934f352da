// Tracks whether an HTTP request may have changed the cluster.
//
// A `none` outcome promises that the request had no effect and never will, so the client can safely
// retry it. The request's final error isn't enough to establish this: the handler may have caught
// an earlier write's failure, a write may still be in flight, or the handler may keep running after
// a timeout.

import type { ServerResponse } from "node:http";
import { QuorateError } from "@quorate/contracts";
import { isAnyQuorateError } from "@quorate/contracts/internal";

/**
 * Tracks the writes that a request makes, including both commands and administrative changes to the
 * cluster.
 */
export class RequestWrites {
  /**
   * Set if there may be writes that can't be attributed to a specific request. See
   * direct-writes.ts.
   */
  unattributed: { readonly hasSeenAny: boolean } | undefined;
  /** The number of writes started, excluding those known to have had no effect. */
  #count = 0;
  #isClosed = false;

  /** True if any write has taken effect, is still in flight, or failed with an unknown outcome. */
  get mayHaveEffect(): boolean {
    return this.#count > 0 || this.unattributed?.hasSeenAny === true;
  }

  /** True if more than one write may have taken effect. */
  get areSeveral(): boolean {
    return this.#count > 1 || this.unattributed?.hasSeenAny === true;
  }

  /** Starts and tracks a write. Throws `QUORATE_ABORTED` if `close` has been called. */
  track<Result>(write: () => Promise<Result>): Promise<Result> {
    if (this.#isClosed) throw tooLate();
    const writing = write();
    this.add(writing);
    return writing;
  }

  /**
   * Tracks a write that has already started. The write stops counting if it fails with a `none`
   * outcome.
   */
  add(writing: Promise<unknown>): void {
    this.#count += 1;
    writing.catch((error: unknown) => {
      if (isAnyQuorateError(error) && error.outcome === "none") this.#count -= 1;
    });
  }

  /**
   * Records that a tracked write's promise resolved but the command was rejected, so it had no
   * effect.
   */
  onRejected(): void {
    this.#count -= 1;
  }

  /**
   * Blocks any further writes. Call this before telling the client that the request had no effect.
   */
  close(): void {
    this.#isClosed = true;
  }
}

const writesKey: unique symbol = Symbol("request writes");

/**
 * Returns the write tracker for a request. It's stored on the response so that the listener and the
 * routes can share it.
 */
export function writesOf(
  outgoing: ServerResponse & { [writesKey]?: RequestWrites },
): RequestWrites {
  outgoing[writesKey] ??= new RequestWrites();
  return outgoing[writesKey];
}

function tooLate(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ABORTED",
    message:
      "the write wasn't started because its request has already failed and reported that it " +
      "had no effect",
    hint: "await every call before the handler returns, or use `node.call` for background work",
    outcome: "none",
  });
}
