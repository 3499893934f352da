// Simulates the network links between nodes and the packets in flight on them.
import type { Message, NodeId } from "@quorate/core";
import type { Packet } from "./packet.ts";

/** One-way latency for every packet, chosen so that a round trip fits between two heartbeats. */
export const LATENCY_MS = 15;

/** How long a packet takes to get far enough from its sender to be visible in a still frame. */
export const VISIBLE_MS = Math.floor(LATENCY_MS / 2);

/** Packets on a cut link are dropped halfway, so that the reader sees them reach the break. */
const MIDWAY_MS = Math.ceil(LATENCY_MS / 2);

/** Caps the history of lost packets, because a link can stay cut for hours. */
const MAX_LOST = 200;

export class Network {
  packets: readonly Packet[] = [];
  /** Recently lost packets, oldest first. */
  lost: readonly Packet[] = [];
  readonly #cutLinks = new Set<string>();
  #lastId = 0;

  send(message: Message, now: number): void {
    this.#lastId += 1;
    this.packets = [...this.packets, { id: this.#lastId, message, sentAt: now }];
  }

  /** Removes and returns the messages that arrive at `now`. Must be called every millisecond. */
  takeArrived(now: number, isStopped: (id: NodeId) => boolean): readonly Message[] {
    const hasArrived = ({ sentAt }: Packet) => now - sentAt >= LATENCY_MS;
    this.drop(now, (packet) => now - packet.sentAt === MIDWAY_MS && this.isBlocked(packet, now));
    this.drop(now, (packet) => hasArrived(packet) && isStopped(packet.message.to));
    const arrived = this.packets.filter(hasArrived);
    this.packets = this.packets.filter((packet) => !hasArrived(packet));
    return arrived.map(({ message }) => message);
  }

  drop(now: number, isLost: (packet: Packet) => boolean): void {
    for (const packet of this.packets.filter(isLost)) {
      this.lost = [...this.lost, { ...packet, lostAt: now }].slice(-MAX_LOST);
    }
    this.packets = this.packets.filter((packet) => !isLost(packet));
  }

  /** Returns true if a packet's link is cut, and the packet hadn't passed the break by `now`. */
  isBlocked({ message, sentAt }: Packet, now: number): boolean {
    return now - sentAt <= MIDWAY_MS && this.isCut(message.from, message.to);
  }

  isCut(one: NodeId, other: NodeId): boolean {
    return this.#cutLinks.has(linkName(one, other));
  }

  /** Cuts the link in both directions. */
  cut(one: NodeId, other: NodeId): void {
    this.#cutLinks.add(linkName(one, other));
  }

  mend(one: NodeId, other: NodeId): void {
    this.#cutLinks.delete(linkName(one, other));
  }
}

function linkName(one: NodeId, other: NodeId): string {
  return [one, other].toSorted().join(" ");
}
