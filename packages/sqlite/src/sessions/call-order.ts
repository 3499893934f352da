// Lets the calls of one session take effect in their order, even if its caller does not await them.
// Reads that follow each other run together, and so do writes: see calls/write-sequence.ts.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";

/** A call of the kind `alone` runs with no other call. */
export type Kind = "read" | "write" | "alone";

type Waiter = { readonly kindNow: () => Kind; readonly start: () => void };

export class CallOrder {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  /** In the order of the calls. */
  readonly #waiting = new Set<Waiter>();
  #running = 0;
  #runningKind: Kind = "alone";
  /** When a call has last ended for a reason other than a failure of the cluster. */
  #progressMs = -Infinity;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** `kindNow` is a function, because an earlier call may open a transaction. */
  async run<Value>(kindNow: () => Kind, call: () => Value | Promise<Value>): Promise<Value> {
    const calledMs = this.#clock.now();
    await new Promise<void>((start) => {
      this.#waiting.add({ kindNow, start });
      this.#startNext();
    });
    try {
      // Without a majority, the timeouts of all waiting calls would otherwise add up.
      const stalledMs = this.#clock.now() - Math.max(calledMs, this.#progressMs);
      if (stalledMs >= this.#timeoutMs) throw stalled(this.#timeoutMs);
      const value = await call();
      this.#progressMs = this.#clock.now();
      return value;
    } catch (error) {
      if (!isQuorateError(error)) this.#progressMs = this.#clock.now();
      throw error;
    } finally {
      this.#running -= 1;
      this.#startNext();
    }
  }

  #startNext(): void {
    for (const waiter of this.#waiting) {
      const kind = waiter.kindNow();
      if (this.#running > 0 && (kind === "alone" || kind !== this.#runningKind)) return;
      this.#waiting.delete(waiter);
      this.#running += 1;
      this.#runningKind = kind;
      waiter.start();
    }
  }
}

function stalled(timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `the earlier statements of this connection made no progress for ${timeoutMs} ms`,
    hint: "their errors name the cause; check that a majority of the nodes runs",
    outcome: "none",
  });
}
