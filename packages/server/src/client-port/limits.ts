// The limits of the client port.

import { maxContentBytes, maxFrameBytes } from "@quorate/client/internal";
import { shape } from "@quorate/contracts/internal";

/** Limits of a client port. */
export type ClientLimits = {
  /**
   * Open connections. Beyond it, a new one replaces the connection that was idle for the longest time, and is refused if none is
   * idle. Default 1024.
   */
  readonly maxConnections: number;
  /** Requests of one connection that are processed at once. Further ones are read later. Default 1024. */
  readonly maxInFlight: number;
  /** Watches of one connection. Default 1024. */
  readonly maxWatches: number;
  /** The largest request in bytes. Default 1 MiB + 64 KiB, the largest command of a node. */
  readonly maxRequestBytes: number;
  /** The largest frame of requests in bytes. Default 4 MiB. */
  readonly maxFrameBytes: number;
  /** Answers that a client has not read, in bytes. Beyond it, its connection is closed. Default 64 MiB. */
  readonly maxUnreadBytes: number;
  /** The same for all connections. Beyond it, those that did not read for the longest time are closed. Default 128 MiB. */
  readonly maxUnreadBytesTotal: number;
  /** Time in which a client must read some of the answers that wait for it, in ms. Default 30 000. */
  readonly readingMs: number;
  /** Time for the handshake in ms. Default 5000. */
  readonly handshakeMs: number;
  /** Time for a frame from its first byte to its last, in ms. Default 30 000. */
  readonly frameMs: number;
  /** A connection without any byte for this long is closed, in ms. Clients send pings every 2 s. Default 30 000. */
  readonly silenceMs: number;
};

const MiB = 1024 * 1024;

/** The default limits of a client port. */
export const defaultClientLimits: ClientLimits = {
  maxConnections: 1024,
  maxInFlight: 1024,
  maxWatches: 1024,
  maxRequestBytes: MiB + 64 * 1024,
  maxFrameBytes,
  maxUnreadBytes: 64 * MiB,
  maxUnreadBytesTotal: 128 * MiB,
  readingMs: 30_000,
  handshakeMs: 5000,
  frameMs: 30_000,
  silenceMs: 30_000,
};

const { object, optional, wholeNumber } = shape;
const count = optional(wholeNumber({ from: 1 }));

/** Accepts limits that can work. */
export const clientLimits: shape.Shape = object({
  ...Object.fromEntries(Object.keys(defaultClientLimits).map((name) => [name, count])),
  maxRequestBytes: optional(wholeNumber({ from: 1, to: maxContentBytes })),
  maxFrameBytes: optional(wholeNumber({ from: 1, to: 2 ** 32 - 1 })),
});
