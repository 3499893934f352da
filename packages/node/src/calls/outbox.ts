// Proposes the parts of sealed batches in order. A large batch at once would exceed the limit of
// uncommitted entries, so only a window of its parts is in flight.

import { QuorateError } from "@quorate/contracts";
import { failureOf } from "../errors.ts";
import { type Batch, encodeBatch } from "./batch.ts";
import { type BatchName, PART_HEADER_BYTES } from "./entries.ts";
import type { HeldAnswers } from "./held-answers.ts";
import type { Log } from "./log.ts";

/** Small enough for the default limits of every transport, whichever member forwards the entry. */
const MAX_PART_BYTES = 512 * 1024;
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;

type EncodedPart = {
  readonly name: BatchName;
  readonly entry: Uint8Array;
  readonly isLast: boolean;
};

export class Outbox {
  readonly #log: Log;
  readonly #held: HeldAnswers;
  readonly #onFailure: () => void;
  readonly #waiting: EncodedPart[] = [];
  #inFlightBytes = 0;
  #isClosed = false;

  /** `onFailure` is called when a proposal has failed: later batches build on a doubtful one. */
  constructor(log: Log, held: HeldAnswers, onFailure: () => void) {
    this.#log = log;
    this.#held = held;
    this.#onFailure = onFailure;
  }

  send(batch: Batch): void {
    const { maxCommandBytes, maxUncommittedBytes } = this.#log;
    const roomBytes = Math.min(maxCommandBytes, maxUncommittedBytes) - PART_HEADER_BYTES;
    const partBytes = Math.max(1, Math.min(MAX_PART_BYTES, roomBytes));
    const entries = encodeBatch(batch, partBytes);
    for (const entry of entries) {
      this.#waiting.push({ name: batch.name, entry, isLast: entry === entries.at(-1) });
    }
    this.#proposeWaiting();
  }

  /** Proposes nothing more. A batch whose last part was not proposed can never take effect. */
  close(): void {
    this.#isClosed = true;
    for (const { name, isLast } of this.#waiting.splice(0)) {
      if (isLast) this.#held.fail(name, dropped);
    }
  }

  #proposeWaiting(): void {
    const windowBytes = Math.min(MAX_WINDOW_BYTES, this.#log.maxUncommittedBytes / 2);
    for (let part = this.#waiting[0]; part !== undefined; part = this.#waiting[0]) {
      const isFull =
        this.#inFlightBytes > 0 && this.#inFlightBytes + part.entry.length > windowBytes;
      if (isFull) return;
      this.#waiting.shift();
      this.#propose(part);
    }
  }

  #propose({ name, entry, isLast }: EncodedPart): void {
    const sizeBytes = entry.length;
    this.#inFlightBytes += sizeBytes;
    const onApplied = (): void => {
      // Applying the batch has released its answers. If they are still held, it was skipped.
      if (isLast) this.#held.fail(name, dropped);
      this.#inFlightBytes -= sizeBytes;
      this.#proposeWaiting();
    };
    const onFailed = (error: unknown): void => {
      const failure = failureOf(error, "QUORATE_INVARIANT_VIOLATED");
      // If the outcome of the last part is unknown, the batch may commit under the next leader.
      if (isLast || failure.outcome === "none") this.#held.fail(name, () => failure);
      if (!this.#isClosed) this.#onFailure();
    };
    this.#log.propose(entry).then(onApplied, onFailed);
  }
}

function dropped(): QuorateError {
  const message = "the call has run on writes that the log did not take, so it has no effect";
  return new QuorateError({ code: "QUORATE_PROPOSAL_DROPPED", message });
}
