// Requests that a server passes on for its clients. They are tried once, and only on this member:
// the client repeats them, and follows the hint to the leader.

import type { Clock, Outcome, QuorateError } from "@quorate/contracts";
import { type CallResult, decodeOutcome, type Request, resultOf } from "@quorate/state/internal";
import type { CallOptions, Proposed } from "../../api.ts";
import { busy, outcomeUnknown } from "../../errors.ts";
import type { Operation } from "../../monitor/measurements.ts";
import { Waiting } from "../../raft/waiting.ts";
import { SharedTimer, type Wakeable } from "./shared-timer.ts";
import type { CallLayer } from "../call-layer.ts";
import { callsIn, type EncodedResult, type Submission } from "../submission.ts";

export class ClientRequests {
  readonly #layer: CallLayer;
  readonly #clock: Clock;
  readonly #operation: Operation;
  readonly #waiting: SharedTimer<ClientRequest>;

  constructor(layer: CallLayer, clock: Clock, operation: Operation) {
    this.#layer = layer;
    this.#clock = clock;
    this.#operation = operation;
    this.#waiting = new SharedTimer(clock);
  }

  submit(request: Request, options: CallOptions | undefined): Promise<Proposed<CallResult>> {
    const caller = new Waiting<Proposed<CallResult>>(this.#clock.now(), options, "unknown");
    caller.operation = this.#operation;
    if (request.type === "call") caller.calls = callsIn(request);
    this.#layer.submit(new ClientRequest(request, caller, this.#waiting));
    return caller.promise;
  }

  /** Ends all requests. */
  close(errorOf: (outcome: Outcome) => QuorateError): void {
    for (const each of this.#waiting.all()) {
      each.onFailure(errorOf(each.hasRun ? "unknown" : "none"));
    }
    this.#waiting.stop();
  }
}

class ClientRequest implements Submission, Wakeable {
  readonly request: Request;
  readonly wakeAtMs: number;
  hasRun = false;
  readonly #caller: Waiting<Proposed<CallResult>>;
  readonly #timer: SharedTimer<ClientRequest>;
  readonly #key: number;

  constructor(
    request: Request,
    caller: Waiting<Proposed<CallResult>>,
    timer: SharedTimer<ClientRequest>,
  ) {
    this.request = request;
    this.wakeAtMs = caller.deadlineMs;
    this.#caller = caller;
    this.#timer = timer;
    this.#key = timer.add(this);
  }

  get isAbandoned(): boolean {
    return this.#caller.isSettled;
  }

  onRun(): void {
    this.hasRun = true;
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

  wake(): void {
    const message = `the call was not committed within ${this.#caller.timeoutMs} ms`;
    this.onFailure(this.hasRun ? outcomeUnknown(message) : busy("calls"));
  }
}
