// A bundle while the leader runs it. A bundle is a request with several calls under one sequence
// number.
//
// The leader may end its turn between two of these calls. But it seals no batch until the bundle
// has ended, because the answer of the bundle and all its effects must commit together.

import { type CallRequest, DataWriter, encodeOutcome } from "@quorate/state/internal";
import type { Submission } from "../submission.ts";

const writer = new DataWriter();

export class RunningBundle {
  readonly submission: Submission;
  readonly request: CallRequest;
  readonly requestHash: number;
  /** The size of the outcomes so far. */
  sizeBytes = 0;
  readonly #bodies: readonly Uint8Array[];
  readonly #outcomes: Uint8Array[] = [];

  constructor(
    call: Pick<RunningBundle, "submission" | "request" | "requestHash">,
    bodies: readonly Uint8Array[],
  ) {
    this.submission = call.submission;
    this.request = call.request;
    this.requestHash = call.requestHash;
    this.#bodies = bodies;
  }

  /** The call that runs next; undefined when all have run. */
  get nextBody(): Uint8Array | undefined {
    return this.#bodies[this.#outcomes.length];
  }

  add(outcome: Uint8Array): void {
    this.#outcomes.push(outcome);
    this.sizeBytes += outcome.length;
  }

  /** Returns the outcome of the whole bundle. The caller repeats the calls that have not run. */
  finish(): Uint8Array {
    for (const outcome of this.#outcomes) writer.raw(outcome);
    return encodeOutcome({ type: "answered", answer: writer.takePooled() });
  }
}
