// Manages a node's pending calls, which are proposals, reads, membership changes, leadership
// transfers and calls to `ready`. Each kind of call is implemented in its own file in this
// directory. This class ties them together, and provides one method for each stage of the main loop
// in raft-node.ts.

import type { CommittedCommand, Outcome, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { Entry, Message, NodeId, Ready } from "@quorate/core";
import type { NodeStatus, Proposed, ProposeOptions, TransferOptions } from "../api.ts";
import { storageFull } from "../errors.ts";
import type { Chore } from "../loop/housekeeping.ts";
import type { LogWork } from "../loop/log-work.ts";
import type { Loop } from "../loop/loop.ts";
import type { LostFiles } from "../loop/lost-files.ts";
import type { PeerCalls } from "../messaging/peer-calls.ts";
import type { Replica } from "../loop/replica.ts";
import { Waiting } from "../callers/waiting.ts";
import type { Members } from "../members/members.ts";
import type { Operation } from "../monitor/measurements.ts";
import { serveBundles } from "./bundle-server.ts";
import { PendingChanges } from "./changes.ts";
import { ForwardedChanges } from "./forwarded-changes.ts";
import { ForwardedProposals } from "./forwarded-proposals.ts";
import { expectsLeader } from "./known-causes.ts";
import type { Proposal } from "./proposal-queue.ts";
import { Proposals } from "./proposals.ts";
import { PendingReads } from "./reads.ts";
import { ReadyCalls } from "./ready-calls.ts";
import { ProposalOrder } from "./retries/proposal-order.ts";
import { Retries } from "./retries/retries.ts";
import { LastCall } from "./shutdown/last-call.ts";

/** How often to check whether any pending calls have timed out. */
const EXPIRY_CHECK_MS = 25;

type Host<Query, QueryResult, Result> = {
  readonly node: { currentStatus(): NodeStatus; explain(): string };
  readonly log: LogWork;
  readonly lostFiles: LostFiles;
  readonly members: Members;
  readonly peerCalls: PeerCalls;
  readonly replica: Replica<Query, QueryResult, Result>;
  /** Passes a proposal to the main loop, which queues it unless the node has stopped. */
  readonly input: (proposal: Proposal<Result>) => void;
  /** True if reads should wait out a leader change instead of failing. */
  readonly retriesReads: boolean;
};

type NewProposal = {
  readonly options: ProposeOptions | undefined;
  /** The metric that records the call's outcome. */
  readonly operation: Operation | undefined;
  readonly now: number;
};

export class Calls<Query, QueryResult, Result> implements Chore {
  readonly proposals: Proposals<Result>;
  readonly reads: PendingReads<Query, QueryResult>;
  readonly readyCalls: ReadyCalls;
  readonly lastCall: LastCall;
  readonly #loop: Loop;
  readonly #host: Host<Query, QueryResult, Result>;
  readonly #forwardedProposals: ForwardedProposals<Result>;
  readonly #proposalOrder: ProposalOrder;
  readonly #retriedProposals: Retries<Proposed<Result>>;
  readonly #changes: PendingChanges;
  readonly #forwardedChanges: ForwardedChanges;
  #nextExpiryMs = 0;
  #isExpiryPlanned = false;

  constructor(loop: Loop, host: Host<Query, QueryResult, Result>) {
    const { members, peerCalls, replica } = host;
    const conditions = () => members.conditions;
    const isLeaderExpected = () => expectsLeader(loop.raft.status(), members.conditions);
    this.#loop = loop;
    this.#host = host;
    this.proposals = new Proposals(loop, host.log, conditions);
    this.readyCalls = new ReadyCalls(loop, host.node, peerCalls);
    this.reads = new PendingReads(loop, replica, {
      conditions,
      expectsLeader: () => host.retriesReads && isLeaderExpected(),
    });
    this.#changes = new PendingChanges(loop);
    this.#forwardedChanges = new ForwardedChanges(loop.raft, this.#changes, peerCalls);
    serveBundles<Result>(loop, {
      peerCalls,
      propose: (proposal) => this.#proposeHere(proposal),
      lastLedTerm: () => this.lastLedTerm,
    });
    const isLeaving = (peer: NodeId) => members.isPeerLeaving(peer);
    const order = new ProposalOrder(loop.raft, isLeaving);
    this.#proposalOrder = order;
    this.#forwardedProposals = new ForwardedProposals(loop, {
      peerCalls,
      proposals: this.proposals,
      lastApplied: () => replica.last.index,
      hasHandedOver: (formerLeader) => order.hasHandedOver(formerLeader),
      conditions,
    });
    this.#retriedProposals = new Retries(loop, { expectsLeader: isLeaderExpected, order });
    const isForwardingTo = (peer: NodeId) => this.#isForwardingTo(peer);
    this.lastCall = new LastCall(loop, { peerCalls, isForwardingTo, isLeaving });
  }

  // The stages of a turn, in the order that they run

  /** Sends the leader any proposals that were forwarded since the last turn. */
  beforeMessages(): void {
    this.#forwardedProposals.flush();
  }

  /** Passes retried calls to the core, in time for this iteration's `Ready`. */
  beforeReady(now: number): void {
    this.#retriedProposals.tick(now);
    this.reads.retry(now);
    this.#changes.retry();
  }

  /** Updates proposals and membership changes before the committed entries are applied. */
  beforeApply(ready: Ready, now: number): void {
    this.proposals.perform(ready, now);
    this.#forwardedProposals.perform(ready, now);
    this.#changes.perform(ready);
  }

  /** Settles the calls that have timed out, and those other than writes and reads that are done. */
  afterReady(ready: Ready, now: number): void {
    this.readyCalls.perform(ready);
    this.#expireIfDue(now);
    this.lastCall.tick();
  }

  isIdle(now: number): boolean {
    const held = this.#retriedProposals.size + this.reads.heldCount;
    const waiting = held + this.readyCalls.size + this.lastCall.size;
    return waiting === 0 && !this.#changes.isPending && now < this.#nextExpiryMs;
  }

  #expireIfDue(now: number): void {
    if (now < this.#nextExpiryMs) return;
    this.#nextExpiryMs = now + EXPIRY_CHECK_MS;
    this.#isExpiryPlanned = false;
    this.proposals.expire(now);
    this.#forwardedProposals.expire(now);
    this.reads.expire(now);
    this.readyCalls.expire(now);
    this.#changes.expire(now);
  }

  /** Returns when to check for timeouts next, or infinity if there's no need to. */
  planExpiry(): number {
    // Leave the expiry check scheduled even when nothing is pending, so that each read doesn't
    // reset the timer twice.
    this.#isExpiryPlanned ||= this.hasPending || this.readyCalls.size > 0;
    return this.#isExpiryPlanned ? this.#nextExpiryMs : Number.POSITIVE_INFINITY;
  }

  // Other notifications from the loop

  /** Called for each message that the core has handled. */
  onMessage(message: Message): void {
    this.#proposalOrder.onMessage(message);
  }

  onApplied(entry: Entry, result: Result | undefined): void {
    this.proposals.onApplied(entry, result);
    this.#forwardedProposals.onApplied(entry, result);
  }

  /** Rejects every pending call, because the node has stopped. */
  rejectAll(errorOf: (outcome: Outcome) => QuorateError): void {
    this.reads.rejectAll(() => errorOf("none"));
    this.#retriedProposals.rejectAll(() => errorOf("none"));
    this.proposals.rejectAll(errorOf);
    this.#forwardedProposals.rejectAll(errorOf);
    this.readyCalls.rejectAll(() => errorOf("none"));
    this.#changes.rejectAll(() => errorOf("unknown"));
  }

  // Starting calls

  propose(data: Uint8Array, { options, operation, now }: NewProposal): Promise<Proposed<Result>> {
    if (options?.forward === true) return this.#proposeAnywhere(data, options, operation);
    const caller = new Waiting<Proposed<Result>>(now, options, "unknown");
    caller.operation = operation;
    const suggestsForward = this.#loop.tools.hasForwardOption;
    this.#proposeHere({ type: "proposal", data, caller, suggestsForward });
    return caller.promise;
  }

  /** Returns where to send a membership change or a leadership transfer. */
  routeOfChanges({ forward }: TransferOptions): PendingChanges | ForwardedChanges {
    return forward === true && !this.#loop.raft.isLeader ? this.#forwardedChanges : this.#changes;
  }

  /** Passes a proposal to the core, whether it was made locally or forwarded by a follower. */
  #proposeHere(proposal: Proposal<Result>): void {
    const { isLeader, options } = this.#loop.raft;
    const { lostFiles, log, input } = this.#host;
    if (isLeader && lostFiles.error !== undefined) {
      // A leader that has lost its files is about to step down. If there's another voter to take
      // over, the caller can retry the proposal on the new leader.
      const retryable = this.#loop.raft.status().configuration.voters.length > 1;
      proposal.caller.reject(copyError(lostFiles.error, { retryable }));
    } else if (isLeader && log.isDiskLow) {
      proposal.caller.reject(storageFull(options.id));
    } else {
      input(proposal);
    }
  }

  /** Sends a proposal to whichever node is the leader, and retries it if the leader changes. */
  #proposeAnywhere(
    data: Uint8Array,
    options: ProposeOptions,
    operation: Operation | undefined,
  ): Promise<Proposed<Result>> {
    return this.#retriedProposals.start({
      options,
      outcomeIfAborted: "unknown",
      operation,
      sizeBytes: data.byteLength,
      attempt: (caller) => {
        const proposal = { type: "proposal", data, caller } as const;
        if (this.#loop.raft.isLeader) this.#proposeHere(proposal);
        else this.#forwardedProposals.add(proposal);
      },
    }).promise;
  }

  // What's pending

  /** True if any call other than `ready` is waiting for its outcome. */
  get hasPending(): boolean {
    const inFlight = this.proposals.size + this.#forwardedProposals.size + this.reads.size;
    const isChanging = this.#changes.isPending || this.#forwardedChanges.isPending;
    return inFlight + this.#retriedProposals.size > 0 || isChanging;
  }

  get lastLedTerm(): number | undefined {
    return this.#changes.lastLedTerm;
  }

  /** Returns true if a caller on this node may be waiting for the command's result. */
  mayAwait(command: CommittedCommand): boolean {
    return this.proposals.awaits(command) || this.#forwardedProposals.mayAwait(command);
  }

  #isForwardingTo(peer: NodeId): boolean {
    const hasChange = this.#forwardedChanges.isForwardingTo(peer);
    return hasChange || this.#forwardedProposals.isForwardingTo(peer);
  }
}
