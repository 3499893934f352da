// Tracks the connections of the HTTP server, and decides when each request is passed to the app.
//
// A client that sends or reads slowly costs a bounded amount of memory. It cannot keep out other
// clients or health checks, because its connection is closed to make room for them.

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { writesOf } from "../request-writes.ts";
import { respondToClientError, endWithProblem, sendProblem } from "../responses/early-problems.ts";
import type { HttpLimits } from "./limits.ts";

/** Only watches, snapshots and reads that wait for an index take longer. */
const ORDINARY_REQUEST_MS = 5000;

/** These requests monitor the node, so they are served even under overload. */
const probeUrl = /^\/(?:livez|readyz|metrics|v1\/status)(?:[?#]|$)/;

/** Passes a request on to the handler. */
type Handler = (incoming: IncomingMessage, outgoing: ServerResponse) => void;

/** A connection is busy while it has a request without a complete response, and otherwise idle. */
type Connection = {
  readonly socket: Socket;
  /** The responses that are not complete, the oldest first. */
  readonly responses: ServerResponse[];
  /** When the connection became busy or idle. */
  sinceMs: number;
  /** Received bytes of the body of the oldest request. */
  bodyBytes: number;
  /** True once the handler has received the oldest request. */
  isHandled: boolean;
};

/** All open connections of one server. */
export class Connections {
  readonly #limits: HttpLimits;
  readonly #handler: Handler;
  readonly #open = new Map<Socket, Connection>();
  #busyCount = 0;
  /**
   * The connections whose requests arrived in this turn of the event loop. Handling them together
   * keeps the code of each step in the processor's cache.
   */
  #arrived: Connection[] = [];
  #isTurnDue = false;

  constructor(limits: HttpLimits, handler: Handler) {
    this.#limits = limits;
    this.#handler = handler;
  }

  /** Adds a connection. If there are too many, closes the connection that has been idle longest. */
  add(socket: Socket): void {
    if (this.#open.size >= this.#limits.maxConnections) {
      const oldest = this.#oldest((other) => !isBusy(other));
      if (oldest === undefined) {
        socket.destroy();
        return;
      }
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

  /** Queues a request behind the earlier requests of its connection. */
  onRequest({ socket }: IncomingMessage, outgoing: ServerResponse): void {
    // The parser still emits the requests that arrived together with the one that closed the
    // socket.
    if (socket.destroyed) return;
    const connection = this.#open.get(socket);
    if (connection === undefined) {
      socket.destroy();
      return;
    }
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

  /**
   * Closes a connection that has been silent for too long, unless its client waits for this node.
   */
  onTimeout(socket: Socket): void {
    const connection = this.#open.get(socket);
    if (connection === undefined || !isBusy(connection) || socket.writableLength > 0) {
      socket.destroy();
    }
  }

  /**
   * Closes a connection after invalid or late bytes. The client treats a problem as the response to
   * its oldest request, so a problem is sent only if that request has had no effect.
   */
  onClientError(error: Error, socket: Socket): void {
    const connection = this.#open.get(socket);
    if (connection === undefined || ruleOutEffects(connection)) respondToClientError(error, socket);
    else socket.destroy();
  }

  #begin(connection: Connection, outgoing: ServerResponse): void {
    if (connection.socket.destroyed) return;
    connection.bodyBytes = 0;
    connection.isHandled = false;
    this.#scheduleTurn();
    if (probeUrl.test(outgoing.req.url ?? "")) {
      this.#handle(connection);
    } else if (this.#makeRoomFor(connection)) {
      this.#arrived.push(connection);
    } else {
      const detail = `${this.#busyCount - 1} connections are already waiting for responses.`;
      sendProblem(outgoing, "QUORATE_BUSY", detail);
    }
  }

  #handle(connection: Connection): void {
    const outgoing = connection.responses[0];
    // The request may have been rejected while it waited for this turn.
    if (outgoing === undefined || !connection.socket.writable) return;
    const incoming = outgoing.req;
    connection.isHandled = true;
    if (incoming.complete) {
      connection.bodyBytes = incoming.readableLength;
    } else {
      // A listener for `data` would start reading the body, but that is the handler's decision.
      incoming.once("resume", () => {
        incoming.on("data", ({ length }: Uint8Array) => {
          if (connection.responses[0] === outgoing) connection.bodyBytes += length;
          this.#scheduleTurn();
        });
      });
    }
    this.#handler(incoming, outgoing);
  }

  /**
   * Returns true if one more connection may be busy. At the limit, this closes the oldest
   * connection that waits for its client, or else the oldest one that has been busy for unusually
   * long.
   */
  #makeRoomFor(newest: Connection): boolean {
    const { maxConnections, probeConnections } = this.#limits;
    if (this.#busyCount <= maxConnections - probeConnections) return true;
    const latestMs = performance.now() - ORDINARY_REQUEST_MS;
    const found =
      this.#oldest((other) => other !== newest && waitsForClient(other)) ??
      this.#oldest((other) => other !== newest && isBusy(other) && other.sinceMs < latestMs);
    if (found !== undefined) this.#giveUp(found);
    return found !== undefined;
  }

  /** Begins the next request of a connection whose oldest response is complete. */
  #end(connection: Connection): void {
    if (!this.#open.has(connection.socket)) return;
    connection.responses.shift();
    const next = connection.responses[0];
    if (next !== undefined) {
      this.#begin(connection, next);
      return;
    }
    this.#busyCount -= 1;
    connection.sinceMs = performance.now();
  }

  /**
   * Schedules one turn that handles all new requests, and then checks the memory of all
   * connections.
   */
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
      if (connection.sinceMs < (oldest?.sinceMs ?? Infinity) && matches(connection)) {
        oldest = connection;
      }
    }
    return oldest;
  }

  #giveUp(connection: Connection): void {
    const { socket, responses } = connection;
    this.#remove(connection);
    if (responses[0]?.req.complete === true || !ruleOutEffects(connection)) {
      socket.destroy();
      return;
    }
    const detail = "Too many requests are waiting, and this one has not arrived completely.";
    endWithProblem(socket, "QUORATE_BUSY", detail);
  }

  #remove(connection: Connection): void {
    if (this.#open.delete(connection.socket) && isBusy(connection)) this.#busyCount -= 1;
  }
}

function isBusy({ responses }: Connection): boolean {
  return responses.length > 0;
}

/**
 * Returns true if the oldest request has had no response and no effect, and then rejects its later
 * writes. That is possible for a GET, and for a request that waits for its turn or for its body.
 */
function ruleOutEffects({ responses: [oldest], isHandled }: Connection): boolean {
  if (oldest === undefined) return true;
  const { req, headersSent } = oldest;
  const waitsForBody = !req.complete && req.readableFlowing !== null;
  const canReject = !headersSent && (req.method === "GET" || !isHandled || waitsForBody);
  // A route of the application may write in a GET, or before it reads the body.
  const writes = writesOf(oldest);
  if (!canReject || writes.mayHaveEffect) return false;
  writes.close();
  return true;
}

/** Returns whether the client has to send the rest of its request, or to read its response. */
function waitsForClient({ socket, responses: [oldest] }: Connection): boolean {
  return oldest !== undefined && (!oldest.req.complete || socket.writableLength > 0);
}

function bytesOf(connection: Connection): number {
  return isBusy(connection) ? connection.bodyBytes + connection.socket.writableLength : 0;
}
