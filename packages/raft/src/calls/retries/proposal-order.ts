// Stops retries from reordering a node's proposals. Suppose that an application proposes "x = 1"
// and then "x = 2" without waiting in between. If the old leader rejected the first and the new
// leader accepted the second, retrying the first would leave x at 1.
//
// So a proposal is never retried once a later one may have taken effect. It fails instead. To keep
// that from happening in a leadership transfer, new proposals wait until the old leader has
// responded to the earlier ones. They don't wait after a crash, because no response is coming and
// the wait would slow down the failover.

import { RecentMap } from "@quorate/contracts/internal";
import type { Message, NodeId, Raft } from "@quorate/core";
import type { RetriedCall } from "./retried-call.ts";

type Call = Pick<RetriedCall<unknown>, "sequence" | "attempted">;

export class ProposalOrder {
  readonly #raft: Pick<Raft, "term">;
  readonly #isLeaving: (peer: NodeId) => boolean;
  /** Proposals with an attempt in progress, keyed by sequence number. */
  readonly #inFlight = new RecentMap<Call>();
  /** The sequence number of the latest finished proposal that may have taken effect. */
  #lastThatMayHaveRun = 0;
  /** The term of the latest attempt. */
  #attemptedTerm = 0;
  /** The latest term that we know was started by a leadership transfer. */
  #transferTerm = 0;

  constructor(raft: Pick<Raft, "term">, isLeaving: (peer: NodeId) => boolean) {
    this.#raft = raft;
    this.#isLeaving = isLeaving;
  }

  /** Called for every message that the core accepts. */
  onMessage(message: Message): void {
    const isTransferVote = message.type === "voteRequest" && message.isTransfer;
    if (isTransferVote || message.type === "timeoutNow") this.#transferTerm = this.#raft.term;
  }

  onAttempt(call: Call): void {
    this.#inFlight.set(call.sequence, call);
    this.#attemptedTerm = this.#raft.term;
  }

  onEnded({ sequence }: Call, { mayHaveRun }: { readonly mayHaveRun: boolean }): void {
    if (this.#inFlight.get(sequence) === undefined) return;
    this.#inFlight.delete(sequence);
    if (mayHaveRun) this.#lastThatMayHaveRun = Math.max(this.#lastThatMayHaveRun, sequence);
  }

  /**
   * Returns true if any proposals are still awaiting a response from a leader that has just handed
   * over leadership.
   */
  awaitsFormerLeader(): boolean {
    const { term } = this.#raft;
    if (term === this.#attemptedTerm) return false;
    return this.#inFlight.values().some(({ attempted }) => {
      if (attempted?.leaderId === undefined || attempted.term === term) return false;
      return this.hasHandedOver(attempted.leaderId);
    });
  }

  /** Returns true if a former leader gave up its role on purpose, and so should still respond. */
  hasHandedOver(formerLeader: NodeId): boolean {
    // Learners don't see the vote, so they rely on the old leader's announcement.
    return this.#transferTerm === this.#raft.term || this.#isLeaving(formerLeader);
  }

  /** Returns true if a proposal made after this one is still waiting for its outcome. */
  awaitsLaterThan(sequence: number): boolean {
    return this.#inFlight.values().some((call) => call.sequence > sequence);
  }

  /** Returns the sequence number of the latest proposal that may have run or still could. */
  lastThatMayRun(): number {
    const inFlight = this.#inFlight.values();
    return inFlight.reduce((last, call) => Math.max(last, call.sequence), this.#lastThatMayHaveRun);
  }
}
