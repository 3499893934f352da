// A server sends a vote or an acknowledgement only when it is durable. Thesis 3.8.
//
// S3 votes for S1 and crashes before the vote is on disk. After the restart it votes for S2 in the
// same term, and the term has two leaders. In the same way, an entry that is acknowledged too early
// can be committed and then lost. The core holds such messages back itself, so a driver cannot send
// them too early.
//
// Writes are numbered, and the storage performs them in that order. When a write is complete, all
// earlier writes are durable too, even if their completions are reported later.

import { required } from "../data/errors.ts";
import type { Message } from "../data/message.ts";
import type { LogWrite } from "../data/ready.ts";
import type { HardState } from "../data/types.ts";
import type { RaftLog } from "./log.ts";

type InFlight = {
  readonly sequence: number;
  /** When this write was handed out, or when the previous write completed if that was later. */
  startedAt: number;
  readonly hasVote: boolean;
  /** The last index that this write makes durable. A later truncation lowers it. */
  lastIndex: number;
};

/** The pending writes of one server, and the messages that wait for them. */
export class Durability {
  #lastSequence = 0;
  #durableSequence = 0;
  #inFlight: InFlight[] = [];
  #durableIndex: number;
  /** The first index that no write has carried yet. */
  #unwrittenFrom: number;
  #truncateFrom: number | undefined;
  #hardState: HardState | undefined;
  #held: { readonly sequence: number; readonly message: Message }[] = [];

  constructor(durableIndex: number) {
    this.#durableIndex = durableIndex;
    this.#unwrittenFrom = durableIndex + 1;
  }

  /** The log on disk equals the log in memory up to this index. */
  get durableIndex(): number {
    return this.#durableIndex;
  }

  /** When the disk began the oldest pending write. Undefined if no write is pending. */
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
   * Records that the log was truncated from `index` on. Pending writes may contain the removed
   * entries. Their completion must not make the new entries at the same indexes count as durable.
   */
  truncated(index: number): void {
    this.#durableIndex = Math.min(this.#durableIndex, index - 1);
    for (const write of this.#inFlight) write.lastIndex = Math.min(write.lastIndex, index - 1);
    if (index >= this.#unwrittenFrom) return;
    this.#truncateFrom = Math.min(this.#truncateFrom ?? index, index);
    this.#unwrittenFrom = index;
  }

  /**
   * Records that the log now begins after `index`, because a durable snapshot covers the rest. The
   * storage replaces its whole log if it lacks that entry, so a pending truncation up to `index` is
   * no longer needed.
   */
  rebased(index: number, { keepsTail }: { readonly keepsTail: boolean }): void {
    for (const write of this.#inFlight) {
      write.lastIndex = keepsTail ? Math.max(write.lastIndex, index) : index;
    }
    this.#durableIndex = keepsTail ? Math.max(this.#durableIndex, index) : index;
    this.#unwrittenFrom = keepsTail ? Math.max(this.#unwrittenFrom, index + 1) : index + 1;
    if (!keepsTail || (this.#truncateFrom ?? index + 1) <= index) this.#truncateFrom = undefined;
  }

  /** Returns all changes since the last call as one write, or undefined if there are none. */
  takeWrite(log: RaftLog, now: number): LogWrite | undefined {
    if (!this.#isDirty(log)) return undefined;
    const entries = this.#unwrittenEntries(log);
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
  sequenceOfCurrentState(log: RaftLog): number {
    return this.#isDirty(log) ? this.#lastSequence + 1 : this.#lastSequence;
  }

  /** True once the write with this number and all earlier writes are durable. */
  isDurable(sequence: number): boolean {
    return sequence <= this.#durableSequence;
  }

  /** Holds a message back until the current state is durable. */
  hold(message: Message, log: RaftLog): void {
    this.#held.push({ sequence: this.sequenceOfCurrentState(log), message });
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

  #unwrittenEntries(log: RaftLog): LogWrite["entries"] {
    if (this.#unwrittenFrom > log.lastIndex) return [];
    const entries = log.slice(this.#unwrittenFrom, log.lastIndex, Number.POSITIVE_INFINITY);
    return required(entries, "an unwritten entry");
  }

  #isDirty(log: RaftLog): boolean {
    return (
      this.#hardState !== undefined ||
      this.#truncateFrom !== undefined ||
      this.#unwrittenFrom <= log.lastIndex
    );
  }
}
