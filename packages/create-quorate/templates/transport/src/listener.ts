// Accepts the connections of other nodes, and delivers their messages.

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
  formatHostPort,
  type HostPort,
  printable,
  ReportThrottle,
} from "@quorate/contracts/adapter-kit";
import { readFrames } from "./frames.ts";
import { socketOptions } from "./link.ts";

export class Listener {
  readonly #codec: Codec;
  readonly #receiver: TransportReceiver;
  readonly #server = createServer(socketOptions, (socket) => this.#onConnection(socket));
  readonly #sockets = new Set<Socket>();
  readonly #reports = new ReportThrottle(systemClock);
  #listening: Promise<unknown> | undefined;

  constructor(codec: Codec, receiver: TransportReceiver) {
    this.#codec = codec;
    this.#receiver = receiver;
    // A later error of the server only loses one connection, and its peer dials again.
    this.#server.on("error", () => {});
  }

  /** Rejects with `QUORATE_ADDRESS_IN_USE` or `QUORATE_OPTIONS_INVALID`. */
  async listen(address: HostPort): Promise<void> {
    this.#listening = once(this.#server.listen(address.port, address.host), "listening");
    await this.#listening.catch((cause: unknown) => {
      throw new QuorateError({
        code: codeOf(cause) === "EADDRINUSE" ? "QUORATE_ADDRESS_IN_USE" : "QUORATE_OPTIONS_INVALID",
        message: `cannot listen at ${formatHostPort(address)}: ${messageOf(cause)}`,
        hint: "Give this node a free port, at an address of this machine.",
        cause,
      });
    });
  }

  async close(): Promise<void> {
    this.#reports.close();
    // The server waits for its connections to end.
    for (const socket of this.#sockets) socket.destroy();
    // A server that is about to listen would stay open.
    await Promise.allSettled([this.#listening]);
    await new Promise((resolve) => {
      this.#server.close(resolve);
    });
  }

  #onConnection(socket: Socket): void {
    const from = socket.remoteAddress ?? "an unknown sender";
    this.#sockets.add(socket);
    socket.on("close", () => this.#sockets.delete(socket));
    // A peer that dies resets its connection. Without this listener, that would end the process.
    socket.on("error", () => {});
    readFrames(socket, {
      onMessage: (bytes) => this.#onMessage(bytes, from),
      onGarbage: (detail) => this.#reportGarbage({ from, code: "QUORATE_DECODE_FAILED", detail }),
    });
  }

  #onMessage(bytes: Uint8Array, from: string): void {
    let envelope: Envelope;
    try {
      envelope = this.#codec.decode(bytes);
    } catch (error) {
      // The error names the codec. With it, the node can explain that a peer uses another one.
      this.#reportGarbage({ from, code: "QUORATE_DECODE_FAILED", detail: messageOf(error) });
      return;
    }
    const { clusterName, incarnation, message } = envelope;
    const { identity } = this.#receiver;
    // The sender need not be a peer: a node that joins is in no address book yet.
    if (clusterName !== identity.clusterName) {
      const detail = `a message of the cluster ${clusterName}`;
      this.#reportGarbage({ from, code: "QUORATE_CLUSTER_MISMATCH", detail });
    } else if (message.to !== identity.nodeId) {
      const detail = `a message for the node ${message.to}`;
      this.#reportGarbage({ from, code: "QUORATE_NODE_MISMATCH", detail });
    } else {
      this.#receiver.onMessage(message, incarnation);
    }
  }

  #reportGarbage({ from, code, detail }: { from: string; code: string; detail: string }): void {
    this.#reports.add(`${from} ${code}`, () => {
      this.#receiver.onEvent({ type: "garbageReceived", from, code, detail: printable(detail) });
    });
  }
}
