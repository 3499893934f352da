// A call from the moment at which the leader begins it, until its completion is in an effect batch.
// Most calls are complete at once. Two things take longer:
//
// - A bundle has several bodies under one sequence number, and may need several turns.
// - The effects of a large call need several batches.
//
// One rule covers both: the completion is logged in the batch that makes the effects visible. If an
// earlier batch had it and the last one were lost, a retry would report a success without an
// effect.

import type { Engine, EngineRun } from "@quorate/state";
import { Encoder } from "@quorate/state/internal";
import { type CallRequest, encodeCompletion } from "@quorate/state/protocol";
import type { Submission } from "../submission.ts";

/** A call that is no duplicate. */
export type NewCall = {
  readonly submission: Submission;
  readonly request: CallRequest;
  readonly requestHash: number;
  readonly engine: Engine;
};

const writer = new Encoder();

export class RunningCall {
  readonly call: NewCall;
  /** The size of the completions so far. */
  sizeBytes = 0;
  #bodies: readonly Uint8Array[];
  readonly #runs: EngineRun[] = [];

  constructor(call: NewCall, bodies: readonly Uint8Array[]) {
    this.call = call;
    this.#bodies = bodies;
  }

  /** The body that runs next; undefined when all have run. */
  get nextBody(): Uint8Array | undefined {
    return this.#bodies[this.#runs.length];
  }

  /** True if the open batch gets the last of the effects. */
  get isComplete(): boolean {
    return this.nextBody === undefined && !this.call.engine.hasBacklog;
  }

  /** Records the run of `nextBody`. */
  add(run: EngineRun): void {
    this.#runs.push(run);
    this.sizeBytes += run.completion.length;
  }

  /** Ends a bundle early. Its caller sends the remaining calls again. */
  skipRest(): void {
    this.#bodies = [];
  }

  /** Returns the completion of the whole request. */
  result(): Pick<EngineRun, "completion" | "dependsOnRelease"> {
    const single = this.call.request.isBundle ? undefined : this.#runs[0];
    if (single !== undefined) return single;
    for (const { completion } of this.#runs) writer.raw(completion);
    return { completion: encodeCompletion({ type: "ok", value: writer.takePooled() }) };
  }
}
