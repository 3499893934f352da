// Tracks a pending call until it completes, times out or is aborted.

import type { Outcome } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions } from "../api.ts";
import type { Operation } from "../monitor/measurements.ts";

/** The timeout for calls that don't set the `timeoutMs` option. */
export const DEFAULT_TIMEOUT_MS = 5_000;

/**
 * A pending call's promise, which settles at most once. It doesn't set a timer, so its owner must
 * check `deadlineMs`.
 */
export class Waiting<T> {
  readonly promise: Promise<T>;
  readonly timeoutMs: number;
  /** Measured on the node's clock. */
  deadlineMs: number;
  isSettled = false;
  /** The metric that records the call's outcome. */
  operation: Operation | undefined;
  /** How many calls to record in `operation`, since a bundle counts as more than one. */
  calls = 1;
  readonly #startMs: number;
  readonly #resolve: (value: T) => void;
  readonly #reject: (error: unknown) => void;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort: (() => void) | undefined;

  constructor(nowMs: number, options: CallOptions | undefined, outcomeIfAborted: Outcome) {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    this.promise = promise;
    this.#startMs = nowMs;
    this.#resolve = resolve;
    this.#reject = reject;
    this.timeoutMs = options?.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    this.deadlineMs = nowMs + this.timeoutMs;
    const signal = options?.signal;
    if (signal === undefined) return;
    this.#signal = signal;
    this.#onAbort = () => this.reject(aborted(signal.reason, outcomeIfAborted));
    signal.addEventListener("abort", this.#onAbort, { once: true });
  }

  resolve(value: T): void {
    if (!this.#settle()) return;
    this.operation?.succeeded(this.#startMs, this.calls);
    this.#resolve(value);
  }

  reject(error: unknown): void {
    if (!this.#settle()) return;
    this.operation?.failed(error, this.calls);
    this.#reject(error);
  }

  #settle(): boolean {
    if (this.isSettled) return false;
    this.isSettled = true;
    if (this.#onAbort !== undefined) this.#signal?.removeEventListener("abort", this.#onAbort);
    return true;
  }
}
