// The answers that wait for their batch. Refusals and errors wait too: they may rest on a pending
// write that is lost.

import type { QuorateError } from "@quorate/contracts";
import type { Place } from "@quorate/state";
import { outcomeUnknown } from "../errors.ts";
import type { KeptAnswer } from "./answer-changes.ts";
import { type BatchName, isSameName } from "./entries.ts";
import type { Submission } from "./submission.ts";

export type HeldAnswer = {
  readonly submission: Submission;
  readonly outcome: Uint8Array;
  /** Present for a repetition: the first answer, whose place in the log the caller gets again. */
  readonly first: KeptAnswer | undefined;
};

type HeldBatch = { readonly name: BatchName; readonly answers: readonly HeldAnswer[] };

/**
 * The sealed batches of this member that the log has not decided yet.
 *
 * They outlast an undo. A batch that was proposed before a transfer of leadership usually commits,
 * and its callers should not have to deal with an unknown outcome.
 */
export class HeldAnswers {
  #batches: readonly HeldBatch[] = [];

  hold(name: BatchName, answers: readonly HeldAnswer[]): void {
    this.#batches = [...this.#batches, { name, answers }];
  }

  /** The batch was applied. Its committed proposal would prove nothing: it may be skipped. */
  release(name: BatchName, place: Place): void {
    for (const { submission, outcome, first } of this.#take(name)) {
      const { index, term } = first ?? place;
      // After an undo, the first answer is committed as a copy. A further repetition finds it.
      if (index === 0) {
        submission.onFailure(outcomeUnknown("the leader changed before it repeated the answer"));
        continue;
      }
      submission.onResult({ index, term, outcome, replayed: first !== undefined });
    }
  }

  /** Ends the calls of a batch, unless it was applied. */
  fail(name: BatchName, makeError: () => QuorateError): void {
    const answers = this.#take(name);
    if (answers.length === 0) return;
    const error = makeError();
    for (const { submission } of answers) submission.onFailure(error);
  }

  #take(name: BatchName): readonly HeldAnswer[] {
    const batch = this.#batches.find((each) => isSameName(each.name, name));
    if (batch === undefined) return [];
    this.#batches = this.#batches.filter((each) => each !== batch);
    return batch.answers;
  }
}
