// The caller's half of "each call takes effect once": numbers the calls of a session, and acknowledges answers. Thesis 6.3.

import { check, shape } from "@quorate/contracts/adapter-kit";
import { type CallName, encodeKeepSession } from "./entry.ts";
import { defaultStateLimits } from "./rules.ts";

/** The name of a numbered call. */
export type NumberedCall = Extract<CallName, { session: number }>;

/**
 * An open session of a caller. Each call gets a name from `next`, keeps it when it is repeated, and calls `settle` at its end.
 *
 * @example
 * const session = new CallerSession(opened); // the answer to `encodeOpenSession()`
 * const name = session.next();
 * const call = encodeCall({ path: "counters.add", input }, name); // send it until it is answered
 * session.settle(name.sequence);
 */
export class CallerSession {
  /** The index of the entry that opened the session. */
  readonly id: number;
  readonly #maxInFlight: number;
  /** By number modulo the window: whether the answer is still needed. */
  readonly #isWaiting: boolean[];
  #oldest = 1;
  #next = 1;

  /** `maxInFlight`: at most the limit of the same name on the servers. Default 10 000. */
  constructor(session: number, maxInFlight: number = defaultStateLimits.maxInFlight) {
    const hint = "give the limit of the servers, or less";
    check(shape.wholeNumber({ from: 1 }), { name: "maxInFlight", value: maxInFlight, hint });
    this.id = session;
    this.#maxInFlight = maxInFlight;
    this.#isWaiting = Array.from({ length: maxInFlight }, () => false);
  }

  /** Returns the name of a new call, or undefined while too many calls wait for the oldest one. */
  next(): NumberedCall | undefined {
    const sequence = this.#next;
    if (sequence - this.#oldest >= this.#maxInFlight) return undefined;
    this.#next += 1;
    this.#isWaiting[sequence % this.#maxInFlight] = true;
    return { session: this.id, sequence, acknowledgedBelow: this.#oldest };
  }

  /** The answer has arrived, or is no longer needed: the servers may discard it. Idempotent. */
  settle(sequence: number): void {
    // The place of an older call may belong to another one by now.
    if (sequence < this.#oldest) return;
    this.#isWaiting[sequence % this.#maxInFlight] = false;
    while (this.#oldest < this.#next && !this.#isWaiting[this.#oldest % this.#maxInFlight])
      this.#oldest += 1;
  }

  /** Returns the entry that keeps an idle session, to be sent several times within `sessionTimeoutMs`. */
  keepAlive(): Uint8Array {
    return encodeKeepSession(this.id, this.#oldest);
  }
}
