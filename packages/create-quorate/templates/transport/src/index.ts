// A transport that sends each message as one UDP packet. Raft tolerates lost, duplicated and
// reordered packets, so the transport only checks their size and content.
//
// It does not authenticate the sender, so use it only within one machine.

import { createSocket, type Socket } from "node:dgram";
import type {
  Codec,
  DropReason,
  Message,
  PeerDirectory,
  Transport,
  TransportReceiver,
} from "@quorate/contracts";
import { checkCodecLimit, laneOf } from "@quorate/contracts/adapter-kit";

/**
 * The limit of the bytes that the operating system has not accepted yet. Messages beyond it are
 * dropped.
 */
const maxInFlightBytes = 1024 * 1024;

/** A transport, and the port at which it listens once it has started. */
export type UdpTransport = Transport & { readonly port: number | undefined };

/**
 * Creates the transport. `portOf` returns the port at which another node on this machine listens.
 */
export function udpTransport(
  codec: Codec,
  portOf: (nodeId: string) => number | undefined,
): UdpTransport {
  return new PacketTransport(codec, portOf);
}

class PacketTransport implements UdpTransport {
  /**
   * A UDP packet carries at most 65,507 bytes. The node keeps its messages below this property's
   * value.
   */
  readonly maxMessageBytes = 60_000;
  readonly #codec: Codec;
  readonly #portOf: (nodeId: string) => number | undefined;
  /**
   * The operating system may grant a smaller receive buffer. While this process is busy, packets
   * that do not fit into the buffer are lost.
   */
  readonly #socket: Socket = createSocket({ type: "udp4", recvBufferSize: maxInFlightBytes });
  #receiver: TransportReceiver | undefined;
  #peers: PeerDirectory | undefined;
  #inFlightBytes = 0;
  #closing: Promise<void> | undefined;
  port: number | undefined;

  constructor(codec: Codec, portOf: (nodeId: string) => number | undefined) {
    checkCodecLimit(codec, this.maxMessageBytes);
    this.#codec = codec;
    this.#portOf = portOf;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.once("error", reject).bind(0, "127.0.0.1", resolve);
    });
    // A later error of the socket only means a lost packet, which Raft tolerates.
    this.#socket.removeAllListeners("error").on("error", () => {});
    this.#socket.on("message", (bytes) => this.#onPacket(bytes));
    this.port = this.#socket.address().port;
    this.#receiver = receiver;
  }

  setPeers(peers: PeerDirectory): void {
    this.#peers = peers;
  }

  send(message: Message): void {
    const port = this.#isPeer(message.to) ? this.#portOf(message.to) : undefined;
    if (this.#receiver === undefined || this.#closing !== undefined || port === undefined) return;
    const { clusterName, incarnation } = this.#receiver.identity;
    const bytes = this.#codec.encode({ clusterName, incarnation, message });
    const reason = this.#reasonToDrop(bytes.length);
    if (reason !== undefined) {
      const peer = message.to;
      const lane = laneOf[message.type];
      this.#receiver.onEvent({ type: "messagesDropped", peer, lane, count: 1, reason });
      return;
    }
    this.#inFlightBytes += bytes.length;
    this.#socket.send(bytes, port, "127.0.0.1", () => {
      this.#inFlightBytes -= bytes.length;
    });
  }

  close(): Promise<void> {
    this.#closing ??= new Promise((resolve) => this.#socket.close(resolve));
    return this.#closing;
  }

  #isPeer(nodeId: string): boolean {
    return nodeId !== this.#receiver?.identity.nodeId && (this.#peers?.has(nodeId) ?? true);
  }

  #reasonToDrop(sizeBytes: number): DropReason | undefined {
    if (sizeBytes > this.maxMessageBytes) return "tooLarge";
    return this.#inFlightBytes + sizeBytes > maxInFlightBytes ? "queueFull" : undefined;
  }

  #onPacket(bytes: Buffer): void {
    const receiver = this.#receiver;
    if (receiver === undefined || this.#closing !== undefined) return;
    try {
      const { clusterName, incarnation, message } = this.#codec.decode(bytes);
      const { identity } = receiver;
      // Accept senders that are not peers, because a joining node is not in the peer directory
      // yet.
      const isOurs = clusterName === identity.clusterName && message.to === identity.nodeId;
      if (isOurs) receiver.onMessage(message, incarnation);
    } catch (error) {
      const code = "QUORATE_DECODE_FAILED";
      receiver.onEvent({
        type: "garbageReceived",
        from: "an unknown sender",
        code,
        detail: String(error),
      });
    }
  }
}
