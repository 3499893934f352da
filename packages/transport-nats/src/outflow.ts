// Limits the bytes in flight to the broker, because the client library buffers without limit.
// Appends and snapshots wait here until the broker has confirmed earlier bytes. Messages that
// exceed the queue are dropped.

import type { DropReason, Lane } from "@quorate/contracts";
import type { BrokerLink } from "./broker-link.ts";
import type { NatsLimits } from "./options.ts";

/** One encoded message. */
export type Publication = { readonly subject: string; readonly bytes: Uint8Array };

/** The messages that wait for one peer, on the append or the snapshot lane. */
type Queue = { readonly publications: Publication[]; bytes: number };

/** `controlBytes` were published on the control lane and are not confirmed. */
type Peer = { readonly append: Queue; readonly snapshot: Queue; controlBytes: number };

type OutflowOptions = {
  readonly link: Pick<BrokerLink, "isUp" | "epoch" | "publish" | "confirm">;
  readonly limits: Required<NatsLimits>;
  readonly onDropped: (peer: string, lane: Lane, reason: DropReason) => void;
};

/** Bounds the queued and unconfirmed bytes, for each peer and in total. */
export class Outflow {
  readonly #options: OutflowOptions;
  readonly #peers: Map<string, Peer> = new Map();
  /** The queues that are not empty, in round-robin order. Lanes and peers take turns. */
  readonly #waiting: Set<Queue> = new Set();
  #queuedBytes = 0;
  /** The bytes of the append and snapshot lanes that are published and not confirmed. */
  #windowBytes = 0;
  #isConfirming = false;
  #epoch = 0;

  constructor(options: OutflowOptions) {
    this.#options = options;
  }

  /** Returns the bytes for a peer that are queued, or unconfirmed on the control lane. */
  heldBytes(name: string): number {
    const peer = this.#peers.get(name);
    return peer === undefined ? 0 : peer.append.bytes + peer.snapshot.bytes + peer.controlBytes;
  }

  /** Publishes, queues or drops a message. While the link is down, everything is dropped. */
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

  /** Drops the queue of a peer. Messages that were already published are still delivered. */
  forget(name: string): void {
    const { append, snapshot } = this.#peer(name);
    for (const queue of [append, snapshot]) {
      this.#queuedBytes -= queue.bytes;
      this.#waiting.delete(queue);
    }
    this.#peers.delete(name);
  }

  /**
   * Discards all queues after a lost connection, so that the next connection sends no outdated
   * messages.
   */
  clear(): void {
    this.#peers.clear();
    this.#waiting.clear();
    this.#queuedBytes = 0;
    this.#windowBytes = 0;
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
   * Fills the window with one message from each queue in turn. A message that is larger than the
   * window is sent when the window is empty.
   */
  #pump(): void {
    for (const queue of this.#waiting) {
      const [publication] = queue.publications;
      const size = publication?.bytes.length ?? 0;
      if (this.#windowBytes > 0 && this.#windowBytes + size > this.#options.limits.windowBytes) {
        return;
      }
      this.#waiting.delete(queue);
      if (publication === undefined) continue;
      queue.publications.shift();
      queue.bytes -= size;
      this.#queuedBytes -= size;
      this.#windowBytes += size;
      // Adding the queue again moves it to the end, where this loop reaches it again.
      if (queue.publications.length > 0) this.#waiting.add(queue);
      this.#publish(publication);
    }
  }

  #publish(publication: Publication): void {
    if (!this.#isConfirming) {
      this.#isConfirming = true;
      // This microtask runs before the library writes, so the ping shares one write with the
      // messages.
      queueMicrotask(() => void this.#confirm());
    }
    this.#options.link.publish(publication.subject, publication.bytes);
  }

  /**
   * Waits until the broker has received everything published so far, and then frees the window.
   * Only one confirmation is in flight at a time.
   */
  async #confirm(): Promise<void> {
    const { link } = this.#options;
    const epoch = this.#epoch;
    if (link.epoch !== epoch || !link.isUp) return;
    const windowBytes = this.#windowBytes;
    const controlBytes = [...this.#peers.values()].map((peer) => ({
      peer,
      bytes: peer.controlBytes,
    }));
    try {
      await link.confirm();
    } catch {
      // The connection was lost, and `clear` resets the counters.
      return;
    }
    if (this.#epoch !== epoch || link.epoch !== epoch) return;
    this.#windowBytes -= windowBytes;
    for (const { peer, bytes } of controlBytes) peer.controlBytes -= bytes;
    this.#isConfirming = false;
    this.#pump();
    if (!this.#isConfirming && this.#hasUnconfirmed()) {
      this.#isConfirming = true;
      void this.#confirm();
    }
  }

  #hasUnconfirmed(): boolean {
    return this.#windowBytes > 0 || [...this.#peers.values()].some((peer) => peer.controlBytes > 0);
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
