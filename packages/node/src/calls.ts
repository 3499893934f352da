// The pending calls of a node: proposals, reads, a membership change, a transfer. Every call ends by its deadline.

import type { QuorateError } from "@quorate/contracts";
import type { MembershipChange, NodeId, RaftEvent, Ready } from "@quorate/core";
import type { CallOptions, Changed, ChangeOptions, Transferred } from "./api.ts";
import { changeRefused, notLeader, outcomeUnknown, transferAborted, transferRefused, transferring } from "./errors.ts";
import type { Loop } from "./loop.ts";
import { Proposals } from "./proposals.ts";
import { PendingReads } from "./reads.ts";
import type { Replica } from "./replica.ts";
import { Waiting } from "./waiting.ts";

/** Interval between two checks of the deadlines. */
const EXPIRY_CHECK_MS = 25;

/** The calls of one node that have not ended. */
export class PendingCalls<Query, Answer, Result> {
  readonly proposals: Proposals<Result>;
  readonly reads: PendingReads<Query, Answer>;
  readonly #loop: Loop;
  #transfer: Waiting<Transferred> | undefined;
  #change: Waiting<Changed> | undefined;
  #nextExpiryMs = 0;

  constructor(loop: Loop, replica: Replica<Query, Answer, Result>) {
    this.#loop = loop;
    this.proposals = new Proposals(loop.raft);
    this.reads = new PendingReads(loop, replica);
  }

  changeMembership(changes: readonly MembershipChange[], options: ChangeOptions): Promise<Changed> {
    const { raft, clock, scheduleTurn } = this.#loop;
    const result = raft.proposeConfiguration({ ...options, changes });
    if (!result.accepted) {
      if (result.reason === "notLeader") throw notLeader(raft.status());
      if (result.reason === "transferring") throw transferring(raft.options.id, raft.status().transferringTo);
      throw changeRefused(result.reason, result.id);
    }
    this.#change = new Waiting(clock.now(), options, "unknown");
    scheduleTurn();
    return this.#change.promise;
  }

  transferLeadership(to: NodeId | undefined, options: CallOptions | undefined): Promise<Transferred> {
    const { raft, clock, scheduleTurn } = this.#loop;
    const result = raft.transferLeadership(to, clock.now());
    if (!result.accepted)
      throw result.reason === "notLeader" ? notLeader(raft.status()) : transferRefused(result.reason, to);
    this.#transfer = new Waiting(clock.now(), options, "unknown");
    scheduleTurn();
    return this.#transfer.promise;
  }

  /** Ends the calls that the events of the core decide. A change ends when its configuration is committed and not joint. */
  perform({ events }: Ready, nowMs: number): void {
    for (const event of events) this.#onEvent(event, nowMs);
    if (this.#change?.isSettled !== false) return;
    const { configuration, configurationIndex: index, commitIndex, term } = this.#loop.raft.status();
    if (index <= commitIndex && configuration.outgoing === undefined)
      this.#change.resolve({ index, term, configuration });
  }

  /** Returns when {@link expire} must be called next; Infinity without pending calls. */
  nextDeadline(): number {
    const isChanging = this.#transfer?.isSettled === false || this.#change?.isSettled === false;
    return isChanging || this.proposals.size + this.reads.size > 0 ? this.#nextExpiryMs : Number.POSITIVE_INFINITY;
  }

  /** Rejects the calls whose time is over. */
  expire(nowMs: number): void {
    if (nowMs < this.#nextExpiryMs) return;
    this.#nextExpiryMs = nowMs + EXPIRY_CHECK_MS;
    this.proposals.expire(nowMs);
    this.reads.expire(nowMs);
    for (const call of [this.#transfer, this.#change]) {
      if (call?.isSettled !== false || nowMs < call.deadlineMs) continue;
      call.reject(outcomeUnknown(`not finished within ${call.timeoutMs} ms`));
    }
  }

  /** Rejects all pending calls. `outcome` is `unknown` if a call may have taken effect. */
  rejectAll(error: (outcome: "none" | "unknown") => QuorateError): void {
    this.reads.rejectAll(() => error("none"));
    this.proposals.rejectAll(error);
    for (const call of [this.#transfer, this.#change]) call?.reject(error("unknown"));
  }

  #onEvent(event: RaftEvent, nowMs: number): void {
    const { raft } = this.#loop;
    if (event.type === "transferAborted") this.#transfer?.reject(transferAborted(event.to));
    if (event.type === "leaderChanged" && event.leaderId !== undefined && event.leaderId !== raft.options.id) {
      this.#transfer?.resolve({ leaderId: event.leaderId, term: event.term });
    }
    if (event.type !== "steppedDown") return;
    // The next leader usually decides the pending proposals soon. After that, report their outcome as unknown.
    this.proposals.shortenDeadlines(nowMs + 2 * raft.status().contactTimeoutMs);
    if (event.reason === "removed") return;
    this.#change?.reject(outcomeUnknown(`leadership was lost during the change: ${event.detail}`));
    if (event.reason === "higherTerm") return;
    this.#transfer?.reject(outcomeUnknown(`leadership was lost before it was handed over: ${event.detail}`));
  }
}
