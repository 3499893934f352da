// Sends the calls of one turn together. A number, a timer, a message and a kept answer for each
// call would cost more than running its command.
//
// The calls stay independent. If one cannot end within its bundle, it is sent again on its own.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { BundleWriter, decodeBundle, maxBundleCalls } from "./bundle.ts";
import { type Call, copyCallOrBatch } from "./call.ts";
import { DataReader } from "./encoding.ts";
import { type CallOutcome, dependsOnRelease, errorOf, readOutcome } from "./outcome.ts";
import { answerOf, type CallResult } from "./result.ts";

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
  readonly sizeBytes: number;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
};

/** The calls of a bundle have the same deadline. */
type Bundle = { readonly calls: WaitingCall[]; readonly timeoutMs: number };

/** A larger call gains nothing from company. */
const MAX_BUNDLE_BYTES = 16 * 1024;
/** The window of a session counts a bundle as one call, so it does not limit their memory. */
const MAX_CALLS = 10_000;
/** The bytes of bundled calls are kept twice. Further calls are sent on their own. */
const MAX_BYTES = 4 * 1024 * 1024;

export class Bundler {
  readonly #send: (shipment: Shipment) => Promise<CallResult>;
  readonly #clock: Pick<Clock, "now">;
  readonly #writer = new BundleWriter();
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
    const plain = copyCallOrBatch(call);
    const bundle = this.#bundleFor(timeoutMs);
    const sizeBytes = this.#writer.add(plain);
    // If the sender refuses such a call, its bytes must be free at once. A loop over many large
    // calls would otherwise exhaust the memory before the first rejection arrives.
    if (sizeBytes > MAX_BUNDLE_BYTES || this.#bytesInFlight > MAX_BYTES) {
      const body = this.#writer.takeLast();
      this.flush();
      const shipment = { path: call.path, body, isBundle: false, isRetry: false, timeoutMs };
      return this.#send(shipment).then(answerOf);
    }
    this.#callsInFlight += 1;
    this.#bytesInFlight += sizeBytes;
    return new Promise((resolve, reject) => {
      bundle.calls.push({ path: call.path, sizeBytes, resolve, reject });
    });
  }

  /** Sends the waiting calls now. Call it before any other request, so that the order is kept. */
  flush(): void {
    const bundle = this.#open;
    this.#open = undefined;
    const [first, second] = bundle?.calls ?? [];
    if (bundle === undefined || first === undefined) return;
    if (second !== undefined) return void this.#sendBundle(first.path, bundle);
    const body = this.#writer.takeLast();
    this.#sendAlone(first, { body, isRetry: false, timeoutMs: bundle.timeoutMs });
  }

  #bundleFor(timeoutMs: number): Bundle {
    const open = this.#open;
    const hasRoom =
      open?.timeoutMs === timeoutMs &&
      open.calls.length < maxBundleCalls &&
      this.#writer.sizeBytes < MAX_BUNDLE_BYTES;
    if (hasRoom) return open;
    this.flush();
    const bundle = { calls: [], timeoutMs };
    this.#open = bundle;
    if (open === undefined) queueMicrotask(() => this.flush());
    return bundle;
  }

  async #sendBundle(path: string, { calls, timeoutMs }: Bundle): Promise<void> {
    const deadlineMs = this.#clock.now() + timeoutMs;
    const body = this.#writer.take();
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
    const unfinished = new Map<number, WaitingCall>();
    calls.forEach((call, position) => {
      const outcome = outcomes[position];
      if (outcome === undefined || dependsOnRelease(outcome)) unfinished.set(position, call);
      else this.#settle(call, outcome);
    });
    if (unfinished.size === 0) return;
    const remainingMs = Math.max(0, deadlineMs - this.#clock.now());
    for (const [position, ownBody] of decodeBundle(body).entries()) {
      const call = unfinished.get(position);
      if (call === undefined) continue;
      this.#sendAlone(call, { body: ownBody, isRetry, timeoutMs: remainingMs });
    }
  }

  #sendAlone(call: WaitingCall, shipment: Omit<Shipment, "path" | "isBundle">): void {
    const { body, isRetry, timeoutMs } = shipment;
    const sending = this.#send({ path: call.path, body, isBundle: false, isRetry, timeoutMs });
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

  #forget({ sizeBytes }: WaitingCall): void {
    this.#callsInFlight -= 1;
    this.#bytesInFlight -= sizeBytes;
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
