// Finds the leader as a client does, but for requests of another protocol. The command line sends
// its JSON requests about members and leadership this way.

import { isQuorateError, type QuorateError } from "@quorate/contracts";
import { encodeResult } from "@quorate/state/protocol";
import { ClientCalls } from "./calls.ts";
import type { Receiver, Sent } from "./links/link.ts";
import { completeConnectOptions } from "./options.ts";
import { PendingCall } from "./pending-call.ts";
import type { EncodedRequest } from "./protocol/requests.ts";

/** A request that the caller sends itself, to the endpoints that the search selects. */
export type LeaderSearch<Result> = {
  /** Names the request in errors. */
  readonly name: string;
  readonly endpoints: readonly string[];
  /** True if the request must not be retried after an attempt that may have taken effect. */
  readonly hasEffect: boolean;
  /** No attempt begins after this time, in ms. */
  readonly timeoutMs: number;
  /** The additional time for an attempt that is in flight after `timeoutMs`, in ms. */
  readonly graceMs: number;
  /** Makes one attempt. After a retryable `QuorateError`, the search may try another endpoint. */
  readonly attempt: (endpoint: string, signal: AbortSignal) => Promise<Result>;
};

/** Resolves with the result of the first attempt that succeeds. Rejects like a call of a client. */
export async function searchLeader<Result>(search: LeaderSearch<Result>): Promise<Result> {
  const calls = new SearchCalls(search);
  try {
    return await calls.run();
  } finally {
    calls.close();
  }
}

/** Runs a single `PendingCall`, and passes each of its attempts to `LeaderSearch.attempt`. */
class SearchCalls<Result> extends ClientCalls {
  readonly #search: LeaderSearch<Result>;
  readonly #call: PendingCall;
  readonly #result = Promise.withResolvers<Result>();
  /** The last error of a node, or else the last error of the network. */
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
    // The call needs a request to begin. `send` ignores the request, so any type will do.
    await this.#call.send({ type: "status" });
    return this.#result.promise;
  }

  override send(endpoint: string, _request: EncodedRequest, receiver: Receiver): Sent {
    // The call ends with an error that `send` throws.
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
