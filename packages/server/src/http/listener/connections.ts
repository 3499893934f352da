// The connections of the HTTP interface: which one makes room for another, and which request is answered when. A client that
// sends or reads slowly costs a bounded amount of memory, and keeps out neither other clients nor health checks.

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { answerClientError, endWithProblem, sendProblem } from "../responses/early-problems.ts";
import type { HttpLimits } from "./limits.ts";
import { isProbe } from "../routes/probes.ts";

/** Only watches, snapshots and reads that wait for an index take longer, in ms. */
const ordinaryMs = 5000;

/** Passes a request on to the handler. */
type Answer = (incoming: IncomingMessage, outgoing: ServerResponse) => void;

/** A connection is busy while it has a request without a complete response, and otherwise idle. */
type Connection = {
  readonly socket: Socket;
  /** The responses that are not complete, the oldest first. */
  readonly responses: ServerResponse[];
  /** When the connection became busy or idle. */
  sinceMs: number;
  /** Received bytes of the body of the oldest request. */
  bodyBytes: number;
  /** The handler has received that request. */
  isHandled: boolean;
};

/** All open connections of one server. */
export class Connections {
  readonly #limits: HttpLimits;
  readonly #answer: Answer;
  readonly #open = new Map<Socket, Connection>();
  #busyCount = 0;
  /** The requests of this turn of the event loop. Handling them together keeps each step's code in the processor's cache. */
  #arrived: Connection[] = [];
  #isTurnDue = false;

  constructor(limits: HttpLimits, answer: Answer) {
    this.#limits = limits;
    this.#answer = answer;
  }

