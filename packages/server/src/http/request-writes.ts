// Records whether an HTTP request may have changed the cluster.
//
// The outcome `none` promises that a request has had no effect and will have none, so a client may
// retry it. The error that ends a request cannot prove that. A handler may have caught the failure
// of an earlier write, a write may still be in flight, and a handler continues after a timeout.

import type { ServerResponse } from "node:http";
import { isQuorateError, QuorateError } from "@quorate/contracts";

/** The writes of one request: commands, and administrative changes of the cluster. */
export class RequestWrites {
  /** Writes that may belong to this request, or to any other. See direct-writes.ts. */
  unattributed: { readonly hasSeenAny: boolean } | undefined;
  /** The writes that have begun, without those that are known to have had no effect. */
  #count = 0;
  #isClosed = false;

  /** True if a write has taken effect, is in flight, or has failed with an unknown outcome. */
  get mayHaveEffect(): boolean {
    return this.#count > 0 || this.unattributed?.hasSeenAny === true;
  }

  /** True if more than one write may have an effect. */
  get areSeveral(): boolean {
    return this.#count > 1 || this.unattributed?.hasSeenAny === true;
  }

  /** Begins a write, and returns its promise. Throws `QUORATE_ABORTED` after `close`. */
  track<Result>(write: () => Promise<Result>): Promise<Result> {
    if (this.#isClosed) throw tooLate();
    const writing = write();
    this.add(writing);
    return writing;
  }

  /** Counts a write that has begun, unless it fails with the outcome `none`. */
  add(writing: Promise<unknown>): void {
    this.#count += 1;
    writing.catch((error: unknown) => {
      const isOurs = error instanceof QuorateError || isQuorateError(error);
      if (isOurs && error.outcome === "none") this.#count -= 1;
    });
  }

  /** Records that a tracked write has resolved with a rejection, which has no effect. */
  onRejected(): void {
    this.#count -= 1;
  }

  /** Rejects all later writes. Call it before a response reports that the request had no effect. */
  close(): void {
    this.#isClosed = true;
  }
}

const writesKey: unique symbol = Symbol("request writes");

/** Returns the writes of the request with this response. The listener and the routes share them. */
export function writesOf(
  outgoing: ServerResponse & { [writesKey]?: RequestWrites },
): RequestWrites {
  outgoing[writesKey] ??= new RequestWrites();
  return outgoing[writesKey];
}

function tooLate(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ABORTED",
    message: "the write was not started, because its request has already failed without an effect",
    hint: "await every call before the handler ends, or use node.call for work in the background",
    outcome: "none",
  });
}
