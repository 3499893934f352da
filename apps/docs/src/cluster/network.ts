// The links between the nodes, and the packets on them.
import type { Message, NodeId } from "@quorate/core";
import type { Packet } from "./packet.ts";

/** The time that every packet takes. A round trip fits between two heartbeats. */
export const LATENCY_MS = 15;

/** A cut link loses a packet of this age, so that the reader sees the packet reach the cut. */
const MIDWAY_MS = Math.ceil(LATENCY_MS / 2);

export class Network {
  packets: readonly Packet[] = [];
  readonly #cutLinks = new Set<string>();
  #lastId = 0;

  send(message: Message, now: number): void {
    this.#lastId += 1;
    this.packets = [...this.packets, { id: this.#lastId, message, sentAt: now }];
  }

  /** Removes and returns the messages that arrive at `now`. Call it for every millisecond. */
  takeArrived(now: number): readonly Message[] {
    this.drop(({ message, sentAt }) => {
      return now - sentAt === MIDWAY_MS && this.isCut(message.from, message.to);
    });
    const arrived = this.packets.filter(({ sentAt }) => now - sentAt >= LATENCY_MS);
    this.drop((packet) => arrived.includes(packet));
    return arrived.map(({ message }) => message);
  }

  drop(isLost: (packet: Packet) => boolean): void {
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
