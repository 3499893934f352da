// Manages the outbound connection to one peer at one address. Links are one-way, so the peer sends
// its responses over its own link.

import { connect, type Socket } from "node:net";
import type { TransportEvent } from "@quorate/contracts";
import { parseHostPort, printable } from "@quorate/contracts/adapter-kit";
import { MAX_MESSAGE_BYTES, writeFrame } from "./frames.ts";

const REDIAL_MS = 100;
/**
 * A host that's down doesn't refuse connections, so without a timeout the OS would keep trying for
 * minutes.
 */
const CONNECT_TIMEOUT_MS = 5000;
const MAX_QUEUE_BYTES = 2 * MAX_MESSAGE_BYTES;

/** TCP keep-alive closes idle connections to a host that has lost power. */
export const socketOptions = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 2000 };

export class Link {
  readonly address: string | undefined;
  readonly #peer: string;
  readonly #onEvent: (event: TransportEvent) => void;
  /** Undefined while we're waiting to reconnect. */
  #socket: Socket | undefined;
  #redialTimer: NodeJS.Timeout | undefined;
  #lastEvent: TransportEvent["type"] | undefined;

  constructor(peer: string, address: string | undefined, onEvent: (event: TransportEvent) => void) {
    this.#peer = peer;
    this.address = address;
    this.#onEvent = onEvent;
  }

  /** Connects to the peer, and keeps reconnecting after failures until `close` is called. */
  dial(): void {
    const target = parseHostPort(this.address ?? "");
    if (target === undefined) {
      this.#reportFailure("the address isn't in host:port format");
      return;
    }
    const socket = connect({ ...target, ...socketOptions, timeout: CONNECT_TIMEOUT_MS });
    this.#socket = socket;
    let cause = "the connection was closed";
    // An unhandled `error` event would crash the process. Just record the cause here, since a
    // `close` event always follows.
    socket.on("error", (error) => (cause = error.message));
    socket.on("timeout", () => socket.destroy(new Error("the connection attempt timed out")));
    socket.on("connect", () => {
      socket.setTimeout(0);
      this.#report({ type: "peerConnected", peer: this.#peer });
    });
    socket.on("close", () => {
      if (this.#socket !== socket) return;
      this.#socket = undefined;
      // Reconnect even if there's nothing to send. Followers don't message each other, so a
      // `peerConnected` event is the only way for the node to learn that a peer has restarted.
      this.#redialTimer = setTimeout(() => this.dial(), REDIAL_MS);
      this.#reportFailure(cause);
    });
    // Discard incoming data, because a socket with unread data wouldn't notice the connection
    // closing.
    socket.resume();
  }

  /**
   * Sends a message, or returns false if the send queue is full. Messages are silently dropped
   * while the peer is unreachable.
   */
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
    const address = this.address ?? "an unknown address";
    const detail = printable(`node "${this.#peer}" at ${address}: ${cause}`);
    this.#report({ type, peer: this.#peer, code: "QUORATE_PEER_UNREACHABLE", detail });
  }

  /**
   * Only reports changes of state, so that repeated connection failures don't flood the node with
   * events.
   */
  #report(event: TransportEvent): void {
    if (event.type === this.#lastEvent) return;
    this.#lastEvent = event.type;
    this.#onEvent(event);
  }
}
