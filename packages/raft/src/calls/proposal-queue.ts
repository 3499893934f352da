// Group commit: the proposals that arrive during a disk write of the leader share its next write.
// Writes therefore grow with the load, up to a limit, and a single proposal is not delayed.

import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Proposed } from "../api.ts";
import { busy } from "../errors.ts";
import type { Loop } from "../loop/loop.ts";
import { MAX_TIMEOUTS, MAX_WRITE_BYTES } from "../loop/turn-limits.ts";
import type { Waiting } from "../loop/waiting.ts";

/** A command that the core has not received yet. */
export type Proposal<Result> = {
  readonly type: "proposal";
  readonly data: Uint8Array;
  readonly caller: Waiting<Proposed<Result>>;
  /** The only term in which a forwarded proposal may be appended. */
  readonly term?: number;
};

type Host<Result> = {
  readonly isWriting: () => boolean;
  /** Passes a proposal to the core. */
  readonly submit: (proposal: Proposal<Result>) => void;
};

/** The proposals that wait for a write, in the order of their calls. */
export class ProposalQueue<Result> {
  readonly #loop: Loop;
  readonly #host: Host<Result>;
  #queued: Proposal<Result>[] = [];
  #queuedBytes = 0;
  /** The size of the proposals that the core has received for its next write. */
  #nextWriteBytes = 0;

  constructor(loop: Loop, host: Host<Result>) {
    this.#loop = loop;
    this.#host = host;
  }

  get size(): number {
    return this.#queued.length;
  }

  /** Submits a proposal, keeps it for a later write, or rejects it if the queue is full. */
  add(proposal: Proposal<Result>): void {
    const { maxUncommittedBytes } = this.#loop.raft.options.limits;
    if (this.size === 0 && this.#fitsNextWrite(proposal)) {
      this.#submit(proposal);
    } else if (this.#queuedBytes + sizeOf(proposal) > maxUncommittedBytes) {
      proposal.caller.reject(busy("proposals"));
    } else {
      this.#queued.push(proposal);
      this.#queuedBytes += sizeOf(proposal);
    }
  }

  /** Fills the next write. Called in each turn, directly before the core hands over that write. */
  flush(): void {
    let count = 0;
    for (const proposal of this.#queued) {
      if (!this.#fitsNextWrite(proposal)) break;
      count += 1;
      this.#queuedBytes -= sizeOf(proposal);
      if (!proposal.caller.isSettled) this.#submit(proposal);
    }
    this.#nextWriteBytes = 0;
    if (count === 0) return;
    this.#queued.splice(0, count);
    // If the core has rejected all of these, no write ends to cause the next turn.
    if (this.size > 0) this.#loop.scheduleTurn();
  }

  /** Rejects the proposals whose deadline has passed, and forgets the aborted proposals. */
  expire(nowMs: number): void {
    const late = this.#queued.filter(({ caller }) => nowMs >= caller.deadlineMs);
    for (const { caller } of late.slice(0, MAX_TIMEOUTS)) caller.reject(busy("proposals"));
    this.#queued = this.#queued.filter(({ caller }) => !caller.isSettled);
    this.#queuedBytes = this.#queued.reduce((sum, proposal) => sum + sizeOf(proposal), 0);
  }

  rejectAll(error: () => Error): void {
    for (const { caller } of this.#queued.splice(0)) caller.reject(error());
    this.#queuedBytes = 0;
  }

  #fitsNextWrite(proposal: Proposal<Result>): boolean {
    // A former leader only rejects its proposals, and needs no disk for that.
    if (this.#host.isWriting() && this.#loop.raft.isLeader) return false;
    return this.#nextWriteBytes === 0 || this.#nextWriteBytes + sizeOf(proposal) <= MAX_WRITE_BYTES;
  }

  #submit(proposal: Proposal<Result>): void {
    this.#nextWriteBytes += sizeOf(proposal);
    this.#host.submit(proposal);
  }
}

/** Counts as the core does, so that the limits in bytes also limit the number of tiny commands. */
function sizeOf({ data }: { readonly data: Uint8Array }): number {
  return data.byteLength + ENTRY_OVERHEAD_BYTES;
}
