// Tracks the sockets that the NATS client opens for a transport, so that `close` can destroy them.
//
// This works around a leak in the client. If a broker never sends its greeting (because it's
// paused, for example), the client leaves the socket open, which would stop the process from
// exiting.

import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";

const channel = "net.client.socket";

/**
 * Identifies which transport the current code is running for, even across promises and timers
 * inside the NATS client.
 */
const owner = new AsyncLocalStorage<OwnedSockets | undefined>();

/** Tracks every socket opened by code that was started with `run`. */
export class OwnedSockets {
  newest: Socket | undefined;
  readonly #sockets: Set<Socket> = new Set();
  #isClosed = false;
  readonly #onSocket = (message: unknown): void => {
    if (owner.getStore() !== this) return;
    // The cast is safe because `net.client.socket` messages always have this shape.
    const { socket } = message as { socket: Socket };
    for (const known of this.#sockets) if (known.destroyed) this.#sockets.delete(known);
    this.#sockets.add(socket);
    this.newest = socket;
    // Defer destroying the socket, because the NATS client hasn't attached its listeners yet.
    if (this.#isClosed) setImmediate(() => socket.destroy());
  };

  constructor() {
    subscribe(channel, this.#onSocket);
  }

  /**
   * Runs NATS client code and tracks any sockets it opens, including ones opened asynchronously.
   */
  run<Result>(work: () => Result): Result {
    return owner.run(this, work);
  }

  /**
   * Runs application code from within a NATS client callback, without tracking the sockets it
   * opens.
   */
  static outside(work: () => void): void {
    owner.run(undefined, work);
  }

  /** Destroys all tracked sockets. */
  destroyAll(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  /** Destroys all tracked sockets, as well as any that are opened from now on. */
  close(): void {
    this.#isClosed = true;
    this.destroyAll();
  }

  /** Stops tracking sockets. Only call this once the NATS client has stopped opening new ones. */
  release(): void {
    this.close();
    unsubscribe(channel, this.#onSocket);
  }
}
