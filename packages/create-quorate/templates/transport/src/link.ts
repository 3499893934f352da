// The connection to one peer at one address. It only sends: the peer responds through its own link.

import { connect, type Socket } from "node:net";
import type { TransportEvent } from "@quorate/contracts";
import { parseHostPort, printable } from "@quorate/contracts/adapter-kit";
import { MAX_MESSAGE_BYTES, writeFrame } from "./frames.ts";

const REDIAL_MS = 100;
/** A machine that is down rejects no connection, and the system would wait for minutes. */
const CONNECT_TIMEOUT_MS = 5000;
const MAX_QUEUE_BYTES = 2 * MAX_MESSAGE_BYTES;

/** Keep-alive ends an idle connection to a machine that has lost power. */
export const socketOptions = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 2000 };

export class Link {
  readonly address: string | undefined;
  readonly #peer: string;
  readonly #onEvent: (event: TransportEvent) => void;
  /** Undefined between two attempts to connect. */
  #socket: Socket | undefined;
  #redialTimer: NodeJS.Timeout | undefined;
  #lastEvent: TransportEvent["type"] | undefined;

  constructor(peer: string, address: string | undefined, onEvent: (event: TransportEvent) => void) {
    this.#peer = peer;
    this.address = address;
    this.#onEvent = onEvent;
  }

  /** Connects, and connects again after every failure, until `close`. */
  dial(): void {
    const target = parseHostPort(this.address ?? "");
    if (target === undefined) {
      this.#reportFailure("the address is not host:port");
      return;
    }
    const socket = connect({ ...target, ...socketOptions, timeout: CONNECT_TIMEOUT_MS });
    this.#socket = socket;
    let cause = "the connection was closed";
    // Without this listener, an error would end the process. `close` follows every error.
    socket.on("error", (error) => (cause = error.message));
    socket.on("timeout", () => socket.destroy(new Error("the attempt to connect timed out")));
    socket.on("connect", () => {
      socket.setTimeout(0);
      this.#report({ type: "peerConnected", peer: this.#peer });
    });
    socket.on("close", () => {
      if (this.#socket !== socket) return;
      this.#socket = undefined;
      // Do not wait for the next message. Followers send each other nothing, and only
      // `peerConnected` tells the node that its peer has restarted.
      this.#redialTimer = setTimeout(() => this.dial(), REDIAL_MS);
      this.#reportFailure(cause);
    });
    // A socket with unread data would not notice the end of its connection.
    socket.resume();
  }

  /** Returns false if the queue is full. Drops the message while the peer is unreachable. */
  send(message: Uint8Array): boolean {
    if (this.#socket === undefined) return true;
    if (this.#socket.writableLength + message.length > MAX_QUEUE_BYTES) return false;
    writeFrame(this.#socket, message);
    return true;
  }

  close(): void {
    clearTimeout(this.#redialTimer);
    this.#socket?.destroy();
    this.#socket = undefined;
  }

  #reportFailure(cause: string): void {
    const type = this.#lastEvent === "peerConnected" ? "peerDisconnected" : "peerUnreachable";
    const detail = printable(`${this.#peer} at ${this.address ?? "no address"}: ${cause}`);
    this.#report({ type, peer: this.#peer, code: "QUORATE_PEER_UNREACHABLE", detail });
  }

  /** Reports a change of state, but not each failed attempt. */
  #report(event: TransportEvent): void {
    if (event.type === this.#lastEvent) return;
    this.#lastEvent = event.type;
    this.#onEvent(event);
  }
}
