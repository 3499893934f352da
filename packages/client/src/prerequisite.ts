// A request that has to succeed before other calls can be sent, such as opening a session.
// Concurrent calls all wait on the same request instead of each sending their own.

import { unwrap } from "@quorate/state/protocol";
import type { ClientCalls } from "./calls.ts";
import { type CallKind, PendingCall } from "./pending-call.ts";
import type { ClientRequest } from "./protocol/requests.ts";

type PrerequisiteParts = {
  readonly kind: CallKind;
  /** Builds the request. `timeoutMs` is how long the node has to respond. */
  readonly request: (timeoutMs: number) => ClientRequest;
  /** Called with the result before the waiting calls resume. */
  readonly onResult?: (value: unknown) => void;
};

export class Prerequisite {
  readonly #calls: ClientCalls;
  readonly #parts: PrerequisiteParts;
  #inFlight: PendingCall | undefined;
  /** Maps each waiting call to the callback that resumes it. */
  readonly #waiting = new Map<PendingCall, () => void>();

  constructor(calls: ClientCalls, parts: PrerequisiteParts) {
    this.#calls = calls;
    this.#parts = parts;
  }

  /**
   * Calls `retry` once the request succeeds, or fails `pending` with the request's error.
   *
   * `retry` is also called if the request times out before `pending` does, in which case it must
   * call `wait` again.
   */
  wait(pending: PendingCall, retry: () => void): void {
    this.#waiting.set(pending, retry);
    if (this.#inFlight === undefined) {
      this.#inFlight = new PendingCall(this.#calls, this.#parts.kind, {
        timeoutMs: pending.leftMs,
      });
      void this.#ask(this.#inFlight);
    }
    pending.waitsFor = this.#inFlight;
  }

  async #ask(call: PendingCall): Promise<void> {
    const { request, onResult } = this.#parts;
    let failure: unknown;
    try {
      const result = await call.send(request(Math.max(0, call.leftMs)));
      const value = unwrap(result);
      onResult?.(value);
    } catch (error) {
      failure = error;
    }
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    this.#inFlight = undefined;
    for (const [pending, retry] of waiting) {
      const hasMoreTime = pending.leftMs > 0 && call.leftMs <= 0;
      if (failure === undefined || hasMoreTime) retry();
      else pending.end(failure);
    }
  }
}
