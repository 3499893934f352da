// All lanes to one peer. The peer is connected when all lanes are.

import { codeOf, type DropReason, type Lane, type Message } from "@quorate/contracts";
import { laneOf, lanes, ReportThrottle } from "@quorate/contracts/adapter-kit";
import type { Context } from "./context.ts";
import type { Failure } from "./handshake.ts";
import { LaneLink } from "./lane-link.ts";
import { maxBytesOn } from "./options.ts";

/** A node that is not a listed peer is redialled for this long after the last message to it. */
const interestMs = 60_000;

/** Sends to one peer, and reports changes of its state, each once. */
export class PeerLink {
  readonly #context: Context;
  readonly #peer: string;
  readonly #lanes: Readonly<Record<Lane, LaneLink>>;
  readonly #drops: ReportThrottle;
  readonly #openLanes = new Set<Lane>();
  readonly #reportedFailures = new Map<Lane, string>();
  /** Lanes that are still closing, after `peerDisconnected` was emitted. */
  #expectedEnds = new Set<Lane>();
  #lastSentMs = -Infinity;

  constructor(context: Context, peer: string) {
    this.#context = context;
    this.#peer = peer;
    this.#drops = new ReportThrottle(context.settings.clock);
    this.#lanes = {
      control: this.#link("control"),
      append: this.#link("append"),
      snapshot: this.#link("snapshot"),
    };
  }

  /** Bytes that wait to be written on all lanes. */
  get queuedBytes(): number {
    return lanes.reduce((sum, lane) => sum + this.#lanes[lane].outbox.bytes, 0);
  }

  /** Queues a message, or counts it as dropped. */
  send(message: Message): void {
    const lane = laneOf[message.type];
    const { settings, identity } = this.#context;
    const { clusterName, incarnation } = identity;
    this.#lastSentMs = settings.clock.now();
    // Dial all lanes, because the peer counts as connected only when all of them are open.
    this.dialIfIdle();
    let payload: Uint8Array;
    try {
      payload = settings.codec.encode({ clusterName, incarnation, message });
    } catch (error) {
      const reason = codeOf(error) === "QUORATE_TOO_LARGE" ? "tooLarge" : "notEncodable";
      this.#drop(lane, reason);
      return;
    }
    if (payload.length > maxBytesOn(lane, settings.limits.maxMessageBytes)) {
      this.#drop(lane, "tooLarge");
    } else if (!this.#lanes[lane].send(payload)) this.#drop(lane, "queueFull");
  }

  /** Dials the lanes that are neither connected nor waiting for their next attempt. */
  dialIfIdle(): void {
    for (const lane of lanes) this.#lanes[lane].dialIfIdle();
  }

  /** Dials the lanes that are not connected, even during their pause. */
  dial(): void {
    for (const lane of lanes) this.#lanes[lane].dial();
  }

  /** Closes the link because the peer was removed or its address changed. */
  retire(failure: Failure): void {
    if (this.#isConnected) {
      this.#context.emit({ type: "peerDisconnected", peer: this.#peer, ...failure });
    }
    this.close();
  }

  close(): void {
    this.#drops.close();
    for (const lane of lanes) this.#lanes[lane].close();
  }

  get #isConnected(): boolean {
    return this.#openLanes.size === lanes.length;
  }

  #drop(lane: Lane, reason: DropReason): void {
    const dropped = { type: "messagesDropped", peer: this.#peer, lane, reason } as const;
    this.#drops.add(`${lane} ${reason}`, (count) => this.#context.emit({ ...dropped, count }));
  }

  #link(lane: Lane): LaneLink {
    const { directory, settings } = this.#context;
    const route = { peer: this.#peer, lane };
    return new LaneLink(this.#context, route, {
      isWanted: () =>
        directory.listedPeers.includes(this.#peer) ||
        settings.clock.now() - this.#lastSentMs < interestMs,
      onOpen: () => this.#onOpen(lane),
      onFailure: (failure) => this.#onFailure(lane, failure),
    });
  }

  #onOpen(lane: Lane): void {
    this.#openLanes.add(lane);
    if (!this.#isConnected) return;
    this.#reportedFailures.clear();
    this.#context.emit({ type: "peerConnected", peer: this.#peer });
  }

  #onFailure(lane: Lane, failure: Failure): void {
    const wasConnected = this.#isConnected;
    this.#openLanes.delete(lane);
    if (wasConnected) {
      this.#expectedEnds = new Set(this.#openLanes);
      this.#context.emit({ type: "peerDisconnected", peer: this.#peer, ...failure });
      return;
    }
    if (this.#expectedEnds.delete(lane)) return;
    const text = `${failure.code} ${failure.detail}`;
    const isReported = [...this.#reportedFailures.values()].includes(text);
    this.#reportedFailures.set(lane, text);
    if (!isReported) this.#context.emit({ type: "peerUnreachable", peer: this.#peer, ...failure });
  }
}
