// Tracks writes to the disk and the messages that depend on them. A vote or an acknowledgement must be durable before it is
// sent. The core holds such messages back itself, so a driver cannot send them too early.
//
// Writes are numbered, and the storage performs them in that order. When a write is complete, all earlier ones are durable
// too, even if their completions are reported later.

import { required } from "../data/errors.ts";
import type { RaftLog } from "./log.ts";
import type { Message } from "../data/message.ts";
import type { Entry, HardState } from "../data/types.ts";

/** One atomic step for the storage: truncate, append, hard state. Answer with `raft.persisted(sequence)` when durable. */
export type LogWrite = {
  /** Numbers the writes: 1, 2, 3 … */
  readonly sequence: number;
  /** Present when term or vote changed. */
  readonly hardState: HardState | undefined;
  /** Delete this index and all after it before appending. */
  readonly truncateFrom: number | undefined;
  readonly entries: readonly Entry[];
};

type InFlight = {
  readonly sequence: number;
  /** When the write was handed out or the preceding one completed, in the caller's milliseconds. */
  startedAt: number;
  readonly hasVote: boolean;
  /** Last index of the log that this write makes durable; lowered when a truncation overtakes it. */
  lastIndex: number;
};

/** Tracks which part of the log in memory is durable. */
export class Durability {
  #lastSequence = 0;
  #durableSequence = 0;
  #inFlight: InFlight[] = [];
  #durableIndex: number;
  /** First index that no write has carried yet. */
  #unwrittenFrom: number;
  #truncateFrom: number | undefined;
  #hardState: HardState | undefined;
  #held: { readonly sequence: number; readonly message: Message }[] = [];

  constructor(durableIndex: number) {
    this.#durableIndex = durableIndex;
    this.#unwrittenFrom = durableIndex + 1;
  }

  /** Last index up to which the log on disk equals the log in memory. */
  get durableIndex(): number {
    return this.#durableIndex;
  }

  /** Since when the disk works on the oldest pending write; undefined if no write is pending. */
  get waitingSince(): number | undefined {
    return this.#inFlight[0]?.startedAt;
  }

  /** True while a pending write contains a vote. */
  get isStoringVote(): boolean {
    return this.#inFlight.some(({ hasVote }) => hasVote);
  }

  /** Records a new term or vote for the next write. */
  hardStateChanged(hardState: HardState): void {
    this.#hardState = hardState;
  }

  /**
   * Records that the log was truncated. Pending writes may contain removed entries from `index` on; when they complete, those
   * must not count as durable.
   */
  truncated(index: number): void {
    this.#durableIndex = Math.min(this.#durableIndex, index - 1);
    for (const write of this.#inFlight) write.lastIndex = Math.min(write.lastIndex, index - 1);
    if (index >= this.#unwrittenFrom) return;
    this.#truncateFrom = Math.min(this.#truncateFrom ?? index, index);
    this.#unwrittenFrom = index;
  }

  /**
   * Records that the log begins after `index`; a durable snapshot contains everything before. Storage replaces its whole log
   * if it does not contain that entry, so a pending truncation at or before it is no longer needed.
   */
  rebased(index: number, { keepsTail }: { readonly keepsTail: boolean }): void {
    for (const write of this.#inFlight)
      write.lastIndex = keepsTail ? Math.max(write.lastIndex, index) : index;
    this.#durableIndex = keepsTail ? Math.max(this.#durableIndex, index) : index;
    this.#unwrittenFrom = keepsTail ? Math.max(this.#unwrittenFrom, index + 1) : index + 1;
    if (!keepsTail || (this.#truncateFrom ?? index + 1) <= index) this.#truncateFrom = undefined;
  }

  /** Returns all changes since the last call as one write; undefined if there are none. */
  takeWrite(log: RaftLog, now: number): LogWrite | undefined {
    if (!this.#isDirty(log)) return undefined;
    const entries =
      this.#unwrittenFrom > log.lastIndex
        ? []
        : required(
            log.slice(this.#unwrittenFrom, log.lastIndex, Number.POSITIVE_INFINITY),
            "an unwritten entry",
          );
    this.#lastSequence += 1;
    const write = {
      sequence: this.#lastSequence,
      hardState: this.#hardState,
      truncateFrom: this.#truncateFrom,
      entries,
    };
    this.#inFlight.push({
      sequence: write.sequence,
      startedAt: now,
      hasVote: write.hardState?.votedFor !== undefined,
      lastIndex: log.lastIndex,
    });
    this.#hardState = undefined;
    this.#truncateFrom = undefined;
    this.#unwrittenFrom = log.lastIndex + 1;
    return write;
  }

  /** Returns the sequence number of the write that makes the current state durable. */
  sequenceOfNow(log: RaftLog): number {
    return this.#isDirty(log) ? this.#lastSequence + 1 : this.#lastSequence;
  }

  /** True once the write with this number, and so all before it, is durable. */
  isDurable(sequence: number): boolean {
    return sequence <= this.#durableSequence;
  }

  /** Holds a message back until the current state is durable. */
  hold(message: Message, log: RaftLog): void {
    this.#held.push({ sequence: this.sequenceOfNow(log), message });
  }

  /** Records a completed write. Completions may arrive in any order and more than once. */
  completed(sequence: number, now: number): void {
    if (sequence <= this.#durableSequence || sequence > this.#lastSequence) return;
    this.#durableSequence = sequence;
    while (this.#inFlight[0] !== undefined && this.#inFlight[0].sequence <= sequence) {
      this.#durableIndex = Math.max(this.#durableIndex, this.#inFlight[0].lastIndex);
      this.#inFlight.shift();
    }
    // A disk that works through a queue has not stalled.
    if (this.#inFlight[0] !== undefined) this.#inFlight[0].startedAt = now;
  }

  /** Returns the held messages whose state is durable now, in order. */
  takeReleased(): readonly Message[] {
    const count = this.#held.findLastIndex(({ sequence }) => this.isDurable(sequence)) + 1;
    return this.#held.splice(0, count).map((held) => held.message);
  }

  #isDirty(log: RaftLog): boolean {
    return (
      this.#hardState !== undefined ||
      this.#truncateFrom !== undefined ||
      this.#unwrittenFrom <= log.lastIndex
    );
  }
}
