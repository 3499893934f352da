// Tracks the sockets that the client library opens for one transport, to destroy them at `close`.
//
// The library does not close a socket whose broker never sends its greeting, for example because
// the broker is paused. Such a socket would keep the process alive.

import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";

const channel = "net.client.socket";

/** The owner of the running code. It follows promises and timers into the library. */
const owner = new AsyncLocalStorage<OwnedSockets | undefined>();

/** Every socket that was opened inside `run`. */
export class OwnedSockets {
  readonly #sockets: Set<Socket> = new Set();
  #isClosed = false;
  readonly #onSocket = (message: unknown): void => {
    if (owner.getStore() !== this) return;
    // The channel publishes objects of this shape.
    const { socket } = message as { socket: Socket };
    for (const known of this.#sockets) if (known.destroyed) this.#sockets.delete(known);
    this.#sockets.add(socket);
    // The library has not attached its listeners yet, so the socket is destroyed later.
    if (this.#isClosed) setImmediate(() => socket.destroy());
  };

  constructor() {
    subscribe(channel, this.#onSocket);
  }

  /** Runs code of the library, and tracks the sockets that it opens now or later. */
  run<Result>(work: () => Result): Result {
    return owner.run(this, work);
  }

  /** Runs the user's code from a callback of the library, without tracking its sockets. */
  static outside(work: () => void): void {
    owner.run(undefined, work);
  }

  /** Destroys the open sockets. */
  destroyAll(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  /** Destroys the open sockets, and every socket that is opened later. */
  close(): void {
    this.#isClosed = true;
    this.destroyAll();
  }

  /** Stops tracking. Call it when the library opens no further sockets. */
  release(): void {
    this.close();
    unsubscribe(channel, this.#onSocket);
  }
}
