// Moves leadership away from a node whose application has hung. The worker keeps sending heartbeats
// during a hang, so without this the cluster would never replace a leader that can't process calls.
// The files in ../blocking decide when it has hung, and tell the other nodes.

import type { Clock, IncidentEvent, Transport } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { RaftNode } from "@quorate/raft";
import { noTransport } from "@quorate/raft/internal";
import { Block, blockIncident, type Sample } from "../blocking/block.ts";
import { type Culprit, encodeNotice } from "../blocking/hang-notices.ts";
import { runningWork, type SharedLongWork } from "../blocking/long-work.ts";

type WatchdogParts = {
  readonly raft: Pick<
    RaftNode<never, unknown, unknown>,
    "activeMs" | "currentStatus" | "transferLeadership" | "peerCalls"
  >;
  readonly clock: Clock;
  readonly hangMs: number;
  readonly longWork: SharedLongWork;
  readonly pingEveryMs: number;
  readonly sendPing: () => void;
  readonly onIncident: (incident: IncidentEvent) => void;
};

const NOTICE_EVERY_MS = 500;

export class Watchdog {
  readonly #parts: WatchdogParts;
  /** Tracks the outstanding ping, from when it's sent until the pong arrives. */
  #block: Block | undefined;
  /** The latest incident reported for the current block. */
  #incident: IncidentEvent | undefined;
  #nextNoticeMs = 0;
  #hasNamedCulprit = false;
  /** Voters that we've failed to transfer leadership to during the current block. */
  readonly #failedTargets = new Set<NodeId>();
  #cancelTimer = (): void => {};

  constructor(parts: WatchdogParts) {
    this.#parts = parts;
    this.#tick();
  }

  get isHanging(): boolean {
    return this.#block?.isHang === true;
  }

  onPong(): void {
    // The long write finished within its time limit, so tell the other nodes that they can run it
    // again.
    if (this.#hasNamedCulprit && !this.isHanging) this.#sendNotices(undefined);
    this.#hasNamedCulprit = false;
    this.#block = undefined;
    this.#incident = undefined;
    this.#failedTargets.clear();
  }

  stop(): void {
    this.#cancelTimer();
  }

  #tick(): void {
    const { raft, clock, hangMs, pingEveryMs, sendPing, onIncident } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + pingEveryMs, () => this.#tick());
    const sample = this.#sample();
    const block = this.#block;
    if (block === undefined) {
      this.#block = new Block(sample, hangMs);
      sendPing();
      return;
    }
    const wasHang = block.isHang;
    block.extend(sample);
    const isNewHang = block.isHang && !wasHang;
    // A write that's within its time limit isn't a hang, but report it anyway so that operators can
    // see why all other writes are waiting.
    const isNewLongWrite = this.#incident === undefined && block.isLongWrite;
    if (isNewHang || isNewLongWrite) {
      this.#incident = blockIncident(raft.currentStatus().id, block);
      onIncident(this.#incident);
      this.#sendNotices(block.culprit);
      return;
    }
    const needsSuccessor = block.isHang && sample.leadingTerm !== undefined;
    const concernsOthers = needsSuccessor || block.isLongWrite || block.culprit !== undefined;
    if (concernsOthers && clock.now() >= this.#nextNoticeMs) this.#sendNotices(block.culprit);
  }

  #sample(): Sample {
    const { raft, longWork } = this.#parts;
    const { role, term } = raft.currentStatus();
    const leadingTerm = role === "leader" ? term : undefined;
    return { atMs: raft.activeMs(), work: runningWork(longWork), leadingTerm };
  }

  #sendNotices(culprit: Culprit | undefined): void {
    if (this.#incident === undefined) return;
    const { raft, clock } = this.#parts;
    const { id, configuration } = raft.currentStatus();
    const { detail, hint } = this.#incident;
    const hang = this.isHanging ? this.#block : undefined;
    const isWithinLimit = !this.isHanging;
    const notice = encodeNotice({ peer: id, detail, hint, culprit, isWithinLimit });
    this.#nextNoticeMs = clock.now() + NOTICE_EVERY_MS;
    this.#hasNamedCulprit ||= culprit !== undefined;
    for (const voter of configuration.voters) {
      if (voter === id) continue;
      const onResponse = (): void => {
        if (hang !== undefined && hang === this.#block) this.#transferTo(voter);
      };
      raft.peerCalls.call(voter, notice, {}).then(onResponse, () => {});
    }
    // Notify learners too. They can't take over, but they may have calls waiting for this write.
    for (const learner of configuration.learners) {
      if (learner !== id) raft.peerCalls.call(learner, notice, {}).catch(() => {});
    }
  }

  /**
   * Transfers leadership to a voter that has just answered a hang notice. The answer shows that the
   * voter's application is responsive and that it won't run the write that's blocking this node.
   */
  #transferTo(voter: NodeId): void {
    const { raft } = this.#parts;
    const { role, transferringTo } = raft.currentStatus();
    if (role !== "leader" || transferringTo !== undefined) return;
    // The fastest voter to respond may not be able to take over, so after a failed transfer, skip
    // it for one round to give another voter a chance.
    if (this.#failedTargets.delete(voter)) return;
    raft.transferLeadership(voter).catch(() => this.#failedTargets.add(voter));
  }
}

/**
 * Wraps a transport so that it drops `timeoutNow` messages while the application is hung. Otherwise
 * two hung nodes would pass leadership back and forth. A hung node can still start its own
 * elections, because it may be the only node with a complete log, and it transfers leadership as
 * soon as it wins.
 */
export function rejectingTransfers(transport: Transport, isHanging: () => boolean): Transport {
  // A standalone node only accepts `noTransport` itself, so don't wrap it.
  if (transport === noTransport) return transport;
  return {
    get maxMessageBytes() {
      return transport.maxMessageBytes;
    },
    get isRemote() {
      return transport.isRemote;
    },
    isBridge: transport.isBridge,
    codec: transport.codec,
    discovery: transport.discovery,
    start: (receiver) =>
      transport.start({
        ...receiver,
        onMessage(message, sender) {
          if (message.type !== "timeoutNow" || !isHanging()) receiver.onMessage(message, sender);
        },
      }),
    setPeers: (peers) => transport.setPeers(peers),
    send: (message) => transport.send(message),
    close: () => transport.close(),
  };
}
