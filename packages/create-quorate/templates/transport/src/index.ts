// A transport of one UDP packet per message. Raft tolerates lost, duplicated and reordered packets; the
// adapter checks size and content. It does not authenticate the sender: for one machine only.

import { createSocket, type Socket } from "node:dgram";
import type {
  Codec,
  DropReason,
  Message,
  PeerDirectory,
  Transport,
  TransportReceiver,
} from "@quorate/contracts";
import { laneOf } from "@quorate/contracts/adapter-kit";

/** Bytes that the system has not accepted yet; more is dropped. */
const maxInFlightBytes = 1024 * 1024;

/** A transport, and the port at which it listens once it has started. */
export type UdpTransport = Transport & { readonly port: number | undefined };

/** `portOf` returns the ports on which the other servers of this machine listen. */
export function udpTransport(
  codec: Codec,
  portOf: (nodeId: string) => number | undefined,
): UdpTransport {
  return new PacketTransport(codec, portOf);
}

class PacketTransport implements UdpTransport {
  /** A packet carries 65,507 bytes. A node cuts its messages to what its transport can carry. */
  readonly maxMessageBytes = 60_000;
  readonly #codec: Codec;
  readonly #portOf: (nodeId: string) => number | undefined;
  /** The system may grant less. Packets that do not fit are lost while this process is busy. */
  readonly #socket: Socket = createSocket({ type: "udp4", recvBufferSize: maxInFlightBytes });
  #receiver: TransportReceiver | undefined;
  #peers: PeerDirectory | undefined;
  #inFlightBytes = 0;
  #closing: Promise<void> | undefined;
  port: number | undefined;

  constructor(codec: Codec, portOf: (nodeId: string) => number | undefined) {
    this.#codec = codec;
    this.#portOf = portOf;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.once("error", reject).bind(0, "127.0.0.1", resolve);
    });
    // Whatever happens to packets later is a loss like any other.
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
    const bytes = this.#codec.encode({ clusterName, groupId: 0, incarnation, message });
    const reason = this.#excessOf(bytes.length);
    if (reason !== undefined) {
      const lane = laneOf[message.type];
      return this.#receiver.onEvent({
        type: "messagesDropped",
        peer: message.to,
        lane,
        count: 1,
        reason,
      });
    }
    this.#inFlightBytes += bytes.length;
    this.#socket.send(bytes, port, "127.0.0.1", () => (this.#inFlightBytes -= bytes.length));
  }

  close(): Promise<void> {
    this.#closing ??= new Promise((resolve) => this.#socket.close(resolve));
    return this.#closing;
  }

  #isPeer(nodeId: string): boolean {
    return nodeId !== this.#receiver?.identity.nodeId && (this.#peers?.has(nodeId) ?? true);
  }

  #excessOf(sizeBytes: number): DropReason | undefined {
    if (sizeBytes > this.maxMessageBytes) return "tooLarge";
    return this.#inFlightBytes + sizeBytes > maxInFlightBytes ? "queueFull" : undefined;
  }

  #onPacket(bytes: Buffer): void {
    const receiver = this.#receiver;
    if (receiver === undefined || this.#closing !== undefined) return;
    try {
      const { clusterName, incarnation, message } = this.#codec.decode(bytes);
      const { identity } = receiver;
      // The sender need not be a peer: a server that joins is not in the address book yet.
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
