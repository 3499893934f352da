// The connections of the HTTP interface: which one makes room for another, and which request is answered when. A client that
// sends or reads slowly costs a bounded amount of memory, and keeps out neither other clients nor health checks.

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { answerClientError, endWithProblem, sendProblem } from "./early-problems.ts";
import type { HttpLimits } from "./limits.ts";
import { isProbe } from "./probes.ts";

/** Only watches, snapshots and reads that wait for an index take longer, in ms. */
const ordinaryMs = 5000;

/** Passes a request on to the handler. */
type Answer = (incoming: IncomingMessage, outgoing: ServerResponse) => void;

type Busy = {
  readonly sinceMs: number;
  /** Requests without a complete response. */
  waiting: number;
  latest: ServerResponse;
  /** The response to the oldest of these requests. */
  current: ServerResponse;
  /** Received bytes of the body of that request. */
  bodyBytes: number;
  /** The handler has received that request. */
  isHandled: boolean;
};

/** All open connections of one server. */
export class Connections {
  readonly #limits: HttpLimits;
  readonly #answer: Answer;
  /** Without a request that waits for its answer; the longest idle first. */
  readonly #idle = new Set<Socket>();
  /** With such requests; the longest busy first. */
  readonly #busy = new Map<Socket, Busy>();
  /** The requests of this turn of the event loop. Handling them together keeps each step's code in the processor's cache. */
  #arrived: (readonly [Busy, ServerResponse])[] = [];
  #isTurnDue = false;

  constructor(limits: HttpLimits, answer: Answer) {
    this.#limits = limits;
    this.#answer = answer;
  }

  /** Takes a new connection. If there are too many, the longest idle one is closed. */
  add(socket: Socket): void {
    if (this.#idle.size + this.#busy.size >= this.#limits.maxConnections) {
      const [oldest = socket] = this.#idle;
      this.#idle.delete(oldest);
      oldest.destroy();
      if (oldest === socket) return;
    }
    this.#idle.add(socket);
    socket.once("close", () => {
      this.#idle.delete(socket);
      this.#busy.delete(socket);
    });
  }

