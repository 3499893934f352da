// The caller's part of the guarantee that each call takes effect once. It numbers the calls of a
// session, and acknowledges their results so that the nodes can discard them. Thesis 6.3.

import { check, schema } from "@quorate/contracts/adapter-kit";
import type { RequestId, Request, SessionName } from "../protocol/request.ts";

/** The leader's response to the request `openSession`. */
export type OpenedSession = SessionName & {
  /** How far a call may be ahead of the oldest call that is not acknowledged. */
  readonly maxInFlight: number;
  /** The session ends when it was not used for this long. */
  readonly timeoutMs: number;
};

const openedSchema = schema.object<OpenedSession>({
  session: schema.wholeNumber({ from: 1 }),
  secret: schema.text,
  maxInFlight: schema.wholeNumber({ from: 1 }),
  timeoutMs: schema.wholeNumber({ from: 1 }),
});

/**
 * An open session of a caller. Each call gets a number from `next`, and keeps that number when it
 * is retried. Call `settle` when the call has ended.
 */
export class CallerSession {
  readonly timeoutMs: number;
  readonly maxInFlight: number;
  readonly #opened: OpenedSession;
  /**
   * True while the caller still needs the result. The index is the call's number modulo
   * `maxInFlight`.
   */
  readonly #isWaiting: boolean[] = [];
  #oldest = 1;
  #next = 1;

  /** Throws `QUORATE_RESPONSE_INVALID` unless `result` is an `OpenedSession`. */
  constructor(result: unknown) {
    const hint = "use callers and nodes of compatible versions";
    check(openedSchema, { name: "session", value: result, hint, code: "QUORATE_RESPONSE_INVALID" });
    this.#opened = result as OpenedSession; // checked above
    this.timeoutMs = this.#opened.timeoutMs;
    this.maxInFlight = this.#opened.maxInFlight;
  }

  /**
   * Returns the number of a new call, or undefined if it would be too far ahead of the oldest call.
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
   * Returns the request id of a retried call with the latest acknowledgement.
   *
   * The leader rejects calls while it stores too many results. If the retries of those calls
   * carried an old acknowledgement, the leader would never discard the results.
   */
  forRetry(requestId: RequestId): RequestId {
    if (requestId.acknowledgedBelow === this.#oldest) return requestId;
    return { ...requestId, acknowledgedBelow: this.#oldest };
  }

  /**
   * Lets the nodes discard the result of a call, because it has arrived or is no longer needed. A
   * second call for the same number has no effect.
   */
  settle(sequence: number): void {
    const { maxInFlight } = this.#opened;
    // The call is already acknowledged, and a newer call may be using its index.
    if (sequence < this.#oldest) return;
    this.#isWaiting[sequence % maxInFlight] = false;
    while (this.#oldest < this.#next && !this.#isWaiting[this.#oldest % maxInFlight]) {
      this.#oldest += 1;
    }
  }

  /** Returns the request that keeps an idle session open and acknowledges its results. */
  keepRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "keepSession", session, secret, acknowledgedBelow: this.#oldest };
  }

  /** Returns the request that ends the session and discards its results. */
  closeRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "closeSession", session, secret };
  }
}
