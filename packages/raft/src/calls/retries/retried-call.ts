// A pending call that can be attempted more than once. The code that runs an attempt treats it like
// any other `Waiting`, and doesn't need to know that a rejection might lead to a retry.

import { isQuorateError, type Outcome, QuorateError } from "@quorate/contracts";
import { isLeaderChange } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { CallOptions } from "../../api.ts";
import { Waiting } from "../../callers/waiting.ts";
import type { Operation } from "../../monitor/measurements.ts";

/** Returns true if a call failed because of a leader change and certainly had no effect. */
export function isSafeToRetry(error: unknown): boolean {
  if (!isQuorateError(error) || error.outcome !== "none") return false;
  // A leader that is shutting down rejects the calls that were forwarded to it.
  return isLeaderChange(error) || error.code === "QUORATE_CLOSED";
}

export type NewCall<T> = {
  readonly options: CallOptions;
  readonly outcomeIfAborted: Outcome;
  /** The metric that records the call's final outcome. */
  readonly operation?: Operation | undefined;
  /** The size of the command, or 0 for a read. */
  readonly sizeBytes: number;
  /** Makes one attempt, which ends when it resolves or rejects `caller`. Must not throw. */
  readonly attempt: (caller: Waiting<T>) => void;
};

export type CallObserver<T> = {
  readonly onResolved: (call: RetriedCall<T>) => void;
  /** Returns true if the call will be retried, in which case its caller keeps waiting. */
  readonly onRejected: (call: RetriedCall<T>, error: unknown) => boolean;
};

type Attempt = { readonly term: number; readonly leaderId: NodeId | undefined };

export class RetriedCall<T> extends Waiting<T> {
  /** Calls are numbered in the order that they were made. */
  readonly sequence: number;
  readonly sizeBytes: number;
  /**
   * Retries end halfway through the timeout. If a proposal were sent just before its deadline, it
   * would time out with an unknown outcome, which is much harder to handle than a rejection.
   */
  readonly retryUntilMs: number;
  /** Where the latest attempt was sent. */
  attempted: Attempt | undefined;
  /** Why and when the latest attempt was rejected. */
  rejection: { readonly error: unknown; readonly atMs: number } | undefined;
  readonly #fullDeadlineMs: number;
  readonly #attempt: (caller: Waiting<T>) => void;
  readonly #observer: CallObserver<T>;

  constructor(call: NewCall<T>, sequence: number, nowMs: number, observer: CallObserver<T>) {
    super(nowMs, call.options, call.outcomeIfAborted);
    this.operation = call.operation;
    this.sequence = sequence;
    this.sizeBytes = call.sizeBytes;
    this.retryUntilMs = nowMs + this.timeoutMs / 2;
    this.#fullDeadlineMs = this.deadlineMs;
    this.#attempt = call.attempt;
    this.#observer = observer;
  }

  attempt(attempt: Attempt): void {
    this.attempted = attempt;
    // Reset the deadline, since a leader change may have shortened it during the previous attempt.
    this.deadlineMs = this.#fullDeadlineMs;
    this.#attempt(this);
  }

  /** Fails the call, with the error from its latest attempt if it has had one. */
  giveUp(): void {
    super.reject(this.rejection?.error ?? notSent());
  }

  override resolve(value: T): void {
    if (this.isSettled) return;
    this.#observer.onResolved(this);
    super.resolve(value);
  }

  override reject(error: unknown): void {
    if (this.isSettled) return;
    const willRetry = this.#observer.onRejected(this, error);
    if (!willRetry) super.reject(error);
  }
}

function notSent(): QuorateError {
  const message = "the proposal wasn't sent, because earlier ones were waiting for a leader change";
  return new QuorateError({ code: "QUORATE_NO_LEADER", message });
}
