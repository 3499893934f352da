// Handles the requests that a server submits on behalf of its clients. These are never retried or
// forwarded here, because the client does its own retries and follows the leader hint.

import { type Clock, type Outcome, QuorateError } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions, Proposed } from "@quorate/raft";
import { busy, type Operation, outcomeUnknown, Waiting } from "@quorate/raft/internal";
import type { TracedNode } from "@quorate/state/internal";
import {
  type CallResult,
  decodeCompletion,
  type Request,
  resultOf,
  TABLES,
} from "@quorate/state/protocol";
import { callsIn, type Destination, type EncodedResult, type Submission } from "../submission.ts";
import { leaderSpans } from "./leader-spans.ts";
import { SharedTimer, type Wakeable } from "./shared-timer.ts";

export type ClientOptions = CallOptions & {
  /**
   * Returns true once the client has stopped waiting. This is cheaper than creating an abort signal
   * per request.
   */
  readonly hasLeft?: (() => boolean) | undefined;
};

type RequestParts = Pick<ClientOptions, "hasLeft"> & {
  readonly layer: Destination;
  readonly timer: SharedTimer<ClientRequest>;
};

type Dependencies = {
  readonly node: TracedNode;
  readonly layer: Destination & { readonly leadingTerm?: number | undefined };
  readonly clock: Clock;
  readonly operation: Operation;
};

export class ClientRequests {
  readonly #dependencies: Dependencies;
  readonly #waiting: SharedTimer<ClientRequest>;
  #errorOfClose: ((outcome: Outcome) => QuorateError) | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#waiting = new SharedTimer(dependencies.clock);
  }

  /** Resolves with the committed result. Throws synchronously if the request can't be submitted. */
  submit(request: Request, options: ClientOptions | undefined): Promise<Proposed<CallResult>> {
    const { node, layer, clock, operation } = this.#dependencies;
    const rejection = this.#rejectionOf(request, options?.signal);
    if (rejection !== undefined) {
      operation.failed(rejection);
      throw rejection;
    }
    const caller = new Waiting<Proposed<CallResult>>(clock.now(), options, "unknown");
    caller.operation = operation;
    if (request.type === "call") caller.calls = callsIn(request);
    // Don't create spans on a follower. Redirecting a client to the leader is routine and shouldn't
    // show up in traces as an error.
    const spans = layer.leadingTerm === undefined ? undefined : leaderSpans(request, node);
    if (spans) caller.promise.then(({ result }) => spans.onResult(result), spans.onFailure);
    const parts = { layer, timer: this.#waiting, hasLeft: options?.hasLeft };
    layer.submit(new ClientRequest(request, caller, parts));
    return caller.promise;
  }

  /** Rejects all pending and future requests and cancels the timer. */
  close(errorOf: (outcome: Outcome) => QuorateError): void {
    this.#errorOfClose = errorOf;
    for (const request of this.#waiting.all()) {
      const outcome = this.#dependencies.layer.withdraw(request) ? "none" : "unknown";
      request.onFailure(errorOf(outcome));
    }
    this.#waiting.stop();
  }

  #rejectionOf(request: Request, signal: AbortSignal | undefined): QuorateError | undefined {
    if (this.#errorOfClose !== undefined) return this.#errorOfClose("none");
    if (signal?.aborted === true) return aborted(signal.reason, "none");
    if (request.type !== "call" || request.engine === TABLES) return undefined;
    // Keep clients away from the other engines, which assume that every request comes from a
    // trusted node.
    const { engine } = request;
    const message = `clients can only call the tables engine, but this request is for engine ${engine}`;
    return new QuorateError({ code: "QUORATE_INPUT_INVALID", reason: "malformedBytes", message });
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
    // Only drop calls when the client disconnects. A client closes its session right before
    // disconnecting, and that request still needs to run.
    this.#hasLeft = request.type === "call" ? hasLeft : undefined;
    this.#key = timer.add(this);
  }

  get isCancelled(): boolean {
    return this.#caller.isSettled || this.#hasLeft?.() === true;
  }

  onDropped(): void {
    this.onFailure(aborted(undefined, "none"));
  }

  onResult(encoded: EncodedResult): void {
    this.#timer.remove(this.#key);
    const result = resultOf(decodeCompletion(encoded.completion), encoded, encoded.replayed);
    this.#caller.resolve({ index: result.index, term: result.term, result });
  }

  onFailure(error: QuorateError): void {
    this.#timer.remove(this.#key);
    this.#caller.reject(error);
  }

  /**
   * Times out the request. If it's still queued, it's withdrawn and is guaranteed to have no
   * effect.
   */
  wake(): void {
    const message = `the call was not committed within ${this.#caller.timeoutMs} ms`;
    const isWithdrawn = this.#layer.withdraw(this);
    this.onFailure(isWithdrawn ? busy("calls") : outcomeUnknown(message));
  }
}
