// Ensures that a session's calls take effect in the order they were made, even if the caller
// doesn't await them. Consecutive reads run concurrently, as do consecutive writes (see
// calls/write-sequence.ts).

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";

/**
 * `alone` and `command` calls never run concurrently with other calls. A `command`, such as a
 * pragma or `BEGIN`, can also change the meaning of the calls that follow it.
 */
export type Kind = "read" | "write" | "alone" | "command";

type Waiter = { readonly kind: Kind; readonly start: () => void };

export class CallOrder {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #isInTransaction: () => boolean;
  /** Calls that haven't started yet, in the order they were made. */
  readonly #waiting = new Set<Waiter>();
  #running = 0;
  #runningKind: Kind = "alone";
  /** The number of commands that are queued or running. */
  #commandCount = 0;
  /** The last time a call finished for any reason other than a cluster failure. */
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
      // Fail fast if the queue has been stalled for a full timeout. Otherwise, when there's no
      // quorum, each queued call would wait out its own timeout in turn.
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

  /** Starts a read ahead of the queued calls, unless one of them could change its meaning. */
  overtake<Value>(read: () => Value | Promise<Value>): Promise<Value> {
    if (this.#commandCount > 0 || this.#isInTransaction()) return this.run("read", read);
    const result = new Promise<Value>((resolve) => resolve(read()));
    // Also reserve the read's place in the queue, so that it can't observe a write that was issued
    // after it.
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
    message: `earlier statements on this connection made no progress for ${timeoutMs} ms`,
    hint:
      "see the errors from those statements for the cause, and check that a majority of nodes " +
      "are running",
    outcome: "none",
  });
}
