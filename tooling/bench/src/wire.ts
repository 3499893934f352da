// Sends requests over raw sockets. The load generator shares its CPU with the servers, and a full
// client library would use too much of it.
import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** A connection that has at most one request in flight at a time. */
export class Wire {
  readonly #socket: Socket;
  #received = "";
  #response: PromiseWithResolvers<string> | undefined;

  constructor(socket: Socket, isComplete: (response: string) => boolean) {
    this.#socket = socket;
    socket.on("error", (error) => this.#response?.reject(error));
    socket.on("close", () => this.#response?.reject(new Error("the server closed the connection")));
    socket.on("data", (chunk: Buffer) => {
      this.#received += chunk.toString("latin1");
      if (!isComplete(this.#received)) return;
      this.#response?.resolve(this.#received);
      this.#received = "";
    });
  }

  /**
   * Connects to a port on localhost. `isComplete` should return true once the data received so far
   * forms a complete response.
   */
  static async open(port: number, isComplete: (response: string) => boolean): Promise<Wire> {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    await once(socket, "connect");
    return new Wire(socket, isComplete);
  }

  ask(request: string | Buffer): Promise<string> {
    if (this.#socket.destroyed) {
      return Promise.reject(new Error("the server closed the connection"));
    }
    this.#response = Promise.withResolvers();
    this.#socket.write(request);
    return this.#response.promise;
  }

  close(): void {
    this.#socket.destroy();
  }
}

export interface HttpCallers extends Disposable {
  /** Sends a request, following any redirects. Rejects unless the final status is 2xx. */
  readonly send: (caller: number, request: string | Buffer) => Promise<void>;
}

/** Opens one HTTP connection per caller. */
export async function httpCallers(port: number, count: number): Promise<HttpCallers> {
  const wires = await Promise.all(
    Array.from({ length: count }, () => Wire.open(port, isHttpResponse)),
  );
  return {
    async send(caller, request) {
      for (let redirects = 0; ; redirects += 1) {
        const response = (await wires[caller]?.ask(request)) ?? "";
        if (response.startsWith("HTTP/1.1 2")) return;
        const leaderPort = /^location: http:\/\/[\d.]+:(\d+)/im.exec(response)?.[1];
        if (leaderPort === undefined || redirects === 5) {
          throw new Error(`unexpected response: ${response.slice(0, 500)}`);
        }
        wires[caller]?.close();
        wires[caller] = await Wire.open(Number(leaderPort), isHttpResponse);
      }
    },
    [Symbol.dispose]: () => wires.forEach((wire) => wire.close()),
  };
}

/** Builds a raw HTTP request for a `target` such as `PUT /path`. The JSON body must be ASCII. */
export function jsonRequest(target: string, body: string): string {
  return (
    `${target} HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\n` +
    `content-length: ${body.length}\r\n\r\n${body}`
  );
}

function isHttpResponse(received: string): boolean {
  const headEnd = received.indexOf("\r\n\r\n");
  if (headEnd < 0) return false;
  const bodyLength = Number(/content-length: (\d+)/i.exec(received)?.[1] ?? 0);
  return received.length >= headEnd + 4 + bodyLength;
}
