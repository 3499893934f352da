// Lets a follower take a proposal, by sending its command to the leader. Thesis 6.2.
//
// The commands of one turn share a call, as a bundle. The leader responds with the index at which
// it has committed each command, or with its error: see bundle-server.ts. The result comes from the
// follower's own `apply` of that index, so results need no encoding.
//
// A bundle is sent once, and is valid only in the term of its leader. A command has no identity by
// which a leader could recognise a retry, so a second request could apply it twice.

import { type CommittedCommand, type Outcome, QuorateError } from "@quorate/contracts";
import type { Entry, EntryId, NodeId, Ready } from "@quorate/core";
import type { Condition, Proposed } from "../api.ts";
import { busy, commandTooLarge, notLeader, outcomeUnknown } from "../errors.ts";
import type { Loop } from "../loop/loop.ts";
import type { PeerCalls } from "../loop/peer-calls.ts";
import type { Waiting } from "../loop/waiting.ts";
import {
  bundledSize,
  type CommandOutcome,
  cutIntoBundles,
  encodeBundle,
  outcomesSchema,
} from "./bundle-format.ts";
import { resultOf } from "./leader-response.ts";
import type { Proposal } from "./proposal-queue.ts";
import type { Proposals } from "./proposals.ts";
import { deliver } from "./results.ts";
import { SentCommands } from "./sent-commands.ts";

/** The node, as its forwarded proposals use it. */
type Host<Result> = {
  readonly peerCalls: PeerCalls;
  readonly proposals: Proposals<Result>;
  readonly lastApplied: () => number;
  readonly conditions: () => readonly Condition[];
};

/** Proposals for the leader of one term. */
type Bundle<Result> = {
  readonly proposals: Proposal<Result>[];
  readonly leaderId: NodeId;
  readonly term: number;
  /** The entries will have higher indexes than this. */
  readonly afterIndex: number;
};

/** Half of a transport's usual queue. A full queue drops requests, with an unknown outcome. */
const MAX_PENDING_BYTES = 8 * 2 ** 20;
const MAX_PENDING = 10_000;
/** Limits the results that one lost response can keep in memory. */
const MAX_KEPT_RESULTS = 100_000;

/** The proposals of one follower, until the leader has responded to them. */
export class ForwardedProposals<Result> {
  readonly #loop: Loop;
  readonly #host: Host<Result>;
  /** The proposals since the last turn. */
  #unsent: Bundle<Result> | undefined;
  /** The bundles without a response, oldest first, and the cancellations of their calls. */
  readonly #sent = new Map<Bundle<Result>, AbortController>();
  readonly #sentCommands = new SentCommands();
  #size = 0;
  #sizeBytes = 0;
  /**
   * The results of recent commands, by index. This node may apply a command before the leader's
   * response has told it whose command that is.
   */
  readonly #kept = new Map<number, Proposed<Result>>();

  constructor(loop: Loop, host: Host<Result>) {
    this.#loop = loop;
    this.#host = host;
  }

  get size(): number {
    return this.#size;
  }

  /** Keeps a proposal for {@link flush}, or rejects it. */
  add(proposal: Proposal<Result>): void {
    this.#loop.scheduleTurn();
    try {
      this.#unsent ??= this.#newBundle();
      this.#checkSize(proposal.data.byteLength);
    } catch (error) {
      proposal.caller.reject(error);
      return;
    }
    this.#unsent.proposals.push(proposal);
    this.#size += 1;
    this.#sizeBytes += bundledSize(proposal.data);
  }

