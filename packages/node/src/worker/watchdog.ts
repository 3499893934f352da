// Keeps the leadership away from a node whose application hangs. The worker's heartbeats continue
// during a hang, so no other node would replace a leader that runs no calls.
//
//   long-work.ts      shows what the application's thread is running
//   block.ts          decides when a block is a hang
//   hang-notices.ts   reports a hang to the other nodes

import type { Clock, IncidentEvent, Transport } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { RaftNode } from "@quorate/raft";
import { noTransport } from "@quorate/raft/internal";
import { Block, blockIncident, type Sample } from "./block.ts";
import { type Culprit, encodeNotice } from "./hang-notices.ts";
import { runningWork, type SharedLongWork } from "./long-work.ts";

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
  /** Begins with each ping, and ends with its pong. */
  #block: Block | undefined;
  /** The latest incident about that block. */
  #incident: IncidentEvent | undefined;
  #nextNoticeMs = 0;
  #hasNamedCulprit = false;
  /** The voters to which a transfer has failed during that block. */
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
    // A long write has ended within its limit, so other leaders may run it again.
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
    // A write within its limit is no hang, but an operator must learn why all writes wait.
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
    const notice = encodeNotice({ peer: id, detail, hint, culprit });
    this.#nextNoticeMs = clock.now() + NOTICE_EVERY_MS;
    this.#hasNamedCulprit ||= culprit !== undefined;
    for (const voter of configuration.voters) {
      if (voter === id) continue;
      const onResponse = (): void => {
        if (hang !== undefined && hang === this.#block) this.#transferTo(voter);
      };
      raft.peerCalls.call(voter, notice, {}).then(onResponse, () => {});
    }
  }

  /**
   * The target has just responded to a notice. So its application is not blocked, and it will not
   * run the write that blocks this node.
   */
  #transferTo(voter: NodeId): void {
    const { raft } = this.#parts;
    const { role, transferringTo } = raft.currentStatus();
    if (role !== "leader" || transferringTo !== undefined) return;
    // The fastest voter may be unable to take over. It misses one round, so that another is tried.
    if (this.#failedTargets.delete(voter)) return;
    raft.transferLeadership(voter).catch(() => this.#failedTargets.add(voter));
  }
}

/**
 * Returns a transport that drops `timeoutNow` while the application hangs. Otherwise two such
 * nodes would pass leadership back and forth. Their own elections continue: a hanging node may
 * be the only one with the whole log, and it transfers leadership as soon as it has won.
 */
export function rejectingTransfers(transport: Transport, isHanging: () => boolean): Transport {
  // A node that runs alone accepts no other object.
  if (transport === noTransport) return transport;
  return {
    get maxMessageBytes() {
      return transport.maxMessageBytes;
    },
    get isRemote() {
      return transport.isRemote;
    },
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
