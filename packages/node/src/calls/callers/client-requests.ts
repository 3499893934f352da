// The requests that a server submits for its clients. Each request is tried once, and only on this
// member. After a failure, the client repeats the request and follows the hint to the leader.

import type { Clock, Outcome, QuorateError } from "@quorate/contracts";
import type { CallOptions, Proposed } from "@quorate/raft";
import { aborted, busy, type Operation, outcomeUnknown, Waiting } from "@quorate/raft/internal";
import { type CallResult, decodeOutcome, type Request, resultOf } from "@quorate/state/internal";
import { callsIn, type Destination, type EncodedResult, type Submission } from "../submission.ts";
import { SharedTimer, type Wakeable } from "./shared-timer.ts";

export type ClientOptions = CallOptions & {
  /** Returns true once the client no longer waits. A signal for each request would cost more. */
  readonly hasLeft?: (() => boolean) | undefined;
};

type RequestParts = Pick<ClientOptions, "hasLeft"> & {
  readonly layer: Destination;
  readonly timer: SharedTimer<ClientRequest>;
};

export class ClientRequests {
  readonly #layer: Destination;
  readonly #clock: Clock;
  readonly #operation: Operation;
  readonly #waiting: SharedTimer<ClientRequest>;

  constructor(layer: Destination, clock: Clock, operation: Operation) {
    this.#layer = layer;
    this.#clock = clock;
    this.#operation = operation;
    this.#waiting = new SharedTimer(clock);
  }

  submit(request: Request, options: ClientOptions | undefined): Promise<Proposed<CallResult>> {
    const caller = new Waiting<Proposed<CallResult>>(this.#clock.now(), options, "unknown");
    caller.operation = this.#operation;
    if (request.type === "call") caller.calls = callsIn(request);
    const parts = { layer: this.#layer, timer: this.#waiting, hasLeft: options?.hasLeft };
    this.#layer.submit(new ClientRequest(request, caller, parts));
    return caller.promise;
  }

  /** Rejects all requests in flight, and cancels the timer. */
  close(errorOf: (outcome: Outcome) => QuorateError): void {
    for (const request of this.#waiting.all()) {
      const outcome = this.#layer.withdraw(request) ? "none" : "unknown";
      request.onFailure(errorOf(outcome));
    }
    this.#waiting.stop();
  }
}

class ClientRequest implements Submission, Wakeable {
  readonly request: Request;
  readonly wakeAtMs: number;
  readonly #layer: Destination;
  readonly #caller: Waiting<Proposed<CallResult>>;
  readonly #timer: SharedTimer<ClientRequest>;
  readonly #hasLeft: ClientOptions["hasLeft"];
  readonly #key: number;

  constructor(
    request: Request,
    caller: Waiting<Proposed<CallResult>>,
    { layer, timer, hasLeft }: RequestParts,
  ) {
    this.#layer = layer;
    this.request = request;
    this.wakeAtMs = caller.deadlineMs;
    this.#caller = caller;
    this.#timer = timer;
    // A client closes its session just before it leaves.
    this.#hasLeft = request.type === "call" ? hasLeft : undefined;
    this.#key = timer.add(this);
  }

  get isAbandoned(): boolean {
    return this.#caller.isSettled || this.#hasLeft?.() === true;
  }

  onDropped(): void {
    this.onFailure(aborted(undefined, "none"));
  }

  onResult(encoded: EncodedResult): void {
    this.#timer.remove(this.#key);
    const result = resultOf(decodeOutcome(encoded.outcome), encoded, encoded.replayed);
    this.#caller.resolve({ index: result.index, term: result.term, result });
  }

  onFailure(error: QuorateError): void {
    this.#timer.remove(this.#key);
    this.#caller.reject(error);
  }

  /** Called at the deadline. A request that is still queued is dropped, so it has no effect. */
  wake(): void {
    const message = `the call was not committed within ${this.#caller.timeoutMs} ms`;
    const isWithdrawn = this.#layer.withdraw(this);
    this.onFailure(isWithdrawn ? busy("calls") : outcomeUnknown(message));
  }
}
