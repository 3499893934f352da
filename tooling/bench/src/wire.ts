// Requests over plain sockets. Client libraries would take much of the machine that the load shares with the servers.
import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** One connection with at most one request under way. */
export class Wire {
  readonly #socket: Socket;
  #received = "";
  #answer: PromiseWithResolvers<string> | undefined;

  constructor(socket: Socket, isComplete: (answer: string) => boolean) {
    this.#socket = socket;
    socket.on("error", (error) => this.#answer?.reject(error));
    socket.on("close", () => this.#answer?.reject(new Error("the server closed the connection")));
    socket.on("data", (chunk: Buffer) => {
      this.#received += chunk.toString("latin1");
      if (!isComplete(this.#received)) return;
      this.#answer?.resolve(this.#received);
      this.#received = "";
    });
  }

  /** Connects to a port of this machine. */
  static async open(port: number, isComplete: (answer: string) => boolean): Promise<Wire> {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    await once(socket, "connect");
    return new Wire(socket, isComplete);
  }

  ask(request: string | Buffer): Promise<string> {
    if (this.#socket.destroyed)
      return Promise.reject(new Error("the server closed the connection"));
    this.#answer = Promise.withResolvers();
    this.#socket.write(request);
    return this.#answer.promise;
  }

  close(): void {
    this.#socket.destroy();
  }
}

export interface HttpCallers extends Disposable {
  /** Follows redirects, and rejects unless the status is 2xx. */
  readonly send: (caller: number, request: string | Buffer) => Promise<void>;
}

/** Opens a connection for each caller. */
export async function httpCallers(port: number, count: number): Promise<HttpCallers> {
  const wires = await Promise.all(
    Array.from({ length: count }, () => Wire.open(port, isHttpAnswer)),
  );
  return {
    async send(caller, request) {
      for (let redirects = 0; ; redirects += 1) {
        const answer = (await wires[caller]?.ask(request)) ?? "";
        if (answer.startsWith("HTTP/1.1 2")) return;
        const leaderPort = /^location: http:\/\/[\d.]+:(\d+)/im.exec(answer)?.[1];
        if (leaderPort === undefined || redirects === 5)
          throw new Error(`unexpected answer: ${answer.slice(0, 500)}`);
        wires[caller]?.close();
        wires[caller] = await Wire.open(Number(leaderPort), isHttpAnswer);
      }
    },
    [Symbol.dispose]: () => wires.forEach((wire) => wire.close()),
  };
}

/** Returns a request such as `PUT /path` with a JSON body in ASCII. */
export function jsonRequest(target: string, body: string): string {
  return `${target} HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
}

function isHttpAnswer(received: string): boolean {
  const headEnd = received.indexOf("\r\n\r\n");
  return (
    headEnd >= 0 &&
    received.length >= headEnd + 4 + Number(/content-length: (\d+)/i.exec(received)?.[1] ?? 0)
  );
}
