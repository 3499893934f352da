// A small publish/subscribe broker, and a transport for it with defects that only an outage
// reveals. Both speak a line-based protocol: "sub NAME" and "pub NAME BASE64".

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Codec, Message, Transport, TransportReceiver } from "@quorate/contracts";

/** The defects that a test can select. */
export type Mistake =
  | "none"
  | "only subscribes once"
  | "only resubscribes once"
  | "gives up after ten attempts"
  | "only reconnects to send"
  | "doesn't report a lost broker"
  | "leaves socket errors unhandled"
  | "queues everything during an outage"
  | "waits for the broker in close"
  | "throws the codec's errors";

export type Broker = { readonly port: number; close(): Promise<void> };

export async function startBroker(): Promise<Broker> {
  const subscriptions = new Map<Socket, string>();
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on("close", () => subscriptions.delete(socket));
    onLines(socket, (line) => {
      const [verb, name = "", data] = line.split(" ");
      if (verb === "sub") {
        subscriptions.set(socket, name);
        socket.write("ok\n");
        return;
      }
      for (const [other, own] of subscriptions) if (own === name) other.write(`${data}\n`);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    async close() {
      server.close();
      for (const socket of subscriptions.keys()) socket.destroy();
    },
  };
}

export class BrokeredTransport implements Transport {
  readonly maxMessageBytes = 1000;
  readonly codec: Codec;
  readonly #port: number;
  readonly #mistake: Mistake;
  readonly #queued: string[] = [];
  #receiver: TransportReceiver | undefined;
  #socket: Socket | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isUp = false;
  #connections = 0;
  #failures = 0;

  constructor({ port }: Broker, codec: Codec, mistake: Mistake) {
    this.#port = port;
    this.codec = codec;
    this.#mistake = mistake;
  }

  async start(receiver: TransportReceiver): Promise<void> {
    this.#receiver = receiver;
    this.#dial(receiver);
  }

  setPeers(): void {}

  send(message: Message): void {
    if (this.#receiver === undefined) return;
    if (this.#mistake === "only reconnects to send" && this.#socket?.destroyed === true) {
      this.#dial(this.#receiver);
    }
    try {
      const bytes = this.codec.encode({ clusterName: "c-1", incarnation: "i", message });
      const line = `pub ${message.to} ${Buffer.from(bytes).toString("base64")}\n`;
      if (this.#isUp) this.#socket?.write(line);
      else if (this.#mistake === "queues everything during an outage") this.#queued.push(line);
    } catch (error) {
      if (this.#mistake === "throws the codec's errors") throw error;
      const dropped = { peer: message.to, lane: "control", count: 1 } as const;
      this.#receiver.onEvent({ type: "messagesDropped", ...dropped, reason: "notEncodable" });
    }
  }

  async close(): Promise<void> {
    const hangs = this.#mistake === "waits for the broker in close" && !this.#isUp;
    const wasOpen = this.#receiver !== undefined;
    this.#receiver = undefined;
    clearTimeout(this.#timer);
    this.#socket?.destroy();
    if (hangs && wasOpen) await new Promise(() => {});
  }

  #dial(receiver: TransportReceiver): void {
    const socket = connect({ port: this.#port, host: "127.0.0.1", noDelay: true });
    this.#socket = socket;
    const forgets =
      (this.#mistake === "only subscribes once" && this.#connections >= 1) ||
      (this.#mistake === "only resubscribes once" && this.#connections >= 2);
    socket.write(`sub ${forgets ? "nothing" : receiver.identity.nodeId}\n`);
    onLines(socket, (line) => {
      if (line === "ok") this.#onUp(receiver);
      else receiver.onMessage(this.codec.decode(Buffer.from(line, "base64")).message, "i");
    });
    if (this.#mistake === "leaves socket errors unhandled") socket.removeAllListeners("error");
    socket.on("close", () => this.#onDown(receiver));
  }

  #onUp(receiver: TransportReceiver): void {
    this.#isUp = true;
    this.#connections += 1;
    this.#failures = 0;
    receiver.onEvent({ type: "brokerConnected", broker: "test" });
    for (const line of this.#queued.splice(0)) this.#socket?.write(line);
  }

  #onDown(receiver: TransportReceiver): void {
    if (this.#receiver === undefined) return;
    if (this.#isUp && this.#mistake !== "doesn't report a lost broker") {
      const failure = { code: "QUORATE_BROKER_FAILED", detail: "closed" };
      receiver.onEvent({ type: "brokerDisconnected", broker: "test", ...failure });
    }
    this.#isUp = false;
    this.#failures += 1;
    if (this.#mistake === "gives up after ten attempts" && this.#failures > 10) return;
    if (this.#mistake === "only reconnects to send") return;
    this.#timer = setTimeout(() => this.#dial(receiver), 20);
  }
}

function onLines(socket: Socket, onLine: (line: string) => void): void {
  socket.on("error", () => {});
  const lines = createInterface({ input: socket });
  lines.on("error", () => {});
  lines.on("line", onLine);
}
