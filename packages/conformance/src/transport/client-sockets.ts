// Simulates a network outage for transports that don't connect to an address chosen by the suite,
// such as those that use a broker. The suite can't put a relay in between, so it finds their
// sockets through a Node.js diagnostics channel instead.

// oxlint-disable-next-line import/no-nodejs-modules -- only types, so browsers load nothing
import type { Socket } from "node:net";

const CHANNEL = "net.client.socket";

/** The outgoing connections of a single test. */
export class ClientSockets {
  readonly #sockets = new Set<Socket>();
  #isDown = false;

  /** Runs `work` and tracks the sockets that it opens, but not those of concurrent tests. */
  async track(work: () => Promise<void>): Promise<void> {
    const { AsyncLocalStorage } = process.getBuiltinModule("node:async_hooks");
    const { subscribe, unsubscribe } = process.getBuiltinModule("node:diagnostics_channel");
    const isTracked = new AsyncLocalStorage<boolean>();
    const onSocket = (message: unknown): void => {
      // The cast is safe because messages on this channel always have this shape.
      if (isTracked.getStore() === true) this.#add((message as { socket: Socket }).socket);
    };
    subscribe(CHANNEL, onSocket);
    try {
      await isTracked.run(true, work);
    } finally {
      unsubscribe(CHANNEL, onSocket);
    }
  }

  /** The sockets that are open or connecting. */
  get open(): readonly Socket[] {
    return [...this.#sockets].filter((socket) => !socket.destroyed);
  }

  /**
   * Resets all connections except those in `spared`, and refuses new ones until `restore` is
   * called.
   */
  cut(spared: readonly Socket[]): void {
    this.#isDown = true;
    for (const socket of this.open) {
      if (!spared.includes(socket)) fail(socket, "ECONNRESET");
    }
  }

  restore(): void {
    this.#isDown = false;
  }

  #add(socket: Socket): void {
    this.#sockets.add(socket);
    if (!this.#isDown) return;
    // Let pending promises run first, so that the socket's owner can attach its listeners. Waiting
    // for the event loop would be too late, because the connection could be established by then.
    queueMicrotask(() => process.nextTick(fail, socket, "ECONNREFUSED"));
  }
}

function fail(socket: Socket, code: string): void {
  const error = new Error(`${code} (simulated by the conformance suite)`);
  socket.destroy(Object.assign(error, { code }));
}
