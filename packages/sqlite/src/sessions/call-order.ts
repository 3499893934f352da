// Lets the calls of one session take effect in their order, even if its caller does not await them.
// Reads that follow each other run together, and so do writes: see calls/write-sequence.ts.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";

/**
 * A call of the kind `alone` runs with no other call. So does a `command`, such as a pragma or
 * `BEGIN`, which also changes the meaning of later calls.
 */
export type Kind = "read" | "write" | "alone" | "command";

type Waiter = { readonly kind: Kind; readonly start: () => void };

export class CallOrder {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #isInTransaction: () => boolean;
  /** In the order of the calls. */
  readonly #waiting = new Set<Waiter>();
  #running = 0;
  #runningKind: Kind = "alone";
  /** The commands that wait or run. */
  #commandCount = 0;
  /** When a call has last ended for a reason other than a failure of the cluster. */
  #progressMs = -Infinity;

  constructor(clock: Clock, timeoutMs: number, isInTransaction: () => boolean) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#isInTransaction = isInTransaction;
  }

  async run<Value>(kind: Kind, call: () => Value | Promise<Value>): Promise<Value> {
    const calledMs = this.#clock.now();
    if (kind === "command") this.#commandCount += 1;
    await new Promise<void>((start) => {
      this.#waiting.add({ kind, start });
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
      if (kind === "command") this.#commandCount -= 1;
      this.#running -= 1;
      this.#startNext();
    }
  }

  /** Starts a read before the earlier calls, unless one of them could change its meaning. */
  overtake<Value>(read: () => Value | Promise<Value>): Promise<Value> {
    if (this.#commandCount > 0 || this.#isInTransaction()) return this.run("read", read);
    const result = new Promise<Value>((resolve) => resolve(read()));
    // The read also keeps its place, or it could see a later write.
    this.run("read", () => result).catch(() => {});
    return result;
  }

  #startNext(): void {
    for (const waiter of this.#waiting) {
      const isAlone = waiter.kind === "command" || this.#isInTransaction();
      const kind = isAlone ? "alone" : waiter.kind;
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
