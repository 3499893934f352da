// Proposals that are not decided yet. Each one ends as committed, dropped, or with an unknown outcome. Thesis 6.3 explains
// why unknown outcomes cannot be avoided.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { BytePool, RecentMap } from "@quorate/contracts/internal";
import type { Entry, Raft } from "@quorate/core";
import type { Proposed } from "../api.ts";
import { busy, notLeader, outcomeUnknown, transferring } from "../errors.ts";
import type { Waiting } from "./waiting.ts";

/** A command that the core has not received yet. */
export type Proposal<Result> = {
  readonly type: "proposal";
  readonly data: Uint8Array;
  readonly caller: Waiting<Proposed<Result>>;
};

/** The proposals of one node that are not decided yet. */
export class Proposals<Result> {
  readonly #raft: Raft;
  /** Proposals that arrived during a disk write. They share the next write and one message to each peer (group commit). */
  #queued: Proposal<Result>[] = [];
  #queuedBytes = 0;
  /** A later leadership may propose at an index that an earlier, undecided proposal still waits for. */
  readonly #byIndex = new RecentMap<
    { readonly term: number; readonly caller: Waiting<Proposed<Result>> }[]
  >();

  /** The commands of this node's latest term as the leader that are not applied yet. */
  #unapplied = { term: 0, sizeBytes: 0 };

  constructor(raft: Raft) {
    this.#raft = raft;
  }

  get size(): number {
    return this.#queued.length + this.#byIndex.size;
  }

