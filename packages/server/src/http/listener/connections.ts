// Tracks the HTTP server's connections and decides when to pass each request to the app.
//
// Slow clients can only use a bounded amount of memory. They also can't lock out other clients or
// health checks, because their connections are evicted when the server needs room.

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { writesOf } from "../request-writes.ts";
import { respondToClientError, endWithProblem, sendProblem } from "../responses/early-problems.ts";
import type { HttpLimits } from "./limits.ts";

/**
 * The only requests expected to take longer than this are watches, snapshots and reads that wait
 * for an index.
 */
const ORDINARY_REQUEST_MS = 5000;

/** Monitoring endpoints, which are served even when the node is overloaded. */
const probeUrl = /^\/(?:livez|readyz|metrics|v1\/status)(?:[?#]|$)/;

type Handler = (incoming: IncomingMessage, outgoing: ServerResponse) => void;

/** A connection is busy if it has any unfinished responses, and idle otherwise. */
type Connection = {
  readonly socket: Socket;
  /** Unfinished responses, oldest first. */
  readonly responses: ServerResponse[];
  /** When the connection last switched between busy and idle. */
  sinceMs: number;
  /** How much of the oldest request's body has been received. */
  bodyBytes: number;
  /** True once the oldest request has been passed to the handler. */
  isHandled: boolean;
};

/** Manages an HTTP server's open connections. */
export class Connections {
  readonly #limits: HttpLimits;
  readonly #handler: Handler;
  readonly #open = new Map<Socket, Connection>();
  #busyCount = 0;
  /**
   * Connections that received a request during this event loop iteration. Handling them as a batch
   * keeps the code for each step in the CPU cache.
   */
  #arrived: Connection[] = [];
  #isTurnDue = false;

  constructor(limits: HttpLimits, handler: Handler) {
    this.#limits = limits;
    this.#handler = handler;
  }

  /**
   * Adds a connection. At the connection limit, this evicts the one that has been idle the longest.
   */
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

  /** Queues a request behind any earlier ones on the same connection. */
  onRequest({ socket }: IncomingMessage, outgoing: ServerResponse): void {
    // After a request causes the socket to be destroyed, the parser still emits any others that
    // arrived with it.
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
      // Cap pipelining, because each queued response holds on to memory until its turn comes.
      socket.destroy();
    }
  }

  /**
   * Closes a connection that has been inactive for too long, unless the client is waiting for this
   * node to respond.
   */
  onTimeout(socket: Socket): void {
    const connection = this.#open.get(socket);
    if (connection === undefined || !isBusy(connection) || socket.writableLength > 0) {
      socket.destroy();
    }
  }

  /**
   * Closes a connection after malformed input or a request timeout. The client will take an error
   * response as the answer to its oldest request, so we only send one if that request had no
   * effect.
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
      const detail =
        `The server is busy: ${this.#busyCount - 1} connections are ` +
        "already waiting for responses.";
      sendProblem(outgoing, "QUORATE_BUSY", detail);
    }
  }

  #handle(connection: Connection): void {
    const outgoing = connection.responses[0];
    // The request may have been rejected while it was queued.
    if (outgoing === undefined || !connection.socket.writable) return;
    const incoming = outgoing.req;
    connection.isHandled = true;
    if (incoming.complete) {
      connection.bodyBytes = incoming.readableLength;
    } else {
      // Adding a `data` listener would start reading the body, so wait until the handler decides to
      // read it.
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
   * Returns true if there's room for another busy connection. At the limit, this evicts the oldest
   * connection that's waiting on its client or, failing that, the oldest one that has been busy for
   * an unusually long time.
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

  /**
   * Called when a response finishes. Starts the connection's next pipelined request, if there is
   * one.
   */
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
   * Schedules a single callback that handles all new requests and then enforces the memory limit
   * across all connections.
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

  /**
   * Returns the matching connection that has been in its current state (busy or idle) the longest.
   */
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
    const detail =
      "Too many requests are waiting, so this one was dropped before it was fully received.";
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
 * Returns true if the oldest request hasn't responded or written anything, and blocks it from
 * writing later. This only works for GET requests and for requests that are still queued or waiting
 * for their body.
 */
function ruleOutEffects({ responses: [oldest], isHandled }: Connection): boolean {
  if (oldest === undefined) return true;
  const { req, headersSent } = oldest;
  const waitsForBody = !req.complete && req.readableFlowing !== null;
  const canReject = !headersSent && (req.method === "GET" || !isHandled || waitsForBody);
  // Check for writes too, because an application route might write during a GET or before reading
  // the body.
  const writes = writesOf(oldest);
  if (!canReject || writes.mayHaveEffect) return false;
  writes.close();
  return true;
}

/**
 * Returns true if we're waiting for the client to finish sending its request or to read the
 * response.
 */
function waitsForClient({ socket, responses: [oldest] }: Connection): boolean {
  return oldest !== undefined && (!oldest.req.complete || socket.writableLength > 0);
}

function bytesOf(connection: Connection): number {
  return isBusy(connection) ? connection.bodyBytes + connection.socket.writableLength : 0;
}
