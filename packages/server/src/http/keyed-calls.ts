// The cluster stores one result per idempotency key, but a handler may make several calls for one
// request. So every call after the first gets a key that's derived from its position.
//
// The calls run one at a time, and the position only advances once a call has its own result. A
// retry therefore has to replay all the earlier calls, in order, before it can run a new one.

import { isDeepStrictEqual } from "node:util";
import { isQuorateError } from "@quorate/contracts";
import { copyValue } from "@quorate/contracts/internal";
import type { Call } from "@quorate/state";
import type { CallBatch, CallResult } from "@quorate/state/protocol";
import { derivedKey } from "../access/authorization.ts";

type Submit = (call: Call | CallBatch, key: string) => Promise<CallResult>;

type Progress = {
  readonly position: number;
  /** Set if the latest call failed. No other call may take its position, or it couldn't be retried. */
  readonly failure?: { readonly error: unknown; readonly call?: Call | CallBatch };
};

/** The calls that one request makes with an idempotency key. */
export class KeyedCalls {
  /** There can be several keys if middleware changes the header. */
  readonly #progress = new Map<string, Promise<Progress>>();

  /**
   * Waits for the earlier calls with this key, and then submits the call with its own key. Once a
   * call has failed, the handler may repeat it, but any other call rejects with the same error.
   */
  async run(given: Call | CallBatch, key: string, submit: Submit): Promise<CallResult> {
    const earlier = this.#progress.get(key);
    // The handler could change the input while the call is waiting.
    const call = earlier === undefined ? given : copyValue(given);
    const next = Promise.withResolvers<Progress>();
    this.#progress.set(key, next.promise);
    const progress: Progress = earlier === undefined ? { position: 0 } : await earlier;
    const { position, failure } = progress;
    if (failure !== undefined && !isDeepStrictEqual(call, failure.call)) {
      next.resolve({ position, failure: { error: failure.error } });
      throw failure.error;
    }
    try {
      const result = await submit(call, keyAt(key, position));
      const isTaken = result.type === "rejected" && result.code === "QUORATE_KEY_REUSED";
      next.resolve({ position: isTaken ? position : position + 1 });
      return result;
    } catch (error) {
      next.resolve(isRefusal(error) ? progress : { position, failure: { error, call } });
      throw error;
    }
  }
}

/** A retry would be refused too, so such a call doesn't need a position. */
function isRefusal(error: unknown): boolean {
  if (!isQuorateError(error) || error.retryable) return false;
  // A call is aborted because its client left, which says nothing about the call itself.
  return error.outcome === "none" && error.code !== "QUORATE_ABORTED";
}

/** The first call keeps the client's key, so that it can also be retried with `@quorate/client`. */
function keyAt(key: string, position: number): string {
  return position === 0 ? key : derivedKey(key, position);
}
