// The limits of the client port.

import { maxContentBytes, maxFrameBytes } from "@quorate/client/internal";
import { schema } from "@quorate/contracts/adapter-kit";

/** Limits of a client port. */
export type ClientLimits = {
  /**
   * Open connections. Beyond this limit, a new connection replaces the connection that has been
   * idle longest. It is rejected if all are busy. Default 1024.
   */
  readonly maxConnections: number;
  /** Requests in flight on one connection. Further requests are read later. Default 1024. */
  readonly maxInFlight: number;
  /** Watches of one connection. Default 1024. */
  readonly maxWatches: number;
  /** The largest request in bytes. Default 1 MiB + 64 KiB, the largest command of a node. */
  readonly maxRequestBytes: number;
  /** The largest frame of requests in bytes. Default 4 MiB. */
  readonly maxFrameBytes: number;
  /**
   * Bytes of responses that one client has not read. Beyond this limit, its connection is closed.
   * Default 64 MiB.
   */
  readonly maxUnreadBytes: number;
  /**
   * Bytes of unread responses on all connections. Beyond this limit, the connections that have been
   * behind longest are closed. Default 128 MiB.
   */
  readonly maxUnreadBytesTotal: number;
  /**
   * Time in which a client must read some of the responses that wait for it, in ms. Default 30 000.
   */
  readonly readingMs: number;
  /** Time for the handshake in ms. Default 5000. */
  readonly handshakeMs: number;
  /** Time for a frame from its first byte to its last, in ms. Default 30 000. */
  readonly frameMs: number;
  /**
   * A connection without any byte for this long is closed, in ms. Clients send pings every 2 s.
   * Default 30 000.
   */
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

const { object, optional, wholeNumber } = schema;
const count = optional(wholeNumber({ from: 1 }));

/** Checks the option `client.limits`. */
export const clientLimits: schema.Schema = object({
  ...Object.fromEntries(Object.keys(defaultClientLimits).map((name) => [name, count])),
  maxRequestBytes: optional(wholeNumber({ from: 1, to: maxContentBytes })),
  maxFrameBytes: optional(wholeNumber({ from: 1, to: 2 ** 32 - 1 })),
});
