// Implements a client-side watch as an async iterable. The watch fails over to another node if its
// node goes down, and only buffers the latest result.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { cancellable, rethrowAtCaller } from "@quorate/contracts/internal";
import { type Call, type Data, isSameData } from "@quorate/state";
import { copyData } from "@quorate/state/internal";
import { unwrap, decodeResult, encodeCall } from "@quorate/state/protocol";
import type { ClientCalls } from "./calls.ts";
import { isBadEndpoint } from "./endpoints.ts";
import { lost, type Receiver, type Sent } from "./links/link.ts";
import type { ClientWatchOptions, WatchStatus } from "./options.ts";
import { encodeRequest, markReadAsRetry } from "./protocol/requests.ts";

/** The minimum and maximum time to wait for a node's first result before trying the next node. */
const FIRST_RESULT = { minMs: 2000, maxMs: 16_000 };

/** A period during which no node is serving the watch. */
type Outage = {
  sinceMs: number;
  attempts: number;
  /** The number of attempts that timed out without any response. */
  silences: number;
  /** The most recent error from each endpoint. */
  readonly errors: Map<string, QuorateError>;
};

/**
 * A watch on a query. Its results reflect every write that was acknowledged before the first call
 * to `next`.
 */
export class QueryWatch implements Receiver {
  readonly #calls: ClientCalls;
  readonly #call: Call;
  readonly #options: ClientWatchOptions;
  readonly #query: Uint8Array;
  /**
   * The log index of the latest result. After a failover, the new node must have reached this index
   * so that results never go back in time.
   */
  #index: number;
  #latest: { readonly value: unknown } | undefined;
  #ending: { readonly error: unknown } | undefined;
  #changed = Promise.withResolvers<void>();
  #endpoint = "";
  #sent: Sent | undefined;
  #cancelTimer = (): void => {};
  /** Undefined while a node is serving the watch. */
  #outage: Outage | undefined;
  readonly #stop = (): void => this.#end(this.#calls.failure);

  constructor(calls: ClientCalls, call: Call, options: ClientWatchOptions) {
    this.#calls = calls;
    this.#call = call;
    this.#query = encodeCall(call);
    this.#options = options;
    this.#index = calls.lastIndex;
  }

  /** The most recent result. It's set before `onStatus` reports that the watch is current. */
  get latest(): unknown {
    return this.#latest?.value;
  }

