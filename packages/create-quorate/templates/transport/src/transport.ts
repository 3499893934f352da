// An example TCP transport, with one listener for inbound messages and one link per peer for
// outbound messages. Raft tolerates message loss, so the transport doesn't need acknowledgements or
// retries.

import {
  type Codec,
  codeOf,
  type DropReason,
  type Message,
  type PeerDirectory,
  systemClock,
  type Transport,
  type TransportReceiver,
} from "@quorate/contracts";
import {
  alreadyStarted,
  checkCodecLimit,
  formatHostPort,
  type HostPort,
  isLoopback,
  laneOf,
  ReportThrottle,
} from "@quorate/contracts/adapter-kit";
import { MAX_MESSAGE_BYTES } from "./frames.ts";
import { Link } from "./link.ts";
import { Listener } from "./listener.ts";

export type SocketTransportOptions = {
  /** The message codec, which must be the same on every node. */
  readonly codec: Codec;
  readonly listen: HostPort;
  /**
   * The peers to use until `setPeers` is first called. After that, these are fallback addresses for
   * any peers that it doesn't give an address for.
   */
  readonly peers?: Readonly<Record<string, HostPort>>;
  /**
   * Allows listening on a non-loopback address, even though traffic isn't encrypted or
   * authenticated.
   */
  readonly insecure?: boolean;
};

export class SocketTransport implements Transport {
  /** Shown in the output of `quorate status`. */
  readonly name = "sockets";
  readonly maxMessageBytes = MAX_MESSAGE_BYTES;
  /**
   * Exposed so that the node can measure the codec's overhead and reject commands that wouldn't fit
   * in a message once encoded.
   */
  readonly codec: Codec;
  readonly isRemote: boolean;
  readonly #options: SocketTransportOptions;
  readonly #givenPeers: PeerDirectory;
  readonly #links = new Map<string, Link>();
  readonly #reports = new ReportThrottle(systemClock);
  #peers: PeerDirectory;
  #listener: Listener | undefined;
  /** Only set while the transport is running, from the end of `start` until `close`. */
  #receiver: TransportReceiver | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: SocketTransportOptions) {
    checkCodecLimit(options.codec, this.maxMessageBytes);
    const peers = Object.entries(options.peers ?? {});
    this.codec = options.codec;
    this.isRemote = !isLoopback(options.listen.host);
    this.#options = options;
    this.#givenPeers = new Map(peers.map(([peer, address]) => [peer, formatHostPort(address)]));
    this.#peers = this.#givenPeers;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    if (this.#listener !== undefined || this.#closing !== undefined) {
      throw alreadyStarted("socketTransport");
    }
    this.#listener = new Listener(this.codec, receiver);
    await this.#listener.listen(this.#options.listen);
    if (this.#closing !== undefined) return;
    this.#receiver = receiver;
    this.#updateLinks();
  }

  setPeers(peers: PeerDirectory): void {
    this.#peers = new Map(peers);
    this.#updateLinks();
  }

  send(message: Message): void {
    const link = this.#links.get(message.to);
    if (this.#receiver === undefined || link === undefined) return;
    const { clusterName, incarnation } = this.#receiver.identity;
    let bytes: Uint8Array;
    try {
      bytes = this.codec.encode({ clusterName, incarnation, message });
    } catch (error) {
      const reason = codeOf(error) === "QUORATE_TOO_LARGE" ? "tooLarge" : "notEncodable";
      this.#reportDrop(message, reason);
      return;
    }
    if (bytes.length > this.maxMessageBytes) this.#reportDrop(message, "tooLarge");
    else if (!link.send(bytes)) this.#reportDrop(message, "queueFull");
  }

  close(): Promise<void> {
    this.#closing ??= this.#release();
    return this.#closing;
  }

  async #release(): Promise<void> {
    this.#receiver = undefined;
    this.#reports.close();
    for (const link of this.#links.values()) link.close();
    await this.#listener?.close();
  }

  /**
   * Closes links to peers that have been removed or have changed address, and opens any missing
   * links.
   */
  #updateLinks(): void {
    const receiver = this.#receiver;
    if (receiver === undefined) return;
    for (const [peer, link] of this.#links) {
      if (this.#peers.has(peer) && link.address === this.#addressOf(peer)) continue;
      link.close();
      this.#links.delete(peer);
    }
    for (const peer of this.#peers.keys()) {
      if (this.#links.has(peer) || peer === receiver.identity.nodeId) continue;
      const link = new Link(peer, this.#addressOf(peer), (event) => receiver.onEvent(event));
      this.#links.set(peer, link);
      link.dial();
    }
  }

  #addressOf(peer: string): string | undefined {
    return this.#peers.get(peer) ?? this.#givenPeers.get(peer);
  }

  #reportDrop({ to: peer, type }: Message, reason: DropReason): void {
    const lane = laneOf[type];
    this.#reports.add(`${peer} ${lane} ${reason}`, (count) => {
      this.#receiver?.onEvent({ type: "messagesDropped", peer, lane, count, reason });
    });
  }
}
