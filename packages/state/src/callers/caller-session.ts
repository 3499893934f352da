// The client side of exactly-once calls (thesis 6.3). Assigns sequence numbers to a session's
// calls, and acknowledges their results so that the nodes can discard them.

import { check, schema } from "@quorate/contracts/adapter-kit";
import type { RequestId, Request, SessionName } from "../protocol/request.ts";

/** The leader's response to an `openSession` request. */
export type OpenedSession = SessionName & {
  /** How far a sequence number may run ahead of the oldest unacknowledged call. */
  readonly maxInFlight: number;
  /** The session expires after being idle for this long. */
  readonly timeoutMs: number;
};

const openedSchema = schema.object<OpenedSession>({
  session: schema.wholeNumber({ from: 1 }),
  secret: schema.text,
  maxInFlight: schema.wholeNumber({ from: 1 }),
  timeoutMs: schema.wholeNumber({ from: 1 }),
});

/**
 * A caller's open session. Get a sequence number for each call from `next`, reuse it for any
 * retries, and call `settle` when the call finishes.
 */
export class CallerSession {
  readonly timeoutMs: number;
  readonly maxInFlight: number;
  readonly #opened: OpenedSession;
  /**
   * Whether the caller is still waiting for each call's result, indexed by sequence number modulo
   * `maxInFlight`.
   */
  readonly #isWaiting: boolean[] = [];
  #oldest = 1;
  #next = 1;

  /** Throws `QUORATE_RESPONSE_INVALID` unless `result` is an `OpenedSession`. */
  constructor(result: unknown) {
    const hint = "make sure that clients and nodes are running compatible versions";
    check(openedSchema, { name: "session", value: result, hint, code: "QUORATE_RESPONSE_INVALID" });
    this.#opened = result as OpenedSession; // checked above
    this.timeoutMs = this.#opened.timeoutMs;
    this.maxInFlight = this.#opened.maxInFlight;
  }

  /**
   * Allocates a request ID for a new call. Returns undefined if its sequence number would be too
   * far ahead of the oldest unacknowledged call.
   */
  next(): RequestId | undefined {
    const { session, secret, maxInFlight } = this.#opened;
    const sequence = this.#next;
    if (sequence - this.#oldest >= maxInFlight) return undefined;
    this.#next += 1;
    this.#isWaiting[sequence % maxInFlight] = true;
    return { session, secret, sequence, acknowledgedBelow: this.#oldest };
  }

  /**
   * Returns the request ID to use for a retry, updated with the latest acknowledgement.
   *
   * The leader rejects calls while it's storing too many results. If the retries of those calls
   * carried a stale acknowledgement, it would never be able to discard the results and recover.
   */
  forRetry(requestId: RequestId): RequestId {
    if (requestId.acknowledgedBelow === this.#oldest) return requestId;
    return { ...requestId, acknowledgedBelow: this.#oldest };
  }

  /**
   * Allows the nodes to discard a call's result once it has arrived or is no longer needed.
   * Settling the same sequence number twice has no effect.
   */
  settle(sequence: number): void {
    const { maxInFlight } = this.#opened;
    // This call has already been acknowledged, and a newer call may have reused its slot.
    if (sequence < this.#oldest) return;
    this.#isWaiting[sequence % maxInFlight] = false;
    while (this.#oldest < this.#next && !this.#isWaiting[this.#oldest % maxInFlight]) {
      this.#oldest += 1;
    }
  }

  /** Builds the keep-alive request for an idle session, which also acknowledges its results. */
  keepRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "keepSession", session, secret, acknowledgedBelow: this.#oldest };
  }

  /** Builds the request that closes the session and discards its results. */
  closeRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "closeSession", session, secret };
  }
}