  /**
   * Yields the current result, then a new result whenever it changes, until the signal is aborted
   * or the client is closed. Throws `QUORATE_CLUSTER_CHANGED` if the client reaches a different
   * cluster.
   */
  results(): AsyncGenerator {
    return cancellable((cancelled) => this.#results(cancelled));
  }

  async *#results(cancelled: AbortSignal): AsyncGenerator<unknown, void, undefined> {
    const { signal } = this.#options;
    const { watches, isClosed, failure } = this.#calls;
    if (signal?.aborted === true) return;
    if (failure !== undefined) rethrowAtCaller(failure);
    if (isClosed) return;
    watches.add(this.#stop);
    signal?.addEventListener("abort", this.#stop);
    cancelled.addEventListener("abort", () => this.#end(undefined));
    this.#ask();
    try {
      for (;;) {
        await this.#changed.promise;
        this.#changed = Promise.withResolvers();
        if (this.#ending?.error !== undefined) rethrowAtCaller(this.#ending.error);
        if (this.#ending !== undefined) return;
        // Yield a copy, because the consumer might mutate it and we need the original to compare
        // with the next result.
        yield copyData(this.#latest?.value);
      }
    } finally {
      this.#stop();
    }
  }

  onResponse(bytes: Uint8Array, clusterId: string | undefined): void {
    try {
      const result = decodeResult(bytes);
      this.#calls.checkCluster(clusterId, this.#endpoint);
      const value = unwrap(result);
      this.#cancelTimer();
      this.#outage = undefined;
      this.#index = result.index;
      // These casts are safe because `decodeResult` only returns `Data`.
      if (this.#latest === undefined || !isSameData(this.#latest.value as Data, value as Data)) {
        this.#latest = { value };
        this.#changed.resolve();
      }
      this.#report({ isCurrent: true });
    } catch (cause) {
      const fields = {
        code: "QUORATE_CLOSED",
        message: "the watch ended unexpectedly",
        hint: "start a new watch",
        cause,
      };
      this.onLost(isQuorateError(cause) ? cause : new QuorateError(fields));
    }
  }

  /** Backs off and then retries on the next node, unless no endpoint can serve the watch. */
  onLost(cause: QuorateError): void {
    if (this.#ending !== undefined) return;
    if (cause.code === "QUORATE_CLUSTER_CHANGED") {
      this.#calls.onClusterChanged(cause, this.#endpoint);
    }
    const { endpoints, watchRetries, watchStream } = this.#calls;
    const outage = this.#currentOutage();
    outage.errors.set(this.#endpoint, cause);
    const haveAllRefused = endpoints.order.every((each) => isRefusal(outage.errors.get(each)));
    if (isRefusal(cause) ? haveAllRefused : !cause.retryable) {
      this.#end(cause);
      return;
    }
    const { timeoutMs = Infinity } = this.#options;
    this.#leaveNode();
    endpoints.putLast(this.#endpoint);
    if (outage.attempts > 0) this.#calls.tryOtherConnection(this.#endpoint);
    const retry = (lateMs: number): void => {
      // The timer fires late if the device was asleep. We didn't try any nodes during that time, so
      // don't count it towards the timeout.
      outage.sinceMs += lateMs;
      this.#ask();
    };
    const { atMs, cancel } = watchRetries.add(retry, outage.attempts);
    this.#cancelTimer = cancel;
    outage.attempts += 1;
    if (atMs >= outage.sinceMs + timeoutMs) this.#end(watchLost(this.#call, timeoutMs, cause));
    else this.#report({ isCurrent: false, error: cause });
    watchStream.onWatchFailed(this.#endpoint, cause);
  }

  /**
   * Calls `onStatus`, catching any exception so that it only ends this watch and not the others on
   * the same connection.
   */
  #report(status: WatchStatus): void {
    try {
      this.#options.onStatus?.(status);
    } catch (error) {
      this.#end(error);
    }
  }

  #currentOutage(): Outage {
    const { clock } = this.#calls;
    this.#outage ??= { sinceMs: clock.now(), attempts: 0, silences: 0, errors: new Map() };
    return this.#outage;
  }

  #ask(): void {
    const { clock, endpoints, watchStream } = this.#calls;
    const first = encodeRequest({ type: "watch", call: this.#query, minIndex: this.#index });
    const outage = this.#currentOutage();
    // The query may have hung the previous node, so flag it as a retry to make the next node run it
    // with a time limit.
    const request = outage.attempts === 0 ? first : markReadAsRetry(first);
    // Double the timeout after each round without a response. If every node is slow, a fixed
    // timeout would abandon every attempt before its result arrived.
    const rounds = Math.floor(outage.silences / endpoints.order.length);
    const limitMs = Math.min(FIRST_RESULT.minMs * 2 ** rounds, FIRST_RESULT.maxMs);
    const silentAtMs = clock.now() + limitMs;
    this.#endpoint = watchStream.endpoint ?? endpoints.first(false);
    this.#cancelTimer = clock.schedule(silentAtMs, () => {
      outage.sinceMs += clock.now() - silentAtMs;
      outage.silences += 1;
      this.onLost(lost(this.#endpoint, `timed out after ${limitMs} ms`, "none"));
    });
    try {
      this.#sent = this.#calls.send(this.#endpoint, request, this);
    } catch (error) {
      // Sending throws if the client has too many watches or the platform doesn't support sockets.
      if (isQuorateError(error)) this.onLost(error);
      else this.#end(error);
    }
  }

  #leaveNode(): void {
    this.#cancelTimer();
    this.#sent?.discard();
  }

  #end(error: unknown): void {
    this.#ending ??= { error };
    // Clean up here rather than relying on the `finally` block in `results`, which won't run if the
    // consumer never calls `next` again.
    this.#calls.watches.delete(this.#stop);
    this.#options.signal?.removeEventListener("abort", this.#stop);
    this.#leaveNode();
    this.#changed.resolve();
  }
}

/** Wraps `onStatus` so that it's only called when `isCurrent` changes. */
export function changesOfStatus(
  onStatus: ClientWatchOptions["onStatus"],
): (status: WatchStatus) => void {
  let wasCurrent: boolean | undefined;
  return (status) => {
    if (status.isCurrent === wasCurrent) return;
    wasCurrent = status.isCurrent;
    onStatus?.(status);
  };
}

/** Returns true if asking the same endpoint again wouldn't help, although another might. */
function isRefusal(error: QuorateError | undefined): boolean {
  // Only this client can free up a place on its own connection.
  const isConnectionFull = error?.code === "QUORATE_BUSY" && "maxWatches" in error.details;
  return isConnectionFull || isBadEndpoint(error);
}

function watchLost({ path }: Call, timeoutMs: number, cause: QuorateError): QuorateError {
  const message =
    `lost the watch on ${path} because no node could serve it for ${timeoutMs} ms; last ` +
    `error: ${cause.message}`;
  const hint =
    "check that the nodes are running and the endpoints are correct, then start a new watch";
  return new QuorateError({ code: "QUORATE_UNREACHABLE", message, hint, cause, outcome: "none" });
}
