// Holds back statements until this node has caught up after startup. Until then, the database file
// only reflects the last checkpoint, so a stale read could miss an entire table. A write could also
// run before the file given in the `from` option has been imported.

import { type Clock, QuorateError } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { withRemoval } from "@quorate/raft/internal";
import type { LeaderLink } from "./leader-link.ts";

export class StartGate {
  readonly #link: LeaderLink;
  readonly #clock: Clock;
  /** Kept in call order, so that writes run in the order they were issued. */
  readonly #waiting = new Set<PromiseWithResolvers<void>>();
  #isOpen = false;
  #failure: unknown;

  constructor(link: LeaderLink, clock: Clock) {
    this.#link = link;
    this.#clock = clock;
  }

  open(): void {
    this.#isOpen = true;
    for (const { resolve } of this.#waiting) resolve();
  }

  /** Rejects all waiting and future calls with the error that caused startup to fail. */
  fail(error: unknown): void {
    this.#failure = error;
    for (const { reject } of this.#waiting) reject(error);
  }

  /** Waits for the gate to open, then calls `run` with whatever is left of the timeout. */
  pass<Options extends CallOptions, Value>(
    options: Options,
    run: (remaining: Options) => Promise<Value>,
  ): Promise<Value> {
    if (this.#isOpen) return run(options);
    return this.#wait(options).then((timeoutMs) => run({ ...options, timeoutMs }));
  }

  /** Waits for the gate to open and returns the remaining timeout in milliseconds. */
  async #wait(options: CallOptions): Promise<number> {
    const { timeoutMs = Infinity, signal } = this.#link.boundsOf(options);
    if (this.#failure !== undefined) throw this.#failure;
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    const waiter = Promise.withResolvers<void>();
    const deadlineMs = this.#clock.now() + timeoutMs;
    const { raft } = this.#link.node;
    const onTimeout = () => waiter.reject(withRemoval(this.#notReady(timeoutMs), raft));
    const onAbort = () => waiter.reject(aborted(signal?.reason, "none"));
    const cancelTimer =
      timeoutMs < Infinity ? this.#clock.schedule(deadlineMs, onTimeout) : undefined;
    signal?.addEventListener("abort", onAbort);
    this.#waiting.add(waiter);
    try {
      await waiter.promise;
      return Math.max(0, Math.ceil(deadlineMs - this.#clock.now()));
    } finally {
      this.#waiting.delete(waiter);
      signal?.removeEventListener("abort", onAbort);
      cancelTimer?.();
    }
  }

  #notReady(timeoutMs: number): QuorateError {
    const { leaderId, conditions } = this.#link.node.raft.currentStatus();
    const condition = conditions.find(({ rejectsWrites }) => rejectsWrites);
    const hasLeader = leaderId !== undefined;
    const cause = hasLeader ? "it's still being created or copied" : "there is no known leader";
    return new QuorateError({
      code: hasLeader ? "QUORATE_MEMBER_BEHIND" : "QUORATE_NO_LEADER",
      message: `the database wasn't ready within ${timeoutMs} ms: ${condition?.detail ?? cause}`,
      hint:
        condition?.hint ??
        "check that the peers are running, then increase `timeoutMs`, or await `db.ready()` if " +
          "you use `openDatabase`",
      details: condition === undefined ? { option: "timeoutMs" } : {},
      retryable: true,
      outcome: "none",
    });
  }
}
