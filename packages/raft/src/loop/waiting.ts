// A call that waits for its result until a deadline or an abort.

import type { Outcome } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions } from "../api.ts";
import type { Operation } from "../monitor/measurements.ts";

/** The timeout of a call without the option `timeoutMs`. */
export const DEFAULT_TIMEOUT_MS = 5_000;

/** The promise of one call. It settles once. Its owner checks `deadlineMs`: it has no timer. */
export class Waiting<T> {
  readonly promise: Promise<T>;
  readonly timeoutMs: number;
  /** A time of the node's clock. */
  deadlineMs: number;
  isSettled = false;
  /** The measurement in which the end of the call is recorded. */
  operation: Operation | undefined;
  /** The number of calls that `operation` counts for it. A bundle counts as several calls. */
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