  /** Sends the proposals since the last turn, except those that were aborted meanwhile. */
  flush(): void {
    const unsent = this.#unsent;
    if (unsent === undefined) return;
    this.#unsent = undefined;
    this.#release(unsent.proposals.filter(({ caller }) => caller.isSettled));
    const waiting = unsent.proposals.filter(({ caller }) => !caller.isSettled);
    for (const proposals of cutIntoBundles(waiting, this.#loop.capacity)) {
      void this.#exchange({ ...unsent, proposals });
    }
  }

  /** True if the command may belong to a proposal whose index the leader has not reported yet. */
  mayAwait(command: CommittedCommand): boolean {
    return this.#sentCommands.mayInclude(command);
  }

  onApplied({ index, term, kind }: Entry, result: Result | undefined): void {
    if (this.#sent.size === 0 || kind !== "command") return;
    // A command has a result.
    this.#kept.set(index, { index, term, result: result as Result });
  }

  /** Shortens the deadlines when another leader is elected. The old one responds soon, or never. */
  perform({ events }: Ready, nowMs: number): void {
    // A callback may have made a proposal in this turn, before the leader changed.
    this.flush();
    for (const event of events) {
      if (event.type !== "leaderChanged") continue;
      const deadlineMs = nowMs + this.#loop.raft.status().contactTimeoutMs;
      const outdated = [...this.#sent.keys()].filter(({ term }) => term < event.term);
      for (const { caller } of outdated.flatMap(({ proposals }) => proposals)) {
        caller.deadlineMs = Math.min(caller.deadlineMs, deadlineMs);
      }
    }
  }

  /** Rejects the proposals whose deadline has passed, and drops the results that none can need. */
  expire(nowMs: number): void {
    for (const [{ proposals, leaderId }, cancellation] of this.#sent) {
      for (const { caller } of proposals) {
        if (caller.isSettled || nowMs < caller.deadlineMs) continue;
        caller.reject(outcomeUnknown(`${leaderId} did not respond to a forwarded proposal`));
      }
      if (proposals.every(({ caller }) => caller.isSettled)) cancellation.abort();
    }
    const [oldest] = this.#sent.keys();
    for (const index of this.#kept.keys()) {
      const mayBeNeeded = oldest !== undefined && index > oldest.afterIndex;
      if (mayBeNeeded && this.#kept.size <= MAX_KEPT_RESULTS) break;
      this.#kept.delete(index);
    }
  }

  rejectAll(error: (outcome: Outcome) => Error): void {
    for (const { caller } of this.#unsent?.proposals ?? []) caller.reject(error("none"));
    for (const { proposals } of this.#sent.keys()) {
      for (const { caller } of proposals) caller.reject(error("unknown"));
    }
    this.#kept.clear();
  }

  /** Throws if this node has no leader to which it may send commands. */
  #newBundle(): Bundle<Result> {
    const status = this.#loop.raft.status();
    const { leaderId, term, commitIndex: afterIndex } = status;
    // An empty node may still join another cluster, which has other entries at the same indexes.
    // A removed node would never receive the entry.
    if (leaderId === undefined || status.lastIndex === 0 || status.isRemoved) {
      throw notLeader({ ...status, leaderId: undefined, conditions: this.#host.conditions() });
    }
    return { proposals: [], leaderId, term, afterIndex };
  }

  #checkSize(sizeBytes: number): void {
    const { raft, capacity } = this.#loop;
    const limitBytes = raft.options.limits.maxCommandBytes;
    if (sizeBytes > limitBytes) {
      throw commandTooLarge("command", { sizeBytes, limitBytes }, capacity.commandLimitCause);
    }
    const isFull = this.#size >= MAX_PENDING || this.#sizeBytes >= MAX_PENDING_BYTES;
    if (isFull) throw busy("forwarded proposals");
  }

  async #exchange(bundle: Bundle<Result>): Promise<void> {
    const { proposals, leaderId, term, afterIndex } = bundle;
    const commands = proposals.map(({ data, caller }) => ({ data, timeoutMs: caller.timeoutMs }));
    const request = encodeBundle({ term, commands });
    const checksums = commands.map(({ data }) => this.#sentCommands.add(data, afterIndex));
    const cancellation = new AbortController();
    this.#sent.set(bundle, cancellation);
    try {
      const timeoutMs = Math.max(...commands.map((command) => command.timeoutMs));
      const options = { timeoutMs, signal: cancellation.signal };
      const response = await this.#host.peerCalls.call(leaderId, request, options);
      this.#onResponse(bundle, response);
    } catch (error) {
      for (const { caller } of proposals) caller.reject(error);
    }
    for (const checksum of checksums) this.#sentCommands.delete(checksum);
    this.#sent.delete(bundle);
    this.#release(proposals);
  }

  /** Throws if the leader has rejected the whole bundle, or if its response is invalid. */
  #onResponse(bundle: Bundle<Result>, response: Uint8Array): void {
    const { proposals, leaderId, term, afterIndex } = bundle;
    const expected = outcomesSchema(proposals.length, afterIndex);
    // The schema confirms the type, and an outcome for each proposal.
    const outcomes = resultOf(response, expected, leaderId) as readonly CommandOutcome[];
    for (const [position, { caller }] of proposals.entries()) {
      const outcome = outcomes[position];
      if (typeof outcome === "number") this.#onCommitted({ index: outcome, term }, caller);
      if (typeof outcome === "object") caller.reject(new QuorateError(outcome));
    }
  }

  #onCommitted(entry: EntryId, caller: Waiting<Proposed<Result>>): void {
    const kept = this.#kept.get(entry.index);
    if (entry.index > this.#host.lastApplied()) {
      this.#host.proposals.follow(entry, caller);
    } else if (kept?.term === entry.term) {
      deliver(caller, kept);
    } else {
      const message =
        `this node lacks the result of index ${entry.index}: ` +
        "a snapshot of the leader has replaced it, or the leader's response came too late";
      caller.reject(outcomeUnknown(message, { ...entry, reason: "resultLost" }));
    }
  }

  #release(proposals: readonly Proposal<Result>[]): void {
    this.#size -= proposals.length;
    for (const { data } of proposals) this.#sizeBytes -= bundledSize(data);
  }
}
