// Tracks a call from when the leader starts executing it until its completion is added to an effect
// batch. Most calls complete immediately, with two exceptions:
//
// - A bundle contains several bodies under one sequence number, and may take several turns to run.
// - A large call's effects may be spread over several batches.
//
// In both cases, the completion is logged in the batch that makes the effects visible. If it were
// logged earlier and the final batch were lost, a retry would report success for a call that never
// took effect.

import type { Engine, EngineRun } from "@quorate/state";
import { Encoder } from "@quorate/state/internal";
import { type CallRequest, encodeCompletion } from "@quorate/state/protocol";
import type { Submission } from "../submission.ts";

/** A call that's known not to be a duplicate. */
export type NewCall = {
  readonly submission: Submission;
  readonly request: CallRequest;
  readonly requestHash: number;
  readonly engine: Engine;
};

const writer = new Encoder();

export class RunningCall {
  readonly call: NewCall;
  /** The total size of the completions so far. */
  sizeBytes = 0;
  #bodies: readonly Uint8Array[];
  readonly #runs: EngineRun[] = [];

  constructor(call: NewCall, bodies: readonly Uint8Array[]) {
    this.call = call;
    this.#bodies = bodies;
  }

  /** The next body to execute, or undefined if they have all run. */
  get nextBody(): Uint8Array | undefined {
    return this.#bodies[this.#runs.length];
  }

  /** True once all of the call's remaining effects will be included in the open batch. */
  get isComplete(): boolean {
    return this.nextBody === undefined && !this.call.engine.hasBacklog;
  }

  /** Records the result of executing `nextBody`. */
  add(run: EngineRun): void {
    this.#runs.push(run);
    this.sizeBytes += run.completion.length;
  }

  /** Cuts a bundle short. The caller will resend the calls that didn't run. */
  skipRest(): void {
    this.#bodies = [];
  }

  /** Returns the completion for the request as a whole. */
  result(): Pick<EngineRun, "completion" | "dependsOnRelease"> {
    const single = this.call.request.isBundle ? undefined : this.#runs[0];
    if (single !== undefined) return single;
    for (const { completion } of this.#runs) writer.raw(completion);
    return { completion: encodeCompletion({ type: "ok", value: writer.takePooled() }) };
  }
}
