// The cluster stores one result per idempotency key, but a handler may make several calls for one
// request. So every call after the first gets a key that's derived from its position.
//
// The calls run one at a time, and the position only advances once a call has its own result. A
// retry therefore has to replay all the earlier calls, in order, before it can run a new one.
//
// Each call also tells the leader which request it belongs to. That lets the cluster refuse a
// different request before any of its calls run, and expire all of a request's results together.

import { isDeepStrictEqual } from "node:util";
import { isQuorateError } from "@quorate/contracts";
import { copyValue } from "@quorate/contracts/internal";
import type { Call } from "@quorate/state";
import {
  type CallBatch,
  type CallOrigin,
  type CallResult,
  errorOf,
  refusalIn,
} from "@quorate/state/protocol";
import { derivedKey } from "../access/authorization.ts";

export type Fingerprint = Pick<CallOrigin, "targetHash" | "bodyHash">;

export type CallKey = { readonly key: string; readonly origin: CallOrigin };

type Submit = (call: Call | CallBatch, key: CallKey) => Promise<CallResult>;

type Progress = {
  readonly position: number;
  /** Set if the latest call failed. No other call may take its position, or it couldn't be retried. */
  readonly failure?: { readonly error: unknown; readonly call?: Call | CallBatch };
};

/** The calls that one request makes with an idempotency key. */
export class KeyedCalls {
  /** There can be several keys if middleware changes the header. */
  readonly #progress = new Map<string, Promise<Progress>>();
  readonly #fingerprint: Promise<Fingerprint>;

  constructor(fingerprint: Promise<Fingerprint>) {
    this.#fingerprint = fingerprint;
  }

  /**
   * Waits for the earlier calls with this key, and then submits the call with its own key. Once a
   * call has failed, the handler may repeat it, but any other call rejects with the same error.
   */
  async run(given: Call | CallBatch, key: string, submit: Submit): Promise<CallResult> {
    // The handler could change the input while the call is waiting.
    const call = copyValue(given);
    const earlier = this.#progress.get(key);
    const next = Promise.withResolvers<Progress>();
    this.#progress.set(key, next.promise);
    const progress: Progress = earlier === undefined ? { position: 0 } : await earlier;
    const { position, failure } = progress;
    if (failure !== undefined && !isDeepStrictEqual(call, failure.call)) {
      next.resolve({ position, failure: { error: failure.error } });
      throw failure.error;
    }
    try {
      const result = await submit(call, keyAt(key, position, await this.#fingerprint));
      next.resolve(progressAfter(result, call, position));
      return result;
    } catch (error) {
      next.resolve(isPermanent(error) ? progress : { position, failure: { error, call } });
      throw error;
    }
  }
}

function progressAfter(result: CallResult, call: Call | CallBatch, position: number): Progress {
  if (result.type === "rejected" && result.code === "QUORATE_KEY_REUSED") return { position };
  // Earlier releases stored their refusals, which then have a position like any other result.
  const refusal = result.replayed ? undefined : refusalIn(result, "calls" in call);
  if (refusal === undefined) return { position: position + 1 };
  return { position, failure: { error: errorOf(refusal), call } };
}

/** A retry would fail in the same way, so such a call doesn't need a position. */
function isPermanent(error: unknown): boolean {
  if (!isQuorateError(error) || error.retryable) return false;
  // A call is aborted because its client left, which says nothing about the call itself.
  return error.outcome === "none" && error.code !== "QUORATE_ABORTED";
}

/** The first call keeps the client's key, so that it can also be retried with `@quorate/client`. */
function keyAt(key: string, position: number, fingerprint: Fingerprint): CallKey {
  if (position === 0) return { key, origin: fingerprint };
  return { key: derivedKey(key, position), origin: { ...fingerprint, firstKey: key } };
}
