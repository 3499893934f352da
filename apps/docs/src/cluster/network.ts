// The links between the nodes, and the packets on them.
import type { Message, NodeId } from "@quorate/core";
import type { Packet } from "./packet.ts";

/** The time that every packet takes. A round trip fits between two heartbeats. */
export const LATENCY_MS = 15;

/** The age at which a packet is far enough from its sender to be shown in a still picture. */
export const VISIBLE_MS = Math.floor(LATENCY_MS / 2);

/** A cut link loses a packet of this age, so that the reader sees the packet reach the cut. */
const MIDWAY_MS = Math.ceil(LATENCY_MS / 2);

/** A cut link loses packets for hours, so only this many are kept. */
const MAX_LOST = 200;

export class Network {
  packets: readonly Packet[] = [];
  /** The latest lost packets, oldest first. */
  lost: readonly Packet[] = [];
  readonly #cutLinks = new Set<string>();
  #lastId = 0;

  send(message: Message, now: number): void {
    this.#lastId += 1;
    this.packets = [...this.packets, { id: this.#lastId, message, sentAt: now }];
  }

  /** Removes and returns the messages that arrive at `now`. Call it for every millisecond. */
  takeArrived(now: number, isStopped: (id: NodeId) => boolean): readonly Message[] {
    const hasArrived = ({ sentAt }: Packet) => now - sentAt >= LATENCY_MS;
    this.drop(now, ({ message, sentAt }) => {
      return now - sentAt === MIDWAY_MS && this.isCut(message.from, message.to);
    });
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