  /** Passes a proposal to the core. */
  submit({ data, caller }: Proposal<Result>): void {
    if (this.#isMachineBehind) return caller.reject(busy("unapplied proposals"));
    const result = this.#raft.propose(data);
    if (!result.accepted) return caller.reject(this.#refusal(result.reason, data.byteLength));
    const { index, term } = result;
    if (term > this.#unapplied.term) this.#unapplied = { term, sizeBytes: 0 };
    this.#unapplied.sizeBytes += data.byteLength;
    const others = this.#byIndex.get(index);
    if (others === undefined) this.#byIndex.set(index, [{ term, caller }]);
    else others.push({ term, caller });
  }

  /** Keeps a proposal for {@link submitQueued}, or rejects it if the queue is full. */
  enqueue(proposal: Proposal<Result>): void {
    const bytes = this.#queuedBytes + proposal.data.byteLength;
    if (bytes <= this.#raft.options.limits.maxUncommittedBytes) this.#keep(proposal);
    else proposal.caller.reject(busy("proposals"));
  }

  submitQueued(): void {
    for (const proposal of this.#takeQueued()) this.submit(proposal);
  }

  /** `entry` is committed and applied; `result` is what the state machine answered, if it was a command. */
  decided(entry: Entry, result: Result | undefined): void {
    this.#countApplied(entry);
    const waiting = this.#byIndex.get(entry.index);
    if (waiting === undefined) return;
    this.#byIndex.delete(entry.index);
    for (const { term, caller } of waiting) {
      if (term !== entry.term) caller.reject(dropped(entry, term));
      // The index and term identify the entry, so this is the very command that the caller proposed.
      else caller.resolve({ index: entry.index, term, result: result as Result });
    }
  }

  /** A snapshot has replaced the entries up to `lastIndex`. It does not show their results. */
  replacedBySnapshot(lastIndex: number): void {
    for (const [index, waiting] of this.#byIndex.entries()) {
      if (index > lastIndex) continue;
      this.#byIndex.delete(index);
      for (const { term, caller } of waiting) {
        const message = `a snapshot of the leader has replaced index ${index} (term ${term})`;
        caller.reject(outcomeUnknown(message, { index, term }));
      }
    }
  }

  /** After a loss of leadership: proposals that the next leader does not decide by `deadlineMs` have an unknown outcome. */
  shortenDeadlines(deadlineMs: number): void {
    for (const waiting of this.#byIndex.values()) {
      for (const { caller } of waiting) caller.deadlineMs = Math.min(caller.deadlineMs, deadlineMs);
    }
  }

  /** Ends everything whose time is over, and forgets what its caller has given up. */
  expire(nowMs: number): void {
    for (const proposal of this.#takeQueued()) {
      if (nowMs < proposal.caller.deadlineMs) this.#keep(proposal);
      else proposal.caller.reject(busy("proposals"));
    }
    for (const [index, waiting] of this.#byIndex.entries()) {
      for (const { term, caller } of waiting) {
        if (caller.isSettled || nowMs < caller.deadlineMs) continue;
        caller.reject(
          outcomeUnknown(`index ${index} (term ${term}) was not committed in time`, {
            index,
            term,
          }),
        );
      }
      if (waiting.every(({ caller }) => caller.isSettled)) this.#byIndex.delete(index);
    }
  }

  rejectAll(error: (outcome: Outcome) => Error): void {
    for (const { caller } of this.#takeQueued()) caller.reject(error("none"));
    for (const waiting of this.#byIndex.values())
      for (const { caller } of waiting) caller.reject(error("unknown"));
    this.#byIndex.clear();
  }

  /** The core limits only uncommitted entries. A slow state machine would fall behind for ever. */
  get #isMachineBehind(): boolean {
    const { isLeader, options } = this.#raft;
    return isLeader && this.#unapplied.sizeBytes > 2 * options.limits.maxUncommittedBytes;
  }

  #countApplied({ term, kind, data }: Entry): void {
    const unapplied = this.#unapplied;
    // No entry of an earlier term follows, so the remaining proposals are lost.
    if (term > unapplied.term) unapplied.sizeBytes = 0;
    if (term === unapplied.term && kind === "command") unapplied.sizeBytes -= data.byteLength;
  }

  #refusal(
    reason: "notLeader" | "transferring" | "busy" | "tooLarge",
    sizeBytes: number,
  ): QuorateError {
    if (reason === "notLeader") return notLeader(this.#raft.status());
    if (reason === "transferring") return transferring(this.#raft.status());
    if (reason === "busy") return busy("uncommitted proposals");
    const limitBytes = this.#raft.options.limits.maxCommandBytes;
    const message = `the command has ${sizeBytes} bytes, the limit is ${limitBytes}`;
    const hint = "split the command, or raise maxCommandBytes on every server";
    return new QuorateError({
      code: "QUORATE_TOO_LARGE",
      message,
      hint,
      details: { sizeBytes, limitBytes },
    });
  }

  #keep(proposal: Proposal<Result>): void {
    this.#queuedBytes += proposal.data.byteLength;
    this.#queued.push(proposal);
  }

  #takeQueued(): readonly Proposal<Result>[] {
    const queued = this.#queued;
    this.#queued = [];
    this.#queuedBytes = 0;
    return queued.filter(({ caller }) => !caller.isSettled);
  }
}

/** A proposal of `term` was removed from the log, and another entry is committed in its place. */
function dropped({ index, term: committedTerm }: Entry, term: number): QuorateError {
  const message = `the proposal at index ${index} (term ${term}) was lost: that index is now committed in term ${committedTerm}`;
  return new QuorateError({
    code: "QUORATE_PROPOSAL_DROPPED",
    message,
    details: { index, term, committedTerm },
  });
}

const pool = new BytePool();

/**
 * The command as a plain array that does not change, as it arrives at the other servers. A `Buffer` would have other methods
 * there, and a part of a larger or shared buffer is likely to be written to again: such bytes are copied.
 */
export function ownBytes(data: Uint8Array): Uint8Array {
  const { buffer, byteLength } = data;
  const isWhole = buffer instanceof ArrayBuffer && buffer.byteLength === byteLength;
  return isWhole && Object.getPrototypeOf(data) === Uint8Array.prototype ? data : pool.copy(data);
}
