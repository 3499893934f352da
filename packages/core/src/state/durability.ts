// Ensures that votes and acknowledgements aren't sent until the state behind them is durable. See
// thesis 3.8.
//
// Suppose that S3 votes for S1, but crashes before the vote reaches its disk. After restarting, it
// could vote for S2 in the same term, and both candidates could be elected. Similarly, an entry
// that's acknowledged too early could be committed and then lost. The core holds these messages
// back itself, so a driver can't send them too early by mistake.
//
// Writes are numbered, and storage must perform them in order. When one write completes, all
// earlier writes are therefore durable too, even if they haven't been reported yet.

import { required } from "../data/errors.ts";
import type { Message } from "../data/message.ts";
import type { LogWrite } from "../data/ready.ts";
import type { HardState } from "../data/types.ts";
import type { RaftLog } from "./log.ts";

type InFlight = {
  readonly sequence: number;
  /**
   * When this write was given to the driver or the previous write completed, whichever was later.
   */
  startedAt: number;
  readonly hasVote: boolean;
  /**
   * The last index that this write makes durable. Lowered if the log is truncated in the meantime.
   */
  lastIndex: number;
};

/** Tracks a server's pending writes and the messages that are waiting for them. */
export class Durability {
  #lastSequence = 0;
  #durableSequence = 0;
  #inFlight: InFlight[] = [];
  #durableIndex: number;
  /** The first index that hasn't been included in a write yet. */
  #unwrittenFrom: number;
  #truncateFrom: number | undefined;
  #hardState: HardState | undefined;
  #held: { readonly sequence: number; readonly message: Message }[] = [];

  constructor(durableIndex: number) {
    this.#durableIndex = durableIndex;
    this.#unwrittenFrom = durableIndex + 1;
  }

  /** The highest index up to which the log on disk matches the log in memory. */
  get durableIndex(): number {
    return this.#durableIndex;
  }

  /** When the disk started on the oldest pending write, or undefined if there isn't one. */
  get waitingSince(): number | undefined {
    return this.#inFlight[0]?.startedAt;
  }

  /** True if any pending write contains a vote. */
  get isPersistingVote(): boolean {
    return this.#inFlight.some(({ hasVote }) => hasVote);
  }

  /** Queues a new term or vote to be included in the next write. */
  hardStateChanged(hardState: HardState): void {
    this.#hardState = hardState;
  }

  /**
   * Records that the log was truncated from `index` onwards. Pending writes may still contain the
   * removed entries, so this also ensures that completing those writes won't mark the replacement
   * entries as durable.
   */
  truncated(index: number): void {
    this.#durableIndex = Math.min(this.#durableIndex, index - 1);
    for (const write of this.#inFlight) write.lastIndex = Math.min(write.lastIndex, index - 1);
    if (index >= this.#unwrittenFrom) return;
    this.#truncateFrom = Math.min(this.#truncateFrom ?? index, index);
    this.#unwrittenFrom = index;
  }

  /**
   * Records that the log now starts after `index`, because a durable snapshot covers everything up
   * to that point. Storage discards its entire log if it doesn't contain the snapshot's last entry,
   * so a pending truncation at or before `index` is no longer needed.
   */
  rebased(index: number, { keepsTail }: { readonly keepsTail: boolean }): void {
    for (const write of this.#inFlight) {
      write.lastIndex = keepsTail ? Math.max(write.lastIndex, index) : index;
    }
    this.#durableIndex = keepsTail ? Math.max(this.#durableIndex, index) : index;
    this.#unwrittenFrom = keepsTail ? Math.max(this.#unwrittenFrom, index + 1) : index + 1;
    if (!keepsTail || (this.#truncateFrom ?? index + 1) <= index) this.#truncateFrom = undefined;
  }

  /** Returns all changes since the last call as a single write, or undefined if nothing changed. */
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

  /** Returns the sequence number of the write that will make the current state durable. */
  sequenceOfCurrentState(log: RaftLog): number {
    return this.#isDirty(log) ? this.#lastSequence + 1 : this.#lastSequence;
  }

  /** Returns true if all writes up to and including `sequence` are durable. */
  isDurable(sequence: number): boolean {
    return sequence <= this.#durableSequence;
  }

  /** Holds a message until the current state is durable. */
  hold(message: Message, log: RaftLog): void {
    this.#held.push({ sequence: this.sequenceOfCurrentState(log), message });
  }

  /** Records a completed write. Completions can be reported out of order or more than once. */
  completed(sequence: number, now: number): void {
    if (sequence <= this.#durableSequence || sequence > this.#lastSequence) return;
    this.#durableSequence = sequence;
    while (this.#inFlight[0] !== undefined && this.#inFlight[0].sequence <= sequence) {
      this.#durableIndex = Math.max(this.#durableIndex, this.#inFlight[0].lastIndex);
      this.#inFlight.shift();
    }
    // Restart the clock for the next write, so that a disk that's steadily working through a
    // backlog isn't considered stalled.
    if (this.#inFlight[0] !== undefined) this.#inFlight[0].startedAt = now;
  }

  /** Removes and returns the held messages that are now safe to send, in their original order. */
  takeReleased(): readonly Message[] {
    if (this.#held.length === 0) return [];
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
