// The limits of the client port.

import { maxContentBytes } from "@quorate/client/protocol";
import { type OptionTable, row } from "@quorate/contracts/internal";
import { defaultsOf, limit } from "../sockets/limit-rows.ts";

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

export const clientLimitOptions: OptionTable<keyof ClientLimits> = {
  maxConnections: limit(1024, "maximum client port connections"),
  maxInFlight: limit(1024, "maximum concurrent requests per connection"),
  maxWatches: limit(1024, "maximum watches per connection"),
  maxRequestBytes: {
    ...row.wholeNumber({ from: 1, to: maxContentBytes }),
    default: MiB + 64 * 1024,
  },
  maxUnreadBytes: limit(64 * MiB, "maximum unread response bytes per connection"),
  maxUnreadBytesTotal: limit(128 * MiB, "maximum unread response bytes across all connections"),
  readingMs: limit(30_000, "timeout for a client to read its responses"),
  handshakeMs: limit(5000, "client handshake timeout"),
  frameMs: limit(30_000, "timeout for receiving a frame"),
  silenceMs: limit(30_000, "timeout for silent connections"),
};

/** The default limits of a client port. */
export const defaultClientLimits: ClientLimits = defaultsOf(clientLimitOptions);
