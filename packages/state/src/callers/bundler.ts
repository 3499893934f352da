// Sends the calls that precede one microtask as one request, called a bundle. Otherwise each
// call would need its own sequence number, timer, message and stored result, which together cost
// more than running its command.
//
// Unlike a batch, a bundle is invisible to the user, and its calls stay independent. A call that
// cannot complete in its bundle is sent again on its own.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { encodeBundle, maxBundleCalls } from "../protocol/bundle.ts";
import { type Call, encodeBody } from "../protocol/call.ts";
import {
  type Completion,
  decodeCompletions,
  dependsOnRelease,
  errorOf,
} from "../protocol/completion.ts";
import { type CallRequest, traceparentsOf } from "../protocol/request.ts";
import { unwrap, type CallResult } from "../protocol/result.ts";

/** A single call or a bundle. The sender retries it until it has a result. */
export type OutgoingRequest = {
  /** The command of the first call, for error messages. */
  readonly path: string;
  readonly body: Uint8Array;
  readonly isBundle: boolean;
  /** True if an earlier attempt may have stopped a leader. See `PoisonMarks`. */
  readonly isRetry: boolean;
  readonly timeoutMs: number;
  readonly traceparents: CallRequest["traceparents"];
};

type WaitingCall = {
  readonly path: string;
  readonly body: Uint8Array;
  readonly traceparent: string | undefined;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
};

/** All calls of a bundle have the same timeout. */
type Bundle = {
  readonly calls: WaitingCall[];
  readonly timeoutMs: number;
  sizeBytes: number;
  /** The error that has prevented sending it. */
  failure?: unknown;
};

/** A call above this size is sent on its own, because bundling would save little of its cost. */
const MAX_BUNDLE_BYTES = 16 * 1024;
/** Limits the calls in flight. A session cannot do that, because it counts a bundle as one call. */
const MAX_CALLS = 10_000;
/**
 * The bytes of a bundled call are held twice. Beyond this many bytes in flight, further calls are
 * sent on their own.
 */
const MAX_BYTES = 4 * 1024 * 1024;

export class CallBundler {
  readonly #send: (request: OutgoingRequest) => Promise<CallResult>;
  readonly #clock: Pick<Clock, "now">;
  /** The bundle that collects calls until the next microtask. */
  #open: Bundle | undefined;
  #callsInFlight = 0;
  #bytesInFlight = 0;

  /** `send` must reject instead of throwing. */
  constructor(send: (request: OutgoingRequest) => Promise<CallResult>, clock: Pick<Clock, "now">) {
    this.#send = send;
    this.#clock = clock;
  }

  /**
   * Resolves with the result of the command. Throws `QUORATE_INPUT_INVALID/notPlainData` or
   * `QUORATE_BUSY`.
   */
  call(call: Call, timeoutMs: number, traceparent?: string): Promise<unknown> {
    if (this.#callsInFlight >= MAX_CALLS) throw tooManyCalls();
    const body = encodeBody(call);
    // This path keeps no reference to the body, so a rejected call frees its bytes at once. A loop
    // over many large calls would otherwise exhaust the memory before the first rejection arrives.
    if (body.length > MAX_BUNDLE_BYTES || this.#bytesInFlight > MAX_BYTES) {
      this.flush();
      const request = { path: call.path, body, isBundle: false, isRetry: false, timeoutMs };
      return this.#send({ ...request, traceparents: traceparentsOf(traceparent) }).then(unwrap);
    }
    const bundle = this.#bundleFor(body.length, timeoutMs);
    this.#callsInFlight += 1;
    this.#bytesInFlight += body.length;
    bundle.sizeBytes += body.length;
    return new Promise((resolve, reject) => {
      bundle.calls.push({ path: call.path, body, traceparent, resolve, reject });
    });
  }

  /** Sends the waiting calls now. Call it before any other request, so that the order is kept. */
  flush(): void {
    const bundle = this.#open;
    if (bundle === undefined) return;
    this.#open = undefined;
    const first = bundle.calls[0];
    if (first === undefined) return;
    try {
      if (bundle.calls.length === 1) {
        this.#sendAlone(first, bundle.timeoutMs, false);
      } else {
        this.#sendBundle(first.path, bundle).catch((error) => this.#rejectAll(bundle.calls, error));
      }
    } catch (error) {
      // The caller's stack has overflowed, and has no room to reject the calls. The microtask of
      // the bundle rejects them, or they would wait for ever.
      bundle.failure = error;
    }
  }

  #bundleFor(sizeBytes: number, timeoutMs: number): Bundle {
    const open = this.#open;
    const fits =
      open?.timeoutMs === timeoutMs &&
      open.calls.length < maxBundleCalls &&
      open.sizeBytes + sizeBytes <= MAX_BUNDLE_BYTES;
    if (fits) return open;
    this.flush();
    const bundle: Bundle = { calls: [], timeoutMs, sizeBytes: 0 };
    // This comes first, because it throws if the caller's stack overflows. A bundle that was
    // already open would then never be sent, and neither would the calls that join it.
    queueMicrotask(() => {
      if (open === undefined) this.flush();
      if (bundle.failure !== undefined) this.#rejectAll(bundle.calls, bundle.failure);
    });
    this.#open = bundle;
    return bundle;
  }

