// Connects the call layer to a Raft node. There are three entry points for requests:
//
//   call          this node's calls, retried until they complete   callers/own-calls.ts
//   clients       requests from this node's clients                callers/client-requests.ts
//   onForwarded   requests forwarded by a follower                 callers/forwarding.ts

import type { Clock, Outcome, QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { CallOptions, NodeMonitor } from "@quorate/raft";
import {
  commandTooLarge,
  failureOf,
  mayHaveRun,
  notLeader,
  type Operation,
  stopped,
} from "@quorate/raft/internal";
import {
  type CallRequest,
  type CallResult,
  emptyQuery,
  traceBytesOf,
} from "@quorate/state/protocol";
import type { StateRaft } from "../state/state-raft.ts";
import type { CallLayer } from "./call-layer.ts";
import { ClientRequests } from "./callers/client-requests.ts";
import {
  handleForwarded,
  type ForwardedSubmission,
  Forwarder,
  type MessageLimits,
  messageLimits,
} from "./callers/forwarding.ts";
import { decodeKeepAlive } from "./callers/keep-alives.ts";
import { type OwnCallOptions, OwnCalls } from "./callers/own-calls.ts";
import { RemoteCallers } from "./callers/remote-callers.ts";

type NodeCallsDependencies = {
  readonly id: NodeId;
  readonly cluster: string;
  readonly layer: CallLayer;
  readonly raft: Pick<
    StateRaft,
    | "propose"
    | "query"
    | "activeMs"
    | "expectPause"
    | "fail"
    | "limits"
    | "commandLimitCause"
    | "currentStatus"
    | "peerCalls"
  >;
  readonly clock: Clock;
  readonly monitor: Pick<NodeMonitor, "measurements">;
  /** Aborted when the node closes or fails. If it failed, the abort reason is the error. */
  readonly ending: AbortSignal;
};

/**
 * Proposals don't need a timeout, because they always settle when the entry is applied or lost, or
 * shortly after the leader steps down.
 */
const untilDecided: CallOptions = { timeoutMs: Infinity };

/**
 * A lower bound on the buffer for this node's calls, so that a small `maxUncommittedBytes` only
 * slows down a burst of calls instead of failing them.
 */
const MIN_OWN_CALLS_BYTES = 8 * 1024 * 1024;
const MAX_OWN_CALLS = 100_000;

export class NodeCalls {
  readonly clients: ClientRequests;
  readonly #dependencies: NodeCallsDependencies;
  readonly #writes: Operation;
  readonly #messageLimits: MessageLimits;
  readonly #ownCalls: OwnCalls;
  /** The calls that this node retries on behalf of its clients. */
  readonly #clientCalls: OwnCalls;
  readonly #forwarder: Forwarder;
  readonly #remoteCallers: RemoteCallers;

  constructor(dependencies: NodeCallsDependencies) {
    const { id, layer, raft, clock, monitor, ending } = dependencies;
    const operation = monitor.measurements.operations.write;
    const { maxCommandBytes, maxUncommittedBytes } = raft.limits;
    const limits = messageLimits(maxCommandBytes);
    const forwarder = new Forwarder({
      id,
      peers: raft.peerCalls,
      clock,
      limits,
      maxQueuedBytes: maxUncommittedBytes,
      findLeader: () => this.#findLeader(),
      readCompletion: (submission, index) => this.#readCompletion(submission, index),
    });
    this.#forwarder = forwarder;
    this.#remoteCallers = new RemoteCallers(clock);
    this.#messageLimits = limits;
    this.#dependencies = dependencies;
    this.#writes = operation;
    const maxBytes = Math.max(MIN_OWN_CALLS_BYTES, 4 * maxUncommittedBytes);
    const shared = { layer, forwarder, clock, operation };
    this.#ownCalls = new OwnCalls({ ...shared, maxBytes, maxCalls: MAX_OWN_CALLS });
    this.#clientCalls = new OwnCalls({
      ...shared,
      maxBytes: maxUncommittedBytes,
      maxCalls: MAX_OWN_CALLS,
      isForClients: true,
    });
    this.clients = new ClientRequests({
      ...shared,
      node: dependencies,
      retrying: this.#clientCalls,
      checkSize: (call) => this.#tooLargeToForward(call),
    });
    layer.connect({
      propose: (entry) => raft.propose(entry, untilDecided),
      activeMs: () => raft.activeMs(),
      expectPause: (ms) => raft.expectPause(ms),
      notLeading: () => this.#notLeading(),
      fail: (error) => raft.fail(failureOf(error, "QUORATE_INVARIANT_VIOLATED")),
      maxCommandBytes,
      commandLimitCause: raft.commandLimitCause,
      maxUncommittedBytes,
    });
    if (ending.aborted) this.#close();
    ending.addEventListener("abort", () => this.#close());
  }

  /** Sends a call to the current leader, retrying until it gets a response or times out. */
  call(call: Omit<CallRequest, "requestId">, options: OwnCallOptions): Promise<CallResult> {
    try {
      const tooLarge = this.#tooLargeToForward(call);
      if (tooLarge !== undefined) throw tooLarge;
      return this.#ownCalls.submit(call, options);
    } catch (error) {
      if (!call.isBundle) this.#writes.failed(error);
      return Promise.reject(error);
    }
  }

  /** Sends a session keep-alive from this node, and resolves once the cluster has committed it. */
  keepSession(options: CallOptions): Promise<CallResult> {
    return this.#ownCalls.submit({ type: "keepSession" }, options);
  }

  /** Handles requests forwarded by another node. Rejects if the message is malformed. */
  onForwarded(message: Uint8Array): Promise<Uint8Array> {
    const { id, layer } = this.#dependencies;
    return handleForwarded(message, {
      node: this.#dependencies,
      layer,
      callers: this.#remoteCallers,
      limits: this.#messageLimits,
      notLeading: (term) =>
        term === layer.lastLedTerm ? this.#notLeading() : mayHaveRun(id, term),
    });
  }

  onKeepAlive(message: Uint8Array): void {
    this.#remoteCallers.onKeepAlive(decodeKeepAlive(message));
  }

  onPeerDisconnected(peer: NodeId): void {
    this.#remoteCallers.onDisconnected(peer);
  }

  onNewLeader(): void {
    // Defer the retries until the end of this turn, because the event that makes this node the
    // leader may not have been delivered yet.
    this.#dependencies.clock.defer(() => {
      this.#ownCalls.onNewLeader();
      this.#clientCalls.onNewLeader();
      this.clients.onNewLeader();
    });
  }

  /**
   * The size has to be checked before forwarding, because the transport would silently drop an
   * oversized message. If a bundle is too large, its calls will be resent individually.
   */
  #tooLargeToForward(call: Omit<CallRequest, "requestId">): QuorateError | undefined {
    const { raft } = this.#dependencies;
    const limitBytes = raft.limits.maxCommandBytes;
    const hasManyTraces = call.isBundle === true || (call.traceparents?.length ?? 0) > 1;
    const sizeBytes = call.body.length + (hasManyTraces ? traceBytesOf(call) : 0);
    if (sizeBytes <= limitBytes) return undefined;
    return commandTooLarge("call", { sizeBytes, limitBytes }, raft.commandLimitCause);
  }

  async #readCompletion(
    { request, timeoutMs }: ForwardedSubmission,
    index: number,
  ): Promise<Uint8Array | undefined> {
    const { raft, layer } = this.#dependencies;
    const applying = raft.query(emptyQuery, { consistency: "stale", minIndex: index, timeoutMs });
    // Ignore errors. If the wait fails, the lookup below finds nothing and the caller retries.
    await applying.catch(() => {});
    return request.type === "call" ? layer.completionAt(request, index) : undefined;
  }

  #findLeader(): { readonly id: NodeId; readonly term: number } | QuorateError {
    const { id, leaderId, term } = this.#dependencies.raft.currentStatus();
    return leaderId === undefined || leaderId === id ? this.#notLeading() : { id: leaderId, term };
  }

  #notLeading(): QuorateError {
    // Leave out the reason why this node stopped, so that the caller retries on another node.
    if (this.#dependencies.ending.aborted) return stopped(this.#dependencies.id, "none");
    const status = this.#dependencies.raft.currentStatus();
    // The status reports this node as the leader slightly before `setRole` is called. Clear the
    // leader hint in that case so that we don't redirect the caller back to ourselves.
    const leaderId = status.leaderId === status.id ? undefined : status.leaderId;
    return notLeader({ ...status, leaderId });
  }

  #stopped(outcome: Outcome): QuorateError {
    return stopped(this.#dependencies.id, outcome, this.#dependencies.ending.reason);
  }

  #close(): void {
    this.#ownCalls.close((outcome) => this.#stopped(outcome));
    this.#clientCalls.close((outcome) => this.#stopped(outcome));
    this.clients.close((outcome) => this.#stopped(outcome));
    this.#forwarder.close();
    this.#remoteCallers.close();
    this.#dependencies.layer.setRole(undefined);
  }
}
