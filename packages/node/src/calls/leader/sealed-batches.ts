// An effect batch is sealed when it takes no further calls. `BatchProposer` splits sealed batches
// into fragments, one for each log entry, and proposes them in order. `WaitingCallers` holds the
// results back until their batch is applied.

import { type EntryId, QuorateError } from "@quorate/contracts";
import { failureOf, outcomeUnknown } from "@quorate/raft/internal";
import { type EffectBatch, encodeEffectBatch } from "../format/effect-batch.ts";
import type { CachedResult } from "../format/cache-changes.ts";
import { type BatchName, FRAGMENT_HEADER_BYTES, isSameName } from "../format/entries.ts";
import type { Log } from "../log.ts";
import type { Submission } from "../submission.ts";

/**
 * Small enough for the default limits of every transport, so that any later leader can send it.
 * Sizes of values are often powers of two. Without the margin, their keys and results would need
 * one more entry.
 */
const MAX_FRAGMENT_BYTES = (512 + 16) * 1024;
/** The most bytes in flight. A large batch at once would exceed `maxUncommittedBytes`. */
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;

type EncodedFragment = {
  readonly name: BatchName;
  readonly entry: Uint8Array;
  readonly isLast: boolean;
};

/** Proposes the batches of one pipeline. An undo closes it. */
export class BatchProposer {
  readonly #log: Log;
  readonly #callers: WaitingCallers;
  readonly #onFailure: () => void;
  readonly #waiting: EncodedFragment[] = [];
  #inFlightBytes = 0;
  #isClosed = false;

  /** `onFailure` must undo the pipeline, because later batches build on the failed proposal. */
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
   * Stops proposing, and rejects the callers of each batch whose last fragment was not proposed.
   * Such a batch can never take effect.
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
      // `apply` of the call layer has already responded to the callers, unless it skipped the
      // batch.
      if (isLast) this.#callers.reject(name, dropped);
      this.#inFlightBytes -= sizeBytes;
      this.#proposeWaiting();
    };
    const onFailed = (error: unknown): void => {
      const failure = failureOf(error, "QUORATE_INVARIANT_VIOLATED");
      // If the outcome of an earlier fragment is unknown, the batch may still commit under the next
      // leader. The last fragment then decides.
      if (isLast || failure.outcome === "none") this.#callers.reject(name, () => failure);
      if (!this.#isClosed) this.#onFailure();
    };
    this.#log.propose(entry).then(onApplied, onFailed);
  }
}

export type WaitingCaller = {
  readonly submission: Submission;
  readonly completion: Uint8Array;
  /** For a duplicate, the first result. The caller receives the index and term of that result. */
  readonly first: CachedResult | undefined;
};

type CallersOfBatch = { readonly name: BatchName; readonly callers: readonly WaitingCaller[] };

/**
 * The callers of the sealed batches that are neither applied nor lost yet.
 *
 * Rejections and errors wait too, because they may depend on a pending write that never commits.
 *
 * The callers go on waiting after an undo. A batch that was proposed before a transfer of
 * leadership usually commits, and its callers then get a result instead of an unknown outcome.
 */
export class WaitingCallers {
  #batches: readonly CallersOfBatch[] = [];

  add(name: BatchName, callers: readonly WaitingCaller[]): void {
    this.#batches = [...this.#batches, { name, callers }];
  }

  /**
   * Responds to the callers of a batch that was applied. A committed proposal is not enough for
   * this, because a committed batch may be skipped.
   */
  resolve(name: BatchName, entryId: EntryId): void {
    for (const { submission, completion, first } of this.#take(name)) {
      const { index, term } = first ?? entryId;
      // A pending result has index 0 until its batch is confirmed. After an undo, that batch is
      // decoded from the log instead, so only the decoded copy of `first` gets the index. The
      // caller's next attempt finds that copy in the cache.
      if (index === 0) {
        submission.onFailure(outcomeUnknown("the leader changed before it resent the result"));
        continue;
      }
      submission.onResult({ index, term, completion, replayed: first !== undefined });
    }
  }

  /** Rejects the callers of a batch. Does nothing if they already have a response. */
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
  const message = "the call has run on writes that the log did not take, so it has no effect";
  return new QuorateError({ code: "QUORATE_PROPOSAL_DROPPED", message });
}
