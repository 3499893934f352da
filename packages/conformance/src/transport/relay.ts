// Forwards TCP connections to a node, and breaks them as a network or a dying process does.

// oxlint-disable-next-line import/no-nodejs-modules -- only types, so browsers load nothing
import type { Socket } from "node:net";
import type { Sockets } from "./sockets.ts";

/** `reset` makes the other end fail with ECONNRESET. `close` ends the stream in order. */
export type Ending = "reset" | "close";

export class Relay {
  /** If true, the node receives each byte in a read of its own. */
  splitsBytes = false;
  /** If true, the node receives nothing more, and the connections stay open. */
  isStalled = false;
  readonly #sockets: Sockets;
  readonly #target: string;
  readonly #ends = new Set<Socket>();
  #cut: { remainingBytes: number; readonly ending: Ending } | undefined;

  constructor(sockets: Sockets, target: string) {
    this.#sockets = sockets;
    this.#target = target;
  }

  /** Returns the address of the relay. */
  listen(): Promise<string> {
    return this.#sockets.listen((dialler) => this.#onConnection(dialler));
  }

  /** True from `cutAfter` until the connections were cut. */
  get isCutPending(): boolean {
    return this.#cut !== undefined;
  }

  /** Forwards this many further bytes to the node, and then ends all connections. */
  cutAfter(remainingBytes: number, ending: Ending): void {
    this.#cut = { remainingBytes, ending };
  }

  /** Writes bytes of its own into all open connections, in both directions. */
  async inject(noise: Uint8Array): Promise<void> {
    const writes = [...this.#ends].map((end) => new Promise((done) => end.write(noise, done)));
    await Promise.all(writes);
  }

  /** Ends all connections at both ends. New connections work. */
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
      // The node reads during this pause.
      await new Promise(setImmediate);
    }
    if (cut?.remainingBytes !== 0 || cut !== this.#cut) return;
    this.#cut = undefined;
    this.endAll(cut.ending);
  }
}