  /** Answers a request after those that its connection has sent before. */
  onRequest(incoming: IncomingMessage, outgoing: ServerResponse): void {
    const { socket } = incoming;
    // The parser continues to the end of the bytes that arrived together.
    if (socket.destroyed) return;
    outgoing.on("close", () => this.#end(socket));
    const busy = this.#busy.get(socket);
    if (busy === undefined) {
      this.#idle.delete(socket);
      const first = {
        sinceMs: performance.now(),
        waiting: 1,
        latest: outgoing,
        current: outgoing,
        bodyBytes: 0,
        isHandled: false,
      };
      this.#busy.set(socket, first);
      this.#begin(first, outgoing);
    } else if (busy.waiting >= this.#limits.maxPipelined) {
      // Each response would need memory until its turn comes.
      socket.destroy();
    } else {
      busy.waiting += 1;
      busy.latest.once("close", () => this.#begin(busy, outgoing));
      busy.latest = outgoing;
    }
  }

  /** Nothing was sent or received for a while: ends the connection, unless its client waits for this node. */
  onTimeout(socket: Socket): void {
    if (!this.#busy.has(socket) || socket.writableLength > 0) socket.destroy();
  }

  /** Ends a connection after invalid or late bytes. The client takes the problem for the response to its oldest request. */
  onClientError(error: Error, socket: Socket): void {
    const busy = this.#busy.get(socket);
    if (busy === undefined || canReject(busy)) answerClientError(error, socket);
    else socket.destroy();
  }

  #begin(busy: Busy, outgoing: ServerResponse): void {
    const incoming = outgoing.req;
    if (incoming.socket.destroyed) return;
    busy.current = outgoing;
    busy.bodyBytes = 0;
    busy.isHandled = false;
    this.#scheduleTurn();
    if (isProbe(incoming.url ?? "")) this.#handle(busy, outgoing);
    else if (this.#hasRoomFor(busy)) this.#arrived.push([busy, outgoing]);
    else sendProblem(outgoing, "QUORATE_BUSY", `${this.#busy.size - 1} connections are already waiting for responses.`);
  }

  #handle(busy: Busy, outgoing: ServerResponse): void {
    const incoming = outgoing.req;
    // The request may have been rejected while it waited for this turn.
    if (!incoming.socket.writable) return;
    busy.isHandled = true;
    if (incoming.complete && incoming.readableLength === Number(incoming.headers["content-length"])) {
      busy.bodyBytes = incoming.readableLength;
      // The adapter takes a body that has arrived from this property, which saves the work of a stream. Its version is pinned.
      Object.assign(incoming, { rawBody: incoming.read(busy.bodyBytes) });
    } else {
      // The handler decides whether the body is read; a listener for its data would begin to read it.
      incoming.once("resume", () => {
        incoming.on("data", ({ length }: Uint8Array) => {
          busy.bodyBytes += length;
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
  #hasRoomFor(newest: Busy): boolean {
    const { maxConnections, probeConnections } = this.#limits;
    if (this.#busy.size <= maxConnections - probeConnections) return true;
    const others = [...this.#busy].filter(([, busy]) => busy !== newest);
    const latestMs = performance.now() - ordinaryMs;
    const found =
      others.find(([socket, busy]) => waitsForClient(socket, busy)) ??
      others.find(([, busy]) => busy.sinceMs < latestMs);
    if (found === undefined) return false;
    this.#giveUp(...found);
    return true;
  }

  #end(socket: Socket): void {
    const busy = this.#busy.get(socket);
    if (busy === undefined) return;
    busy.waiting -= 1;
    if (busy.waiting > 0) return;
    // The discarded tables of a Map keep their values until a full garbage collection: see `RecentMap`.
    Object.assign(busy, { latest: undefined, current: undefined });
    this.#busy.delete(socket);
    if (!socket.destroyed) this.#idle.add(socket);
  }

  /** Handles the requests that have arrived, and checks the memory of all connections once for all of them. */
  #scheduleTurn(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    setImmediate(() => {
      const arrived = this.#arrived;
      this.#arrived = [];
      this.#isTurnDue = false;
      for (const [busy, outgoing] of arrived) this.#handle(busy, outgoing);
      this.#limitBytes();
    });
  }

  #limitBytes(): void {
    let bytes = 0;
    for (const [socket, busy] of this.#busy) bytes += bytesOf(socket, busy);
    for (const [socket, busy] of this.#busy) {
      if (bytes <= this.#limits.maxBufferedBytes) return;
      if (bytesOf(socket, busy) === 0 || !waitsForClient(socket, busy)) continue;
      bytes -= bytesOf(socket, busy);
      this.#giveUp(socket, busy);
    }
  }

  #giveUp(socket: Socket, busy: Busy): void {
    this.#busy.delete(socket);
    if (busy.current.req.complete || !canReject(busy)) socket.destroy();
    else
      endWithProblem(socket, "QUORATE_BUSY", "Too many requests are waiting, and this one has not arrived completely.");
  }
}

/** Returns whether the oldest request has no response and no effect: it only reads, or waits for its turn or for its body. */
function canReject({ current: { req, headersSent }, isHandled }: Busy): boolean {
  const waitsForBody = !req.complete && req.readableFlowing !== null;
  return !headersSent && (req.method === "GET" || !isHandled || waitsForBody);
}

/** Returns whether the client has to send the rest of its request, or to read its response. */
function waitsForClient(socket: Socket, { current }: Busy): boolean {
  return !current.req.complete || socket.writableLength > 0;
}

function bytesOf(socket: Socket, { bodyBytes }: Busy): number {
  return bodyBytes + socket.writableLength;
}