  async #sendBundle(path: string, { calls, timeoutMs }: Bundle): Promise<void> {
    const deadlineMs = this.#clock.now() + timeoutMs;
    const body = encodeBundle(calls.map((call) => call.body));
    const isTraced = calls.some((call) => call.traceparent !== undefined);
    const traceparents = isTraced ? calls.map((call) => call.traceparent) : undefined;
    const request = { path, body, isBundle: true, isRetry: false, timeoutMs, traceparents };
    let completions: readonly Completion[] = [];
    let isRetry = false;
    try {
      const result = await this.#send(request);
      completions = decodeCompletions(unwrap(result), 0);
      // A leader runs no call of a bundle that is a retry. One of the calls may have stopped the
      // previous leader, so each call is sent again on its own, marked as a retry.
      isRetry = completions.length === 0;
    } catch (error) {
      // A permanent error without effect, such as a missing permission, may concern only one call.
      // The calls are then sent on their own. Any other error is the result of all calls.
      const mayConcernOne = isQuorateError(error) && error.outcome === "none" && !error.retryable;
      if (!mayConcernOne) {
        this.#rejectAll(calls, error);
        return;
      }
    }
    for (const [position, call] of calls.entries()) {
      const completion = completions[position];
      if (completion === undefined || dependsOnRelease(completion)) {
        const remainingMs = Math.max(0, deadlineMs - this.#clock.now());
        this.#sendAlone(call, remainingMs, isRetry);
      } else {
        this.#settle(call, completion);
      }
    }
  }

  #sendAlone(call: WaitingCall, timeoutMs: number, isRetry: boolean): void {
    const { path, body } = call;
    const traceparents = traceparentsOf(call.traceparent);
    const sending = this.#send({ path, body, isBundle: false, isRetry, timeoutMs, traceparents });
    sending.then(
      (result) => this.#settle(call, result),
      (error: unknown) => this.#reject(call, error),
    );
  }

  #settle(call: WaitingCall, completion: Completion): void {
    if (completion.type === "rejected") {
      this.#reject(call, errorOf(completion));
      return;
    }
    this.#forget(call);
    call.resolve(completion.value);
  }

  #rejectAll(calls: readonly WaitingCall[], error: unknown): void {
    for (const call of calls) this.#reject(call, error);
  }

  #reject(call: WaitingCall, error: unknown): void {
    this.#forget(call);
    call.reject(error);
  }

  #forget({ body }: WaitingCall): void {
    this.#callsInFlight -= 1;
    this.#bytesInFlight -= body.length;
  }
}

function tooManyCalls(): QuorateError {
  const message = `${MAX_CALLS} calls are in flight`;
  const hint = "await some calls before you begin more";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint });
}
