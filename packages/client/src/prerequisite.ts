// A request that must succeed before other calls can be sent, such as the request that opens a
// session. All waiting calls share one such request.

import { unwrap } from "@quorate/state/protocol";
import type { ClientCalls } from "./calls.ts";
import { type CallKind, PendingCall } from "./pending-call.ts";
import type { ClientRequest } from "./protocol/requests.ts";

type PrerequisiteParts = {
  readonly kind: CallKind;
  /** Returns the request. `timeoutMs` is how long a node may take to respond to it. */
  readonly request: (timeoutMs: number) => ClientRequest;
  /** Called before the waiting calls continue. */
  readonly onResult?: (value: unknown) => void;
};

export class Prerequisite {
  readonly #calls: ClientCalls;
  readonly #parts: PrerequisiteParts;
  #inFlight: PendingCall | undefined;
  /** The waiting calls, each with the function that continues it. */
  readonly #waiting = new Map<PendingCall, () => void>();

  constructor(calls: ClientCalls, parts: PrerequisiteParts) {
    this.#calls = calls;
    this.#parts = parts;
  }

  /**
   * Calls `retry` when the request succeeds, or ends `pending` with the error of the request.
   *
   * `retry` is also called if the request has timed out and `pending` has time left. It must then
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
