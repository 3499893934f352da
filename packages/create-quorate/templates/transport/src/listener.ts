// Accepts inbound connections from other nodes and delivers their messages to this node.

import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import {
  type Codec,
  codeOf,
  type Envelope,
  messageOf,
  QuorateError,
  systemClock,
  type TransportReceiver,
} from "@quorate/contracts";
import {
  decodeEnvelope,
  deliverTo,
  formatHostPort,
  type HostPort,
  printable,
  ReportThrottle,
  type UnknownEnvelope,
} from "@quorate/contracts/adapter-kit";
import { readFrames } from "./frames.ts";
import { socketOptions } from "./link.ts";

export class Listener {
  readonly #codec: Codec;
  readonly #receiver: TransportReceiver;
  /** Skips the types of message that only a later release knows, and delivers the rest. */
  readonly #deliver: (envelope: Envelope | UnknownEnvelope) => void;
  readonly #server = createServer(socketOptions, (socket) => this.#onConnection(socket));
  readonly #sockets = new Set<Socket>();
  readonly #reports = new ReportThrottle(systemClock);
  #listening: Promise<unknown> | undefined;

  constructor(codec: Codec, receiver: TransportReceiver) {
    this.#codec = codec;
    this.#receiver = receiver;
    this.#deliver = deliverTo(receiver);
    // Once the server is listening, an error only affects one connection. It's safe to ignore
    // because the peer will reconnect.
    this.#server.on("error", () => {});
  }

  /**
   * Starts listening. Rejects with `QUORATE_ADDRESS_IN_USE` if the port is taken, or
   * `QUORATE_OPTIONS_INVALID` for any other failure.
   */
  async listen(address: HostPort): Promise<void> {
    this.#listening = once(this.#server.listen(address.port, address.host), "listening");
    await this.#listening.catch((cause: unknown) => {
      throw new QuorateError({
        code: codeOf(cause) === "EADDRINUSE" ? "QUORATE_ADDRESS_IN_USE" : "QUORATE_OPTIONS_INVALID",
        message: `can't listen on ${formatHostPort(address)}: ${messageOf(cause)}`,
        hint: "Choose a free port and an address that belongs to this host.",
        cause,
      });
    });
  }

  async close(): Promise<void> {
    this.#reports.close();
    // Destroy the sockets first, because `server.close` waits for all connections to end.
    for (const socket of this.#sockets) socket.destroy();
    // Wait for any pending `listen`, or the server could start listening after we've closed it.
    await Promise.allSettled([this.#listening]);
    await new Promise((resolve) => {
      this.#server.close(resolve);
    });
  }

  #onConnection(socket: Socket): void {
    const from = socket.remoteAddress ?? "an unknown sender";
    this.#sockets.add(socket);
    socket.on("close", () => this.#sockets.delete(socket));
    // A peer that crashes resets its connection, and an unhandled `error` event would crash this
    // process too.
    socket.on("error", () => {});
    readFrames(socket, {
      onMessage: (bytes) => this.#onMessage(bytes, from),
      onGarbage: (detail) => this.#reportGarbage({ from, code: "QUORATE_DECODE_FAILED", detail }),
    });
  }

  #onMessage(bytes: Uint8Array, from: string): void {
    let envelope: Envelope | UnknownEnvelope;
    try {
      envelope = decodeEnvelope(this.#codec, bytes);
    } catch (error) {
      // Pass on the error message. It includes the codec's name, which lets the node explain that a
      // peer is using a different codec.
      this.#reportGarbage({ from, code: "QUORATE_DECODE_FAILED", detail: messageOf(error) });
      return;
    }
    const { clusterName, message } = envelope;
    const { identity } = this.#receiver;
    // Check the cluster and the recipient, but accept unknown senders, because a node that's
    // joining isn't in anyone's peer list yet.
    if (clusterName !== identity.clusterName) {
      const detail = `a message from cluster "${clusterName}"`;
      this.#reportGarbage({ from, code: "QUORATE_CLUSTER_MISMATCH", detail });
    } else if (message.to !== identity.nodeId) {
      const detail = `a message addressed to node "${message.to}"`;
      this.#reportGarbage({ from, code: "QUORATE_NODE_MISMATCH", detail });
    } else {
      this.#deliver(envelope);
    }
  }

  #reportGarbage({ from, code, detail }: { from: string; code: string; detail: string }): void {
    this.#reports.add(`${from} ${code}`, () => {
      this.#receiver.onEvent({ type: "garbageReceived", from, code, detail: printable(detail) });
    });
  }
}
