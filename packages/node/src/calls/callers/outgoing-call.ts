// One call of this member, through all of its attempts. It knows whether any of them may have taken
// effect.

import { type Outcome, QuorateError } from "@quorate/contracts";
import type {
  CallerSession,
  CallRequest,
  CallResult,
  NumberedCall,
  Request,
} from "@quorate/state/internal";
import { aborted, outcomeUnknown } from "../../errors.ts";
import { FIRST_ATTEMPT_MS, MAX_ATTEMPT_MS } from "../../raft/waiting.ts";
import type { Wakeable } from "./shared-timer.ts";
import type { ForwardedSubmission } from "./forwarding.ts";
import type { EncodedResult } from "../submission.ts";

/** The task of a call. Only `openSession` needs no session. */
export type Task =
  | Omit<CallRequest, "numbered">
  | { readonly type: "openSession" }
  | { readonly type: "keepSession" };

/** The part of `MemberCalls` that decides how a call continues. */
export type CallOwner = {
  send(call: OutgoingCall): void;
  onResult(call: OutgoingCall, result: EncodedResult, request: Request): void;
  onFailure(call: OutgoingCall, error: QuorateError): void;
  onDeadline(call: OutgoingCall): void;
  onEnd(call: OutgoingCall, error: QuorateError | undefined): void;
};

export class OutgoingCall implements Wakeable {
  readonly task: Task;
  readonly promise: Promise<CallResult>;
  readonly startMs: number;
  readonly deadlineMs: number;
  wakeAtMs: number;
  /** The key in the timer of the owner. */
  key = 0;
  isOver = false;
  session: CallerSession | undefined;
  numbered: NumberedCall | undefined;
  /** The number of failed attempts. */
  failures = 0;
  lastError: QuorateError | undefined;
  readonly #owner: CallOwner;
  readonly #resolve: (result: CallResult) => void;
  readonly #reject: (error: unknown) => void;
  readonly #signal: AbortSignal | undefined;
  /** The attempts under the present number. Those under an earlier one have no effect. */
  #attempts: readonly Attempt[] = [];
  #attemptMs = FIRST_ATTEMPT_MS;

  constructor(
    task: Task,
    owner: CallOwner,
    bounds: { startMs: number; timeoutMs: number; signal: AbortSignal | undefined },
  ) {
    const { promise, resolve, reject } = Promise.withResolvers<CallResult>();
    this.task = task;
    this.promise = promise;
    this.startMs = bounds.startMs;
    this.deadlineMs = bounds.startMs + bounds.timeoutMs;
    this.wakeAtMs = this.deadlineMs;
    this.#owner = owner;
    this.#resolve = resolve;
    this.#reject = reject;
    this.#signal = bounds.signal;
    this.#signal?.addEventListener("abort", this);
  }

  /** `unknown` if an attempt may have taken effect, or may still do so. */
  get outcome(): Outcome {
    const mayHaveEffect =
      this.task.type === "call" && this.#attempts.some((each) => each.mayHaveEffect);
    return mayHaveEffect ? "unknown" : "none";
  }

  /** True if this call may have stopped a leader, or have cost it the leadership. */
  get isRetry(): boolean {
    const wasDropped = this.lastError?.code === "QUORATE_PROPOSAL_DROPPED";
    return wasDropped || this.#attempts.some(({ mayHaveEffect }) => mayHaveEffect);
  }

  /** The number of attempts that have no answer, although a leader may have run them. */
  get lostAttempts(): number {
    return this.#attempts.filter((each) => each.mayHaveEffect && !each.isAnswered).length;
  }

  newAttempt(request: Request): Attempt {
    const attempt = new Attempt(this, request, this.#attemptMs);
    // Ended attempts without an effect decide nothing any more.
    const relevant = this.#attempts.filter((each) => each.mayHaveEffect || !each.isAnswered);
    this.#attempts = relevant.length === 0 ? [attempt] : [...relevant, attempt];
    this.wakeAtMs = this.deadlineMs;
    return attempt;
  }

  /** Gives up the number. Call it only if no attempt under that number can take effect. */
  dropNumber(): void {
    if (this.numbered !== undefined) this.session?.settle(this.numbered.sequence);
    this.session = undefined;
    this.numbered = undefined;
    this.#attempts = [];
  }

  isCurrent(attempt: Attempt): boolean {
    return !this.isOver && this.#attempts.at(-1) === attempt;
  }

  onResult(attempt: Attempt, result: EncodedResult): void {
    if (!this.isOver && this.#attempts.includes(attempt)) {
      this.#owner.onResult(this, result, attempt.request);
    }
  }

  onFailure(attempt: Attempt, error: QuorateError): void {
    if (!attempt.isAnswered) this.#attemptMs = Math.min(2 * this.#attemptMs, MAX_ATTEMPT_MS);
    if (this.isCurrent(attempt)) this.#owner.onFailure(this, error);
  }

  wake(nowMs: number): void {
    if (nowMs >= this.deadlineMs) this.#owner.onDeadline(this);
    else this.#owner.send(this);
  }

  /** The signal was aborted. The call itself is the listener, which saves a function. */
  handleEvent(): void {
    this.reject(aborted(this.#signal?.reason, this.outcome));
  }

  resolve(result: CallResult): void {
    if (this.#end(undefined)) this.#resolve(result);
  }

  /** Rejects with the outcome of all attempts together, whatever the outcome of `cause` is. */
  reject(cause: QuorateError): void {
    const error = withOutcome(cause, this.outcome);
    if (this.#end(error)) this.#reject(error);
  }

  #end(error: QuorateError | undefined): boolean {
    if (this.isOver) return false;
    this.isOver = true;
    this.#signal?.removeEventListener("abort", this);
    this.dropNumber();
    this.#owner.onEnd(this, error);
    return true;
  }
}

class Attempt implements ForwardedSubmission {
  readonly request: Request;
  readonly isOfMember = true;
  readonly timeoutMs: number;
  mayHaveEffect = false;
  isAnswered = false;
  readonly #call: OutgoingCall;

  constructor(call: OutgoingCall, request: Request, timeoutMs: number) {
    this.#call = call;
    this.request = request;
    this.timeoutMs = timeoutMs;
  }

  get isAbandoned(): boolean {
    return !this.#call.isCurrent(this);
  }

  onRun(): void {
    this.mayHaveEffect = true;
  }

  /** A result that ends the call tells its effect. No other result has an effect. */
  onResult(result: EncodedResult): void {
    this.isAnswered = true;
    this.mayHaveEffect = false;
    this.#call.onResult(this, result);
  }

  onFailure(error: QuorateError): void {
    this.isAnswered = true;
    this.onUnanswered(error);
  }

  onUnanswered(error: QuorateError): void {
    this.mayHaveEffect = error.outcome === "unknown";
    this.#call.onFailure(this, error);
  }
}

function withOutcome(cause: QuorateError, outcome: Outcome): QuorateError {
  if (cause.outcome === outcome) return cause;
  if (cause.code === "QUORATE_PROPOSAL_TIMEOUT") {
    const message = "no leader answered in time; the call has no effect";
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
  }
  if (outcome === "unknown" && cause.retryable) return outcomeUnknown(cause.message);
  const { code, message, hint, retryable, details } = cause;
  return new QuorateError({ code, message, hint, retryable, outcome, details, cause });
}
