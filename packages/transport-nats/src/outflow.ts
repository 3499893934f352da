// Applies backpressure to outgoing messages, since the NATS client would otherwise buffer them
// without limit. Appends and snapshots are queued here until the broker confirms earlier data, and
// are dropped if the queue is full.

import type { DropReason, Lane } from "@quorate/contracts";
import type { BrokerLink } from "./broker-link.ts";
import type { NatsLimits } from "./options.ts";

/** An encoded message and the subject to publish it to. */
export type Publication = { readonly subject: string; readonly bytes: Uint8Array };

/** Messages waiting to be sent to one peer on either the append or snapshot lane. */
type Queue = { readonly publications: Publication[]; bytes: number };

/**
 * Per-peer state. `controlBytes` counts control messages that have been published but not yet
 * confirmed by the broker.
 */
type Peer = { readonly append: Queue; readonly snapshot: Queue; controlBytes: number };

type OutflowOptions = {
  readonly link: Pick<BrokerLink, "isUp" | "epoch" | "publish" | "confirm">;
  readonly limits: Required<NatsLimits>;
  readonly onDropped: (peer: string, lane: Lane, reason: DropReason) => void;
};

/** Limits how much data can be queued or in flight, both per peer and in total. */
export class Outflow {
  readonly #options: OutflowOptions;
  readonly #peers: Map<string, Peer> = new Map();
  /** The non-empty queues in round-robin order, so that every peer and lane gets a turn. */
  readonly #waiting: Set<Queue> = new Set();
  #queuedBytes = 0;
  /**
   * Bytes of append and snapshot messages that have been published but not yet confirmed by the
   * broker.
   */
  windowBytes = 0;
  #isConfirming = false;
  #epoch = 0;

  constructor(options: OutflowOptions) {
    this.#options = options;
  }

  /**
   * Returns the number of bytes queued for a peer, including control messages that the broker
   * hasn't confirmed yet.
   */
  heldBytes(name: string): number {
    const peer = this.#peers.get(name);
    return peer === undefined ? 0 : peer.append.bytes + peer.snapshot.bytes + peer.controlBytes;
  }

  /**
   * Publishes a message or queues it for later. The message is dropped if there's no room or the
   * link is down.
   */
  send(name: string, lane: Lane, publication: Publication): void {
    const { link } = this.#options;
    if (!link.isUp) return;
    if (link.epoch !== this.#epoch) this.clear();
    const peer = this.#peer(name);
    const isTaken =
      lane === "control"
        ? this.#sendControl(peer, publication)
        : this.#queue(peer, lane, publication);
    if (!isTaken) this.#options.onDropped(name, lane, "queueFull");
  }

  /**
   * Discards a peer's queued messages. This doesn't affect messages that have already been
   * published.
   */
  forget(name: string): void {
    const { append, snapshot } = this.#peer(name);
    for (const queue of [append, snapshot]) {
      this.#queuedBytes -= queue.bytes;
      this.#waiting.delete(queue);
    }
    this.#peers.delete(name);
  }

  /**
   * Discards all queued messages when the connection is lost, so that we don't send stale messages
   * after reconnecting.
   */
  clear(): void {
    this.#peers.clear();
    this.#waiting.clear();
    this.#queuedBytes = 0;
    this.windowBytes = 0;
    this.#isConfirming = false;
    this.#epoch = this.#options.link.epoch;
  }

  #sendControl(peer: Peer, publication: Publication): boolean {
    if (peer.controlBytes + publication.bytes.length > this.#options.limits.controlInFlightBytes) {
      return false;
    }
    peer.controlBytes += publication.bytes.length;
    this.#publish(publication);
    return true;
  }

  #queue(peer: Peer, lane: Exclude<Lane, "control">, publication: Publication): boolean {
    const { limits } = this.#options;
    const queue = peer[lane];
    const size = publication.bytes.length;
    const maxBytes = lane === "append" ? limits.appendQueueBytes : limits.snapshotQueueBytes;
    if (queue.bytes + size > maxBytes || this.#queuedBytes + size > limits.totalQueueBytes) {
      return false;
    }
    queue.publications.push(publication);
    queue.bytes += size;
    this.#queuedBytes += size;
    this.#waiting.add(queue);
    this.#pump();
    return true;
  }

  /**
   * Publishes queued messages until the window is full, taking one from each queue in turn. A
   * message larger than the whole window is sent once nothing else is in flight.
   */
  #pump(): void {
    for (const queue of this.#waiting) {
      const [publication] = queue.publications;
      const size = publication?.bytes.length ?? 0;
      if (this.windowBytes > 0 && this.windowBytes + size > this.#options.limits.windowBytes) {
        return;
      }
      this.#waiting.delete(queue);
      if (publication === undefined) continue;
      queue.publications.shift();
      queue.bytes -= size;
      this.#queuedBytes -= size;
      this.windowBytes += size;
      // Re-adding the queue moves it to the end of the set, so this loop will come back to it after
      // the other queues.
      if (queue.publications.length > 0) this.#waiting.add(queue);
      this.#publish(publication);
    }
  }

  #publish(publication: Publication): void {
    if (!this.#isConfirming) {
      this.#isConfirming = true;
      // This microtask runs before the NATS client writes to the socket, so the confirmation ping
      // goes out in the same write as the messages.
      queueMicrotask(() => void this.#confirm());
    }
    this.#options.link.publish(publication.subject, publication.bytes);
  }

  /**
   * Waits for the broker to confirm everything published so far, then frees that space in the
   * window. Only one confirmation is in flight at a time.
   */
  async #confirm(): Promise<void> {
    const { link } = this.#options;
    const epoch = this.#epoch;
    if (link.epoch !== epoch || !link.isUp) return;
    const windowBytes = this.windowBytes;
    const controlBytes = [...this.#peers.values()].map((peer) => ({
      peer,
      bytes: peer.controlBytes,
    }));
    try {
      await link.confirm();
    } catch {
      // The connection was lost. There's nothing to undo here, because `clear` will reset the
      // counters.
      return;
    }
    if (this.#epoch !== epoch || link.epoch !== epoch) return;
    this.windowBytes -= windowBytes;
    for (const { peer, bytes } of controlBytes) peer.controlBytes -= bytes;
    this.#isConfirming = false;
    this.#pump();
    if (!this.#isConfirming && this.#hasUnconfirmed()) {
      this.#isConfirming = true;
      void this.#confirm();
    }
  }

  #hasUnconfirmed(): boolean {
    return this.windowBytes > 0 || [...this.#peers.values()].some((peer) => peer.controlBytes > 0);
  }

  #peer(name: string): Peer {
    const known = this.#peers.get(name);
    if (known !== undefined) return known;
    const peer = {
      append: { publications: [], bytes: 0 },
      snapshot: { publications: [], bytes: 0 },
      controlBytes: 0,
    };
    this.#peers.set(name, peer);
    return peer;
  }
}
