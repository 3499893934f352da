// A TCP proxy in front of a broker that limits each connection's bandwidth.

import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

const TICK_MS = 10;

export class SlowLink {
  /** How much to forward every 10 ms. `up` is the direction towards the broker. */
  readonly bytesPerTick = { up: Infinity, down: Infinity };
  /** The broker that new connections lead to. */
  brokerPort: number;
  connections = 0;
  port = 0;
  readonly #sockets: Socket[] = [];
  readonly #server = createServer((client) => {
    const broker = connect(this.brokerPort, "127.0.0.1");
    this.connections += 1;
    this.#forward({ from: client, to: broker }, "up");
    this.#forward({ from: broker, to: client }, "down");
  });

  private constructor(brokerPort: number) {
    this.brokerPort = brokerPort;
  }

  static async open(brokerPort: number): Promise<SlowLink> {
    const link = new SlowLink(brokerPort);
    await once(link.#server.listen(0, "127.0.0.1"), "listening");
    const address = link.#server.address();
    if (typeof address === "object" && address !== null) link.port = address.port;
    return link;
  }

  get url(): string {
    return `nats://127.0.0.1:${this.port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await once(this.#server.close(), "close");
  }

  #forward({ from, to }: { from: Socket; to: Socket }, direction: "up" | "down"): void {
    const timer = setInterval(() => {
      const chunk = from.read(Math.min(from.readableLength, this.bytesPerTick[direction]));
      if (chunk !== null) to.write(chunk);
    }, TICK_MS);
    this.#sockets.push(from);
    from.setNoDelay();
    from.on("error", () => {});
    from.on("close", () => {
      clearInterval(timer);
      to.destroy();
    });
  }
}
