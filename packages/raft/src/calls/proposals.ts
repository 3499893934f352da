// Follows each proposal from its call to its end. A proposal ends as committed, as dropped, or with
// an unknown outcome. Thesis 6.3 explains why unknown outcomes cannot be avoided.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { BytePool } from "@quorate/contracts/adapter-kit";
import { RecentMap } from "@quorate/contracts/internal";
import type { Entry, EntryId, Raft, Ready } from "@quorate/core";
import type { Condition, Proposed } from "../api.ts";
import { busy, commandTooLarge, notLeader, outcomeUnknown, transferring } from "../errors.ts";
import type { LogWork } from "../loop/log-work.ts";
import type { Loop } from "../loop/loop.ts";
import { MAX_TIMEOUTS } from "../loop/turn-limits.ts";
import type { Waiting } from "../loop/waiting.ts";
import { type Proposal, ProposalQueue } from "./proposal-queue.ts";
import { deliver } from "./results.ts";

/** The caller of a proposal that is in the log, and the term of its entry. */
type Appended<Result> = {
  readonly term: number;
  readonly caller: Waiting<Proposed<Result>>;
  /** False for the proposal of a follower, which takes the result from its own `apply`. */
  readonly needsResult: boolean;
};

/** The proposals of one node that have not ended. */
export class Proposals<Result> {
  readonly queue: ProposalQueue<Result>;
  readonly #raft: Raft;
  readonly #commandLimitCause: string | undefined;
  readonly #conditions: () => readonly Condition[];
  /**
   * The proposals in the log. An index can have several: this node may lose an entry, lead again,
   * and reuse the index while the first caller still waits.
   */
  readonly #byIndex = new RecentMap<Appended<Result>[]>();
  /** The size of the commands that this node appended in its latest term, and has not applied. */
  #unapplied = { term: 0, sizeBytes: 0 };

  constructor(loop: Loop, log: LogWork, conditions: () => readonly Condition[]) {
    this.queue = new ProposalQueue(loop, {
      isWriting: () => log.isWriting,
      submit: (proposal) => this.#submit(proposal),
    });
    this.#raft = loop.raft;
    this.#commandLimitCause = loop.capacity.commandLimitCause;
    this.#conditions = conditions;
  }

  get size(): number {
    return this.queue.size + this.#byIndex.size;
  }

  /** Ends a call when this node applies the index of its entry. */
  follow({ index, term }: EntryId, caller: Waiting<Proposed<Result>>, needsResult = true): void {
    const others = this.#byIndex.get(index);
    if (others === undefined) {
      this.#byIndex.set(index, [{ term, caller, needsResult }]);
    } else {
      others.push({ term, caller, needsResult });
    }
  }

  /** True if a caller waits for the result at this index. */
  awaits({ index }: EntryId): boolean {
    const waiting = this.#byIndex.get(index) ?? [];
    return waiting.some(({ caller, needsResult }) => needsResult && !caller.isSettled);
  }

  /** Ends the proposals at the index of an applied entry. Only a command has a `result`. */
  onApplied(entry: Entry, result: Result | undefined): void {
    this.#countApplied(entry);
    const waiting = this.#byIndex.get(entry.index);
    if (waiting === undefined) return;
    this.#byIndex.delete(entry.index);
    for (const { term, caller } of waiting) {
      if (term === entry.term) {
        // Index and term identify an entry, so this is the caller's command, and it has a result.
        deliver(caller, { index: entry.index, term, result: result as Result });
      } else {
        caller.reject(dropped(entry, term));
      }
    }
  }

  /** Ends the proposals up to `lastIndex`. A snapshot does not show whether they were committed. */
  onSnapshotInstalled(lastIndex: number): void {
    for (const [index, waiting] of this.#byIndex.entries()) {
      if (index > lastIndex) continue;
      this.#byIndex.delete(index);
      for (const { term, caller } of waiting) {
        const message = `a snapshot of the leader has replaced index ${index} (term ${term})`;
        caller.reject(outcomeUnknown(message, { index, term, reason: "resultLost" }));
      }
    }
  }

  /**
   * Shortens the deadlines if this node has stepped down. The next leader usually decides the
   * proposals soon. If it does not, their callers should retry instead of waiting for a long time.
   */
  perform({ events }: Ready, nowMs: number): void {
    for (const { type } of events) {
      if (type !== "steppedDown") continue;
      this.#shortenDeadlines(nowMs + 2 * this.#raft.status().contactTimeoutMs);
    }
  }

