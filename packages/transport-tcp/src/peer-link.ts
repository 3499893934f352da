// Groups the lanes to a single peer. The peer only counts as connected while every lane is
// connected.

import { codeOf, type DropReason, type Lane, type Message } from "@quorate/contracts";
import { laneOf, lanes, ReportThrottle } from "@quorate/contracts/adapter-kit";
import type { Context } from "./context.ts";
import type { Failure } from "./handshake.ts";
import { LaneLink } from "./lane-link.ts";
import { maxBytesOn } from "./options.ts";

/**
 * How long to keep redialling a node that isn't a listed peer, measured from the last message we
 * tried to send it.
 */
const interestMs = 60_000;

/** Sends messages to one peer, and emits a single event each time its connection state changes. */
export class PeerLink {
  readonly #context: Context;
  readonly #peer: string;
  readonly #lanes: Readonly<Record<Lane, LaneLink>>;
  readonly #drops: ReportThrottle;
  readonly #openLanes = new Set<Lane>();
  readonly #reportedFailures = new Map<Lane, string>();
  /**
   * Lanes that were still open when `peerDisconnected` was emitted. They're expected to close too,
   * so that isn't reported as a separate failure.
   */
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

  /** The total number of bytes queued across all lanes. */
  get queuedBytes(): number {
    return lanes.reduce((sum, lane) => sum + this.#lanes[lane].outbox.bytes, 0);
  }

  /** Queues a message, or reports it as dropped if it can't be encoded or doesn't fit. */
  send(message: Message): void {
    const lane = laneOf[message.type];
    const { settings, identity } = this.#context;
    const { clusterName, incarnation } = identity;
    this.#lastSentMs = settings.clock.now();
    // Dial every lane rather than just this message's, because the peer doesn't count as connected
    // until they're all open.
    if (!this.#isConnected()) this.dialIfIdle();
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

  /** Dials any disconnected lanes that aren't backing off. */
  dialIfIdle(): void {
    for (const lane of lanes) this.#lanes[lane].dialIfIdle();
  }

  /** Dials all disconnected lanes immediately, skipping any backoff. */
  dial(): void {
    for (const lane of lanes) this.#lanes[lane].dial();
  }

  /** Closes the link after the peer has been removed or has moved to a new address. */
  retire(failure: Failure): void {
    if (this.#isConnected()) {
      this.#context.emit({ type: "peerDisconnected", peer: this.#peer, ...failure });
    }
    this.close();
  }

  close(): void {
    this.#drops.close();
    for (const lane of lanes) this.#lanes[lane].close();
  }

  #isConnected(): boolean {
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
    if (!this.#isConnected()) return;
    this.#reportedFailures.clear();
    this.#context.emit({ type: "peerConnected", peer: this.#peer });
  }

  #onFailure(lane: Lane, failure: Failure): void {
    const wasConnected = this.#isConnected();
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
