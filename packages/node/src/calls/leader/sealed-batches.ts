// Handles effect batches after they're *sealed*, i.e. closed to further calls. `BatchProposer`
// splits each batch into fragments, one per log entry, and proposes them in order. `WaitingCallers`
// holds back each response until its batch has been applied.

import { type EntryId, QuorateError } from "@quorate/contracts";
import { failureOf, outcomeUnknown } from "@quorate/raft/internal";
import { type EffectBatch, encodeEffectBatch } from "../format/effect-batch.ts";
import type { CachedResult } from "../format/cache-changes.ts";
import { type BatchName, FRAGMENT_HEADER_BYTES, isSameName } from "../format/entries.ts";
import type { Log } from "../log.ts";
import type { Submission } from "../submission.ts";

/**
 * Fragments are small enough for every transport's default limits, so that any future leader can
 * replicate them. The extra 16 KiB is there because value sizes are often powers of two, and the
 * accompanying keys and results would otherwise spill into another entry.
 */
const MAX_FRAGMENT_BYTES = (512 + 16) * 1024;
/**
 * The maximum number of bytes in flight. Proposing a large batch all at once would exceed
 * `maxUncommittedBytes`.
 */
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;

type EncodedFragment = {
  readonly name: BatchName;
  readonly entry: Uint8Array;
  readonly isLast: boolean;
};

/** Proposes the batches from a single pipeline, and is closed when that pipeline is undone. */
export class BatchProposer {
  readonly #log: Log;
  readonly #callers: WaitingCallers;
  readonly #onFailure: () => void;
  readonly #waiting: EncodedFragment[] = [];
  #inFlightBytes = 0;
  #isClosed = false;

  /** `onFailure` must undo the pipeline, because later batches depend on the one that failed. */
  constructor(log: Log, callers: WaitingCallers, onFailure: () => void) {
    this.#log = log;
    this.#callers = callers;
    this.#onFailure = onFailure;
  }

  send(batch: EffectBatch): void {
    const { maxCommandBytes, maxUncommittedBytes } = this.#log;
    const roomBytes = Math.min(maxCommandBytes, maxUncommittedBytes) - FRAGMENT_HEADER_BYTES;
    const fragmentBytes = Math.max(1, Math.min(MAX_FRAGMENT_BYTES, roomBytes));
    const entries = encodeEffectBatch(batch, fragmentBytes);
    for (const entry of entries) {
      this.#waiting.push({ name: batch.name, entry, isLast: entry === entries.at(-1) });
    }
    this.#proposeWaiting();
  }

  /**
   * Stops proposing. Any batch whose last fragment hasn't been proposed can never take effect, so
   * its callers are rejected.
   */
  close(): void {
    this.#isClosed = true;
    for (const { name } of this.#waiting.splice(0)) this.#callers.reject(name, dropped);
  }

  #proposeWaiting(): void {
    const windowBytes = Math.min(MAX_WINDOW_BYTES, this.#log.maxUncommittedBytes / 2);
    for (let fragment = this.#waiting[0]; fragment !== undefined; fragment = this.#waiting[0]) {
      const isFull =
        this.#inFlightBytes > 0 && this.#inFlightBytes + fragment.entry.length > windowBytes;
      if (isFull) return;
      this.#waiting.shift();
      this.#propose(fragment);
    }
  }

  #propose({ name, entry, isLast }: EncodedFragment): void {
    const sizeBytes = entry.length;
    this.#inFlightBytes += sizeBytes;
    const onApplied = (): void => {
      // `CallLayer.apply` has already responded to the callers unless it skipped the batch, so this
      // only rejects the callers of a skipped batch.
      if (isLast) this.#callers.reject(name, dropped);
      this.#inFlightBytes -= sizeBytes;
      this.#proposeWaiting();
    };
    const onFailed = (error: unknown): void => {
      const failure = failureOf(error, "QUORATE_INVARIANT_VIOLATED");
      // If an earlier fragment's outcome is unknown, the batch may still commit under the next
      // leader, so wait for the outcome of the last fragment before rejecting the callers.
      if (isLast || failure.outcome === "none") this.#callers.reject(name, () => failure);
      if (!this.#isClosed) this.#onFailure();
    };
    this.#log.propose(entry).then(onApplied, onFailed);
  }
}

export type WaitingCaller = {
  readonly submission: Submission;
  readonly completion: Uint8Array;
  /**
   * If the call is a duplicate, the original result, whose index and term are reported to the
   * caller.
   */
  readonly first: CachedResult | undefined;
  /** True if `first` was found by the call's idempotency key. */
  readonly isByKey?: boolean;
};

type CallersOfBatch = { readonly name: BatchName; readonly callers: readonly WaitingCaller[] };

/**
 * Holds the callers of sealed batches until each batch is either applied or lost.
 *
 * Rejections and errors are held back too, because they may depend on a pending write that never
 * commits.
 *
 * Callers keep waiting after an undo. A batch proposed just before a leadership transfer usually
 * still commits, so this gives them a real result instead of an unknown outcome.
 */
export class WaitingCallers {
  #batches: readonly CallersOfBatch[] = [];

  add(name: BatchName, callers: readonly WaitingCaller[]): void {
    this.#batches = [...this.#batches, { name, callers }];
  }

  /**
   * Responds to the callers of a batch once it has been applied. It isn't enough for the proposal
   * to commit, because a committed batch can still be skipped.
   */
  resolve(name: BatchName, entryId: EntryId): void {
    for (const { submission, completion, first, isByKey = false } of this.#take(name)) {
      const { index, term } = first ?? entryId;
      // A pending result has index 0 until its batch is confirmed. After an undo, the batch is
      // decoded from the log instead, so the index is set on the decoded copy and never on `first`.
      // Make the caller retry, which will find that copy in the cache.
      if (index === 0) {
        submission.onFailure(
          outcomeUnknown("leadership changed before the original result could be resent"),
        );
        continue;
      }
      submission.onResult({ index, term, completion, replayed: first !== undefined, isByKey });
    }
  }

  /** Rejects a batch's callers, unless they've already been sent a response. */
  reject(name: BatchName, makeError: () => QuorateError): void {
    const callers = this.#take(name);
    if (callers.length === 0) return;
    const error = makeError();
    for (const { submission } of callers) submission.onFailure(error);
  }

  #take(name: BatchName): readonly WaitingCaller[] {
    const batch = this.#batches.find((each) => isSameName(each.name, name));
    if (batch === undefined) return [];
    this.#batches = this.#batches.filter((each) => each !== batch);
    return batch.callers;
  }
}

function dropped(): QuorateError {
  const message = "the call had no effect because it depended on writes that were never committed";
  return new QuorateError({ code: "QUORATE_PROPOSAL_DROPPED", message });
}
