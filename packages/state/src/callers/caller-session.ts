// The caller's half of "each call takes effect once": numbers the calls of a session, and
// acknowledges their answers. Thesis 6.3.

import { check, shape } from "@quorate/contracts/internal";
import type { NumberedCall, Request, SessionName } from "../protocol/request.ts";

/** The leader's answer to the request `openSession`. */
export type OpenedSession = SessionName & {
  /** How far a call may be ahead of the oldest one that was not acknowledged. */
  readonly maxInFlight: number;
  /** The session ends when it was not used for this long. */
  readonly timeoutMs: number;
};

const openedShape = shape.object<OpenedSession>({
  session: shape.wholeNumber({ from: 1 }),
  secret: shape.text,
  maxInFlight: shape.wholeNumber({ from: 1 }),
  timeoutMs: shape.wholeNumber({ from: 1 }),
});

/**
 * An open session of a caller. Each call gets a number from `next`, keeps it when it is repeated,
 * and calls `settle` at its end.
 */
export class CallerSession {
  readonly timeoutMs: number;
  readonly #opened: OpenedSession;
  /** By number modulo the window: true while the answer is still needed. */
  readonly #isWaiting: boolean[] = [];
  #oldest = 1;
  #next = 1;

  /** Throws `QUORATE_ANSWER_INVALID` unless `answer` is an `OpenedSession`. */
  constructor(answer: unknown) {
    const hint = "use callers and servers of compatible versions";
    check(openedShape, { name: "session", value: answer, hint, code: "QUORATE_ANSWER_INVALID" });
    this.#opened = answer as OpenedSession; // checked above
    this.timeoutMs = this.#opened.timeoutMs;
  }

  /** Returns the number of a new call, or undefined while too many calls wait for the oldest. */
  next(): NumberedCall | undefined {
    const { session, secret, maxInFlight } = this.#opened;
    const sequence = this.#next;
    if (sequence - this.#oldest >= maxInFlight) return undefined;
    this.#next += 1;
    this.#isWaiting[sequence % maxInFlight] = true;
    return { session, secret, sequence, acknowledgedBelow: this.#oldest };
  }

  /**
   * Returns the number of a repeated call with the present acknowledgement. Without it, calls that
   * were refused for lack of room would never release the answers that fill the room.
   */
  again(numbered: NumberedCall): NumberedCall {
    if (numbered.acknowledgedBelow === this.#oldest) return numbered;
    return { ...numbered, acknowledgedBelow: this.#oldest };
  }

  /** The answer has arrived, or is no longer needed: the servers may discard it. Idempotent. */
  settle(sequence: number): void {
    const { maxInFlight } = this.#opened;
    // The place of an older call may belong to another one by now.
    if (sequence < this.#oldest) return;
    this.#isWaiting[sequence % maxInFlight] = false;
    while (this.#oldest < this.#next && !this.#isWaiting[this.#oldest % maxInFlight]) {
      this.#oldest += 1;
    }
  }

  /** Returns the request that keeps an idle session and acknowledges its answers. */
  keepRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "keepSession", session, secret, acknowledgedBelow: this.#oldest };
  }

  /** Returns the request that ends the session and discards its answers. */
  closeRequest(): Request {
    const { session, secret } = this.#opened;
    return { type: "closeSession", session, secret };
  }
}
