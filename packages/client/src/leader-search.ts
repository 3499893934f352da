// Reuses the client's leader discovery and retry logic for requests that don't use the client
// protocol. The CLI relies on this for its JSON membership and leadership requests.

import { isQuorateError, type QuorateError } from "@quorate/contracts";
import { encodeResult } from "@quorate/state/protocol";
import { ClientCalls } from "./calls.ts";
import type { Receiver, Sent } from "./links/link.ts";
import { completeConnectOptions } from "./options.ts";
import { PendingCall } from "./pending-call.ts";
import type { EncodedRequest } from "./protocol/requests.ts";

/** A request that the caller sends itself, to whichever endpoints the search picks. */
export type LeaderSearch<Result> = {
  /** The name to use for the request in error messages. */
  readonly name: string;
  readonly endpoints: readonly string[];
  /**
   * True if the request has side effects, so it mustn't be retried after an attempt with an unknown
   * outcome.
   */
  readonly hasEffect: boolean;
  /** How long to keep starting new attempts, in ms. */
  readonly timeoutMs: number;
  /** How much longer to wait for an attempt that's still in flight after `timeoutMs`, in ms. */
  readonly graceMs: number;
  /**
   * Sends the request to one endpoint. If it throws a retryable `QuorateError`, the search may try
   * another.
   */
  readonly attempt: (endpoint: string, signal: AbortSignal) => Promise<Result>;
};

/**
 * Resolves with the result of the first successful attempt, or rejects with the same errors as a
 * client call.
 */
export async function searchLeader<Result>(search: LeaderSearch<Result>): Promise<Result> {
  const calls = new SearchCalls(search);
  try {
    return await calls.run();
  } finally {
    calls.close();
  }
}

/** Runs a single `PendingCall`, delegating each attempt to `LeaderSearch.attempt`. */
class SearchCalls<Result> extends ClientCalls {
  readonly #search: LeaderSearch<Result>;
  readonly #call: PendingCall;
  readonly #result = Promise.withResolvers<Result>();
  /**
   * The last error returned by a node, or a network error if no node has responded. Network errors
   * are less informative, so they never overwrite an earlier error.
   */
  #error: QuorateError | undefined;

  constructor(search: LeaderSearch<Result>) {
    super(completeConnectOptions({ endpoints: search.endpoints }));
    const { name, hasEffect, timeoutMs, graceMs } = search;
    const effect = hasEffect ? "each time" : "none";
    const kind = { name, effect, needsLeader: true, isForAnyCluster: true } as const;
    this.#search = search;
    this.#call = new PendingCall(this, kind, { timeoutMs: timeoutMs + graceMs });
  }

  async run(): Promise<Result> {
    // `PendingCall` needs a request in order to start. Our `send` override ignores it, so the type
    // doesn't matter.
    await this.#call.send({ type: "status" });
    return this.#result.promise;
  }

  override send(endpoint: string, _request: EncodedRequest, receiver: Receiver): Sent {
    // Don't start new attempts during the grace period. Throwing here fails the call with the last
    // error.
    if (this.#error !== undefined && this.#call.leftMs < this.#search.graceMs) throw this.#error;
    const discarding = new AbortController();
    void this.#attempt(endpoint, receiver, discarding.signal);
    return { discard: () => discarding.abort() };
  }

  async #attempt(endpoint: string, receiver: Receiver, signal: AbortSignal): Promise<void> {
    try {
      this.#result.resolve(await this.#search.attempt(endpoint, signal));
      const result = {
        type: "ok",
        value: null,
        index: 0,
        term: 0,
        replayed: false,
      } as const;
      receiver.onResponse(encodeResult(result), undefined);
    } catch (error) {
      if (!isQuorateError(error)) {
        this.#call.end(error);
        return;
      }
      if (this.#error === undefined || error.code !== "QUORATE_UNREACHABLE") this.#error = error;
      receiver.onLost(error);
    }
  }
}
