// A TCP proxy between two servers. It resets a connection after a chosen number of bytes.

import { connect, createServer, type Server, type Socket } from "node:net";
import type { TcpAddress } from "../src/index.ts";

/** Cuts a connection after this many bytes, at least 1, from the dialling or the accepting side. */
export type Cut = { readonly of: "dialler" | "acceptor"; readonly afterBytes: number };

/** Chooses the cut from the dialler's first bytes. Undefined leaves the connection intact. */
export type CutPolicy = (firstBytes: Buffer) => Cut | undefined;

/** Listens in place of a server. */
export class Cutter implements AsyncDisposable {
  /** Connections that were cut. */
  cuts = 0;
  /** The most bytes that a dialler has sent on one connection. */
  longest = 0;
  cutPolicy: CutPolicy;
  readonly #target: TcpAddress;
  readonly #sockets: Set<Socket> = new Set();
  readonly #silent: WeakSet<Socket> = new WeakSet();
  readonly #server: Server;

  private constructor(target: TcpAddress, cutPolicy: CutPolicy) {
    this.#target = target;
    this.cutPolicy = cutPolicy;
    this.#server = createServer({ pauseOnConnect: true, noDelay: true }, (near) =>
      this.#join(near),
    );
  }

  static async between(
    target: TcpAddress,
    cutPolicy: CutPolicy = () => undefined,
  ): Promise<Cutter> {
    const cutter = new Cutter(target, cutPolicy);
    await new Promise<void>((resolve) => {
      cutter.#server.listen(0, "127.0.0.1", resolve);
    });
    return cutter;
  }

  get address(): TcpAddress {
    const address = this.#server.address();
    if (typeof address !== "object" || address === null) throw new Error("not listening");
    return { host: "127.0.0.1", port: address.port };
  }

  /** Reads only after both ends are connected, so that forwarded bytes arrive before the reset. */
  #join(near: Socket): void {
    const far = connect({ ...this.#target, noDelay: true }, () => {
      near.once("data", (first: Buffer) => {
        const cut = this.cutPolicy(first);
        const limitOf = (side: Cut["of"]) => (cut?.of === side ? cut.afterBytes : Infinity);
        const forward = this.#passing(near, far, limitOf("dialler"));
        near.on("data", forward);
        near.on("data", () => (this.longest = Math.max(this.longest, near.bytesRead)));
        far.on("data", this.#passing(far, near, limitOf("acceptor")));
        forward(first);
      });
      near.resume();
    });
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      this.#sockets.add(one);
      one.on("error", () => {});
      one.on("close", () => {
        this.#sockets.delete(one);
        if (!this.#silent.has(one)) other.destroy();
      });
    }
  }

  /** Stops forwarding on the open connections. Neither side receives data or a close. */
  silence(): void {
    for (const socket of this.#sockets) {
      this.#silent.add(socket);
      socket.pause();
    }
  }

  /** Ends all connections. */
  cutAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Returns a listener that forwards up to `limit` bytes, and then resets both sockets. */
  #passing(from: Socket, to: Socket, limit: number): (chunk: Buffer) => void {
    let passed = 0;
    return (chunk) => {
      if (passed >= limit) return;
      const part = chunk.subarray(0, limit - passed);
      passed += part.length;
      to.write(part, () => {
        if (passed < limit) return;
        this.cuts += 1;
        from.resetAndDestroy();
        to.resetAndDestroy();
      });
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cutAll();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
