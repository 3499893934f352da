// Sends the calls of one turn together. A number, a timer, a message and a kept answer for each
// call would cost more than running its command.
//
// The calls stay independent. If one cannot end within its bundle, it is sent again on its own.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { encodeBundle, maxBundleCalls } from "../protocol/bundle.ts";
import { type Call, encodeBody } from "../protocol/call.ts";
import { DataReader } from "../data/encoding.ts";
import { type CallOutcome, dependsOnRelease, errorOf, readOutcome } from "../protocol/outcome.ts";
import { answerOf, type CallResult } from "../protocol/result.ts";

/** One call or a bundle, which its sender repeats until it has a result. */
export type Shipment = {
  /** The command of the first call, for messages. */
  readonly path: string;
  readonly body: Uint8Array;
  readonly isBundle: boolean;
  /** True if the call may have stopped a leader: see `CallName`. */
  readonly isRetry: boolean;
  readonly timeoutMs: number;
};

type WaitingCall = {
  readonly path: string;
  readonly body: Uint8Array;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
};

/** The calls of a bundle have the same deadline. */
type Bundle = { readonly calls: WaitingCall[]; readonly timeoutMs: number; sizeBytes: number };

/** A larger call gains nothing from company. */
const MAX_BUNDLE_BYTES = 16 * 1024;
/** The window of a session counts a bundle as one call, so it does not limit their memory. */
const MAX_CALLS = 10_000;
/** The bytes of bundled calls are kept twice. Further calls are sent on their own. */
const MAX_BYTES = 4 * 1024 * 1024;

export class Bundler {
  readonly #send: (shipment: Shipment) => Promise<CallResult>;
  readonly #clock: Pick<Clock, "now">;
  #open: Bundle | undefined;
  #callsInFlight = 0;
  #bytesInFlight = 0;

  /** `send` must reject instead of throwing. */
  constructor(send: (shipment: Shipment) => Promise<CallResult>, clock: Pick<Clock, "now">) {
    this.#send = send;
    this.#clock = clock;
  }

  /** Resolves with the answer of the command. Throws `QUORATE_DATA_INVALID` or `QUORATE_BUSY`. */
  call(call: Call, timeoutMs: number): Promise<unknown> {
    if (this.#callsInFlight >= MAX_CALLS) throw tooManyCalls();
    const body = encodeBody(call);
    // If the sender refuses such a call, its bytes must be free at once. A loop over many large
    // calls would otherwise exhaust the memory before the first rejection arrives.
    if (body.length > MAX_BUNDLE_BYTES || this.#bytesInFlight > MAX_BYTES) {
      this.flush();
      const shipment = { path: call.path, body, isBundle: false, isRetry: false, timeoutMs };
      return this.#send(shipment).then(answerOf);
    }
    this.#callsInFlight += 1;
    this.#bytesInFlight += body.length;
    const bundle = this.#bundleFor(body.length, timeoutMs);
    bundle.sizeBytes += body.length;
    return new Promise((resolve, reject) => {
      bundle.calls.push({ path: call.path, body, resolve, reject });
    });
  }

  /** Sends the waiting calls now. Call it before any other request, so that the order is kept. */
  flush(): void {
    const bundle = this.#open;
    this.#open = undefined;
    const [first, second] = bundle?.calls ?? [];
    if (bundle === undefined || first === undefined) return;
    if (second === undefined) this.#sendAlone(first, bundle.timeoutMs, false);
    else void this.#sendBundle(first.path, bundle);
  }

  #bundleFor(sizeBytes: number, timeoutMs: number): Bundle {
    const open = this.#open;
    const fits =
      open?.timeoutMs === timeoutMs &&
      open.calls.length < maxBundleCalls &&
      open.sizeBytes + sizeBytes <= MAX_BUNDLE_BYTES;
    if (fits) return open;
    this.flush();
    const bundle = { calls: [], timeoutMs, sizeBytes: 0 };
    this.#open = bundle;
    if (open === undefined) queueMicrotask(() => this.flush());
    return bundle;
  }

  async #sendBundle(path: string, { calls, timeoutMs }: Bundle): Promise<void> {
    const deadlineMs = this.#clock.now() + timeoutMs;
    const body = encodeBundle(calls.map((call) => call.body));
    let outcomes: readonly CallOutcome[] = [];
    let isRetry = false;
    try {
      outcomes = outcomesOf(await this.#send({ path, body, isBundle: true, isRetry, timeoutMs }));
      // The leader runs no bundle that is a retry: each call needs its own precautions.
      isRetry = outcomes.length === 0;
    } catch (error) {
      // A lasting error without effect may concern only one call, such as a missing permission.
      if (!isQuorateError(error) || error.outcome === "unknown" || error.retryable) {
        for (const call of calls) this.#reject(call, error);
        return;
      }
    }
    for (const [position, call] of calls.entries()) {
      const outcome = outcomes[position];
      if (outcome !== undefined && !dependsOnRelease(outcome)) this.#settle(call, outcome);
      else this.#sendAlone(call, Math.max(0, deadlineMs - this.#clock.now()), isRetry);
    }
  }

  #sendAlone(call: WaitingCall, timeoutMs: number, isRetry: boolean): void {
    const { path, body } = call;
    const sending = this.#send({ path, body, isBundle: false, isRetry, timeoutMs });
    sending.then(
      (result) => this.#settle(call, result),
      (error: unknown) => this.#reject(call, error),
    );
  }

  #settle(call: WaitingCall, outcome: CallOutcome): void {
    if (outcome.type === "refused") return this.#reject(call, errorOf(outcome));
    this.#forget(call);
    call.resolve(outcome.answer);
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

function outcomesOf(result: CallResult): CallOutcome[] {
  if (result.type === "refused") throw errorOf(result);
  const outcomes: CallOutcome[] = [];
  // The calls have taken effect, so an error from here on must not let them be sent again.
  try {
    const reader = new DataReader(result.answer as Uint8Array); // the reader checks it
    while (!reader.isAtEnd) outcomes.push(readOutcome(reader));
  } catch (cause) {
    const message = "the answer to several calls cannot be read";
    throw new QuorateError({ code: "QUORATE_ANSWER_INVALID", message, outcome: "unknown", cause });
  }
  return outcomes;
}

function tooManyCalls(): QuorateError {
  const message = `${MAX_CALLS} calls are in flight`;
  const hint = "await some calls before you begin more";
  return new QuorateError({ code: "QUORATE_BUSY", message, hint });
}