  /** Takes a new connection. If there are too many, the longest idle one is closed. */
  add(socket: Socket): void {
    if (this.#open.size >= this.#limits.maxConnections) {
      const oldest = this.#oldest((other) => !isBusy(other));
      if (oldest === undefined) return void socket.destroy();
      this.#remove(oldest);
      oldest.socket.destroy();
    }
    const connection = {
      socket,
      responses: [],
      sinceMs: performance.now(),
      bodyBytes: 0,
      isHandled: false,
    };
    this.#open.set(socket, connection);
    socket.once("close", () => this.#remove(connection));
  }

  /** Answers a request after those that its connection has sent before. */
  onRequest({ socket }: IncomingMessage, outgoing: ServerResponse): void {
    // The parser continues to the end of the bytes that arrived together.
    if (socket.destroyed) return;
    const connection = this.#open.get(socket);
    if (connection === undefined) return void socket.destroy();
    outgoing.on("close", () => this.#end(connection));
    const waiting = connection.responses.push(outgoing);
    if (waiting === 1) {
      this.#busyCount += 1;
      connection.sinceMs = performance.now();
      this.#begin(connection, outgoing);
    } else if (waiting > this.#limits.maxPipelined) {
      // Each response would need memory until its turn comes.
      socket.destroy();
    }
  }

  /** Nothing was sent or received for a while: ends the connection, unless its client waits for this node. */
  onTimeout(socket: Socket): void {
    const connection = this.#open.get(socket);
    if (connection === undefined || !isBusy(connection) || socket.writableLength > 0)
      socket.destroy();
  }

  /** Ends a connection after invalid or late bytes. The client takes the problem for the response to its oldest request. */
  onClientError(error: Error, socket: Socket): void {
    const connection = this.#open.get(socket);
    if (connection === undefined || canReject(connection)) answerClientError(error, socket);
    else socket.destroy();
  }

  #begin(connection: Connection, outgoing: ServerResponse): void {
    if (connection.socket.destroyed) return;
    connection.bodyBytes = 0;
    connection.isHandled = false;
    this.#scheduleTurn();
    if (isProbe(outgoing.req.url ?? "")) this.#handle(connection);
    else if (this.#hasRoomFor(connection)) this.#arrived.push(connection);
    else
      sendProblem(
        outgoing,
        "QUORATE_BUSY",
        `${this.#busyCount - 1} connections are already waiting for responses.`,
      );
  }

  #handle(connection: Connection): void {
    const outgoing = connection.responses[0];
    // The request may have been rejected while it waited for this turn.
    if (outgoing === undefined || !connection.socket.writable) return;
    const incoming = outgoing.req;
    connection.isHandled = true;
    if (
      incoming.complete &&
      incoming.readableLength === Number(incoming.headers["content-length"])
    ) {
      connection.bodyBytes = incoming.readableLength;
      // The adapter takes a body that has arrived from this property, which saves the work of a stream. Its version is pinned.
      Object.assign(incoming, { rawBody: incoming.read(connection.bodyBytes) });
    } else {
      // The handler decides whether the body is read; a listener for its data would begin to read it.
      incoming.once("resume", () => {
        incoming.on("data", ({ length }: Uint8Array) => {
          if (connection.responses[0] === outgoing) connection.bodyBytes += length;
          this.#scheduleTurn();
        });
      });
    }
    this.#answer(incoming, outgoing);
  }

  /**
   * Returns whether one more connection may wait for this node. If there are too many, closes the first that waits for its
   * client, or else the first that waits for longer than an ordinary request takes.
   */
  #hasRoomFor(newest: Connection): boolean {
    const { maxConnections, probeConnections } = this.#limits;
    if (this.#busyCount <= maxConnections - probeConnections) return true;
    const latestMs = performance.now() - ordinaryMs;
    const found =
      this.#oldest((other) => other !== newest && waitsForClient(other)) ??
      this.#oldest((other) => other !== newest && isBusy(other) && other.sinceMs < latestMs);
    if (found !== undefined) this.#giveUp(found);
    return found !== undefined;
  }

  /** The oldest response is complete: begins the next request. */
  #end(connection: Connection): void {
    if (!this.#open.has(connection.socket)) return;
    connection.responses.shift();
    const next = connection.responses[0];
    if (next !== undefined) return this.#begin(connection, next);
    this.#busyCount -= 1;
    connection.sinceMs = performance.now();
  }

  /** Handles the requests that have arrived, and checks the memory of all connections once for all of them. */
  #scheduleTurn(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    setImmediate(() => {
      const arrived = this.#arrived;
      this.#arrived = [];
      this.#isTurnDue = false;
      for (const connection of arrived) this.#handle(connection);
      this.#limitBytes();
    });
  }

  #limitBytes(): void {
    let bytes = 0;
    for (const connection of this.#open.values()) bytes += bytesOf(connection);
    while (bytes > this.#limits.maxBufferedBytes) {
      const slowest = this.#oldest(
        (connection) => bytesOf(connection) > 0 && waitsForClient(connection),
      );
      if (slowest === undefined) return;
      bytes -= bytesOf(slowest);
      this.#giveUp(slowest);
    }
  }

  /** Returns the matching connection that has been busy or idle for the longest time. */
  #oldest(matches: (connection: Connection) => boolean): Connection | undefined {
    let oldest: Connection | undefined;
    for (const connection of this.#open.values()) {
      if (connection.sinceMs < (oldest?.sinceMs ?? Infinity) && matches(connection))
        oldest = connection;
    }
    return oldest;
  }

  #giveUp(connection: Connection): void {
    const { socket, responses } = connection;
    this.#remove(connection);
    if (responses[0]?.req.complete === true || !canReject(connection)) return void socket.destroy();
    endWithProblem(
      socket,
      "QUORATE_BUSY",
      "Too many requests are waiting, and this one has not arrived completely.",
    );
  }

  #remove(connection: Connection): void {
    if (this.#open.delete(connection.socket) && isBusy(connection)) this.#busyCount -= 1;
  }
}

/** Returns the body of a request, if all of it had arrived when the request was passed on. A `Request` of GET or HEAD has none. */
export function arrivedBody(incoming: {
  readonly method?: string | undefined;
}): Uint8Array | undefined {
  if (incoming.method === "GET" || incoming.method === "HEAD") return undefined;
  return "rawBody" in incoming && incoming.rawBody instanceof Uint8Array
    ? incoming.rawBody
    : undefined;
}

function isBusy({ responses }: Connection): boolean {
  return responses.length > 0;
}

/** Returns whether the oldest request has no response and no effect: it only reads, or waits for its turn or for its body. */
function canReject({ responses: [oldest], isHandled }: Connection): boolean {
  if (oldest === undefined) return true;
  const { req, headersSent } = oldest;
  const waitsForBody = !req.complete && req.readableFlowing !== null;
  return !headersSent && (req.method === "GET" || !isHandled || waitsForBody);
}

/** Returns whether the client has to send the rest of its request, or to read its response. */
function waitsForClient({ socket, responses: [oldest] }: Connection): boolean {
  return oldest !== undefined && (!oldest.req.complete || socket.writableLength > 0);
}

function bytesOf(connection: Connection): number {
  return isBusy(connection) ? connection.bodyBytes + connection.socket.writableLength : 0;
}
