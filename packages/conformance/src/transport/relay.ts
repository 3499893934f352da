// A TCP proxy that sits in front of a node and breaks connections in the same ways as a faulty
// network or a crashing process.

// oxlint-disable-next-line import/no-nodejs-modules -- only types, so browsers load nothing
import type { Socket } from "node:net";
import type { Sockets } from "./sockets.ts";

/** `reset` causes ECONNRESET at the other end, while `close` shuts the connection down cleanly. */
export type Ending = "reset" | "close";

export class Relay {
  /** If true, data is forwarded to the node one byte at a time. */
  splitsBytes = false;
  /** If true, the relay stops forwarding data to the node but leaves its connections open. */
  isStalled = false;
  readonly #sockets: Sockets;
  readonly #target: string;
  readonly #ends = new Set<Socket>();
  #cut: { remainingBytes: number; readonly ending: Ending } | undefined;

  constructor(sockets: Sockets, target: string) {
    this.#sockets = sockets;
    this.#target = target;
  }

  /** Starts listening and returns the relay's address. */
  listen(): Promise<string> {
    return this.#sockets.listen((dialler) => this.#onConnection(dialler));
  }

  /** True if `cutAfter` has been called but the connections haven't been cut yet. */
  get isCutPending(): boolean {
    return this.#cut !== undefined;
  }

  /** Forwards another `remainingBytes` bytes to the node and then cuts all connections. */
  cutAfter(remainingBytes: number, ending: Ending): void {
    this.#cut = { remainingBytes, ending };
  }

  /** Injects `noise` into every open connection, in both directions. */
  async inject(noise: Uint8Array): Promise<void> {
    const writes = [...this.#ends].map((end) => new Promise((done) => end.write(noise, done)));
    await Promise.all(writes);
  }

  /** Terminates both sides of every open connection. New connections are still accepted. */
  endAll(ending: Ending): void {
    for (const socket of this.#ends) {
      if (ending === "reset" && socket.readyState === "open") socket.resetAndDestroy();
      else socket.destroySoon();
    }
    this.#ends.clear();
  }

  #onConnection(dialler: Socket): void {
    const node = this.#sockets.connect(this.#target);
    this.#ends.add(dialler).add(node);
    node.pipe(dialler);
    node.on("close", () => dialler.destroySoon());
    dialler.on("close", () => node.destroySoon());
    dialler.on("data", (chunk: Uint8Array) => {
      dialler.pause();
      if (!this.isStalled) void this.#forward(chunk, node).then(() => dialler.resume());
    });
  }

  async #forward(chunk: Uint8Array, node: Socket): Promise<void> {
    const cut = this.#cut;
    const bytes = chunk.subarray(0, cut?.remainingBytes);
    const stepBytes = this.splitsBytes ? 1 : bytes.length;
    if (cut !== undefined) cut.remainingBytes -= bytes.length;
    for (let offset = 0; offset < bytes.length; offset += stepBytes) {
      node.write(bytes.subarray(offset, offset + stepBytes));
      // Yield to the event loop so that the node reads this write before the next one.
      await new Promise(setImmediate);
    }
    if (cut?.remainingBytes !== 0 || cut !== this.#cut) return;
    this.#cut = undefined;
    this.endAll(cut.ending);
  }
}