  /** Rejects the proposals whose deadline has passed, and forgets the aborted proposals. */
  expire(nowMs: number): void {
    this.queue.expire(nowMs);
    let timeouts = 0;
    for (const [index, waiting] of this.#byIndex.entries()) {
      for (const { term, caller } of waiting) {
        if (caller.isSettled || nowMs < caller.deadlineMs) continue;
        const message = `index ${index} (term ${term}) was not committed in time`;
        caller.reject(outcomeUnknown(message, { index, term }));
        timeouts += 1;
      }
      if (waiting.every(({ caller }) => caller.isSettled)) this.#byIndex.delete(index);
      if (timeouts >= MAX_TIMEOUTS) return;
    }
  }

  rejectAll(error: (outcome: Outcome) => Error): void {
    this.queue.rejectAll(() => error("none"));
    for (const waiting of this.#byIndex.values()) {
      for (const { caller } of waiting) caller.reject(error("unknown"));
    }
    this.#byIndex.clear();
  }

  /** Passes a proposal to the core, which appends it to the log or rejects it. */
  #submit({ data, caller, term: requiredTerm }: Proposal<Result>): void {
    if (requiredTerm !== undefined && requiredTerm !== this.#raft.term) {
      caller.reject(notLeader({ ...this.#raft.status(), leaderId: undefined }));
      return;
    }
    if (this.#isMachineBehind) {
      caller.reject(busy("unapplied proposals"));
      return;
    }
    const result = this.#raft.propose(data);
    if (!result.accepted) {
      caller.reject(this.#rejection(result.reason, data.byteLength));
      return;
    }
    const { term } = result;
    if (term > this.#unapplied.term) this.#unapplied = { term, sizeBytes: 0 };
    this.#unapplied.sizeBytes += data.byteLength;
    const needsResult = requiredTerm === undefined;
    this.follow(result, caller, needsResult);
  }

  #shortenDeadlines(deadlineMs: number): void {
    for (const waiting of this.#byIndex.values()) {
      for (const { caller } of waiting) caller.deadlineMs = Math.min(caller.deadlineMs, deadlineMs);
    }
  }

  /**
   * The core limits only uncommitted entries. Without this limit, a slow state machine would fall
   * ever further behind.
   */
  get #isMachineBehind(): boolean {
    const { isLeader, options } = this.#raft;
    return isLeader && this.#unapplied.sizeBytes > 2 * options.limits.maxUncommittedBytes;
  }

  #countApplied({ term, kind, data }: Entry): void {
    const unapplied = this.#unapplied;
    // Terms never decrease along the log, so the rest of the counted commands will never commit.
    if (term > unapplied.term) unapplied.sizeBytes = 0;
    if (term === unapplied.term && kind === "command") unapplied.sizeBytes -= data.byteLength;
  }

  #rejection(
    reason: "notLeader" | "transferring" | "busy" | "tooLarge",
    sizeBytes: number,
  ): QuorateError {
    if (reason === "notLeader") {
      return notLeader({ ...this.#raft.status(), conditions: this.#conditions() });
    }
    if (reason === "transferring") return transferring(this.#raft.status());
    if (reason === "busy") return busy("uncommitted proposals");
    const limitBytes = this.#raft.options.limits.maxCommandBytes;
    return commandTooLarge("command", { sizeBytes, limitBytes }, this.#commandLimitCause);
  }
}

/** Returns the error for a proposal of `term` at whose index another entry was committed. */
function dropped({ index, term: committedTerm }: Entry, term: number): QuorateError {
  const message =
    `the proposal at index ${index} (term ${term}) was lost: ` +
    `that index is now committed in term ${committedTerm}`;
  return new QuorateError({
    code: "QUORATE_PROPOSAL_DROPPED",
    message,
    details: { index, term, committedTerm },
  });
}

const pool = new BytePool();

/**
 * Returns the command as a plain `Uint8Array` that will not change. The log keeps it for followers
 * that lag, long after its proposal has resolved and its caller may have reused `data`.
 *
 * Even with `zeroCopy`, a `Buffer` is copied, because it has other methods than the bytes that
 * arrive at the other nodes. So is a view, whose owner is likely to overwrite its buffer.
 */
export function ownBytes(data: Uint8Array, zeroCopy: boolean): Uint8Array {
  if (!zeroCopy) return pool.copy(data);
  const { buffer, byteLength } = data;
  const isWhole = buffer instanceof ArrayBuffer && buffer.byteLength === byteLength;
  return isWhole && Object.getPrototypeOf(data) === Uint8Array.prototype ? data : pool.copy(data);
}
