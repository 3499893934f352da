// Lets a follower take a proposal, by sending its command to the leader. Thesis 6.2.
//
// The leader responds with the index at which it has committed the command. The result comes from
// the follower's own `apply` of that index, so results need no encoding.
//
// A request is sent once, and is valid only in the term of its leader. A command has no identity by
// which a leader could recognise a retry, so a second request could apply it twice.

import type { CommittedCommand, QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import type { Entry, EntryId, NodeId, Ready } from "@quorate/core";
import type { Condition, Proposed } from "../api.ts";
import { busy, commandTooLarge, mayHaveRun, notLeader, outcomeUnknown } from "../errors.ts";
import { respondWith, resultOf } from "./leader-response.ts";
import type { Loop } from "./loop.ts";
import type { PeerCalls } from "./peer-calls.ts";
import type { Proposal, Proposals } from "./proposals.ts";
import { deliver } from "./results.ts";
import { SentCommands } from "./sent-commands.ts";
import { Waiting } from "./waiting.ts";

/** The node, as its forwarded proposals use it. */
type Host<Result> = {
  readonly peerCalls: PeerCalls;
  readonly proposals: Proposals<Result>;
  readonly propose: (proposal: Proposal<Result>) => void;
  readonly lastApplied: () => number;
  readonly lastLedTerm: () => number | undefined;
  readonly conditions: () => readonly Condition[];
};

/** A proposal that waits for the leader's response. */
type Sent<Result> = {
  readonly caller: Waiting<Proposed<Result>>;
  readonly leaderId: NodeId;
  readonly term: number;
  /** The entry will have a higher index than this. */
  readonly afterIndex: number;
  readonly checksum: number;
  readonly cancellation: AbortController;
};

type Request = { readonly term: number; readonly timeoutMs: number; readonly data: Uint8Array };

/** See `peer-calls.ts`. */
const CALL_TYPE = 0x82;
/** The type, and the term and the timeout as 64-bit floats. The command follows. */
const HEADER_BYTES = 17;
/** Half of a transport's usual queue. A full queue drops requests, with an unknown outcome. */
const MAX_SENT_BYTES = 8 * 2 ** 20;
/** Limits the results that one lost response can keep in memory. */
const MAX_KEPT_RESULTS = 100_000;
/** The most proposals of all followers that a leader has in progress. */
const MAX_SERVING = 10_000;

/** Both ends of the forwarding on one node: it sends as a follower, and responds as the leader. */
export class ForwardedProposals<Result> {
  readonly #loop: Loop;
  readonly #host: Host<Result>;
  /** The oldest comes first. */
  readonly #sent = new Set<Sent<Result>>();
  readonly #sentCommands = new SentCommands();
  #sentBytes = 0;
  #serving = 0;
  /**
   * The results of recent commands, by index. This node may apply a command before the leader's
   * response has told it whose command that is.
   */
  readonly #kept = new Map<number, Proposed<Result>>();

  constructor(loop: Loop, host: Host<Result>) {
    this.#loop = loop;
    this.#host = host;
    host.peerCalls.handle(CALL_TYPE, (bytes) => respondWith(() => this.#serve(decode(bytes))));
  }

  get size(): number {
    return this.#sent.size;
  }

  /** Sends a command to the leader. `data` is copied at once. */
  send(data: Uint8Array, caller: Waiting<Proposed<Result>>): void {
    const status = this.#loop.raft.status();
    const { leaderId, term, commitIndex: afterIndex } = status;
    // An empty node may still join another cluster, which has other entries at the same indexes.
    // A removed node would never receive the entry.
    if (leaderId === undefined || status.lastIndex === 0 || status.isRemoved) {
      const conditions = this.#host.conditions();
      caller.reject(notLeader({ ...status, leaderId: undefined, conditions }));
      return;
    }
    const rejection = this.#rejectionOfSize(data.byteLength);
    if (rejection !== undefined) {
      caller.reject(rejection);
      return;
    }
    const checksum = this.#sentCommands.add(data, afterIndex);
    const cancellation = new AbortController();
    const sent = { caller, leaderId, term, afterIndex, checksum, cancellation };
    void this.#exchange(sent, encode({ term, timeoutMs: caller.timeoutMs, data }));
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
    for (const event of events) {
      if (event.type !== "leaderChanged") continue;
      const deadlineMs = nowMs + this.#loop.raft.status().contactTimeoutMs;
      for (const { term, caller } of this.#sent) {
        if (term < event.term) caller.deadlineMs = Math.min(caller.deadlineMs, deadlineMs);
      }
    }
  }

  /** Rejects the proposals whose deadline has passed, and drops the results that none can need. */
  expire(nowMs: number): void {
    for (const { caller, leaderId, cancellation } of this.#sent) {
      if (nowMs >= caller.deadlineMs) {
        caller.reject(outcomeUnknown(`${leaderId} did not respond to a forwarded proposal`));
      }
      if (caller.isSettled) cancellation.abort();
    }
    const [oldest] = this.#sent;
    for (const index of this.#kept.keys()) {
      const mayBeNeeded = oldest !== undefined && index > oldest.afterIndex;
      if (mayBeNeeded && this.#kept.size <= MAX_KEPT_RESULTS) break;
      this.#kept.delete(index);
    }
  }

  rejectAll(error: () => Error): void {
    for (const { caller } of this.#sent) caller.reject(error());
    this.#kept.clear();
  }

  #rejectionOfSize(sizeBytes: number): QuorateError | undefined {
    const { raft, capacity } = this.#loop;
    const limitBytes = raft.options.limits.maxCommandBytes;
    if (sizeBytes > limitBytes) {
      return commandTooLarge("command", { sizeBytes, limitBytes }, capacity.commandLimitCause);
    }
    return this.#sentBytes >= MAX_SENT_BYTES ? busy("forwarded proposals") : undefined;
  }

  async #exchange(sent: Sent<Result>, request: Uint8Array): Promise<void> {
    const { caller, leaderId, term, cancellation } = sent;
    this.#sent.add(sent);
    this.#sentBytes += request.byteLength;
    try {
      const options = { timeoutMs: caller.timeoutMs, signal: cancellation.signal };
      const response = await this.#host.peerCalls.call(leaderId, request, options);
      const index = Number(resultOf(response, schema.count, leaderId));
      this.#onCommitted({ index, term }, caller);
    } catch (error) {
      caller.reject(error);
    }
    this.#sentCommands.delete(sent.checksum);
    this.#sent.delete(sent);
    this.#sentBytes -= request.byteLength;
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
      caller.reject(outcomeUnknown(message, entry));
    }
  }

  /** Proposes the command of another node, and resolves with its index when it is committed. */
  async #serve({ term, timeoutMs, data }: Request): Promise<number> {
    const { raft, clock } = this.#loop;
    if (term !== this.#host.lastLedTerm()) throw mayHaveRun(raft.options.id, term);
    if (this.#serving >= MAX_SERVING) throw busy("forwarded proposals at the leader");
    const caller = new Waiting<Proposed<Result>>(clock.now(), { timeoutMs }, "unknown");
    this.#host.propose({ type: "proposal", data, caller, term });
    this.#serving += 1;
    try {
      const { index } = await caller.promise;
      return index;
    } finally {
      this.#serving -= 1;
    }
  }
}

function encode({ term, timeoutMs, data }: Request): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + data.byteLength);
  const header = new DataView(bytes.buffer);
  header.setUint8(0, CALL_TYPE);
  header.setFloat64(1, term);
  header.setFloat64(9, timeoutMs);
  bytes.set(data, HEADER_BYTES);
  return bytes;
}

/** Throws if the bytes are shorter than a header. */
function decode(bytes: Uint8Array): Request {
  const header = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return {
    term: header.getFloat64(1),
    timeoutMs: header.getFloat64(9),
    data: bytes.subarray(HEADER_BYTES),
  };
}
