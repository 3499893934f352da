// Resource limits and timeouts for the client port.

import { maxContentBytes } from "@quorate/client/protocol";
import { type OptionTable, row } from "@quorate/contracts/internal";
import { defaultsOf, limit } from "../sockets/limit-rows.ts";

/** Limits that protect the client port from slow or misbehaving clients. */
export type ClientLimits = {
  /**
   * The maximum number of open connections. At the limit, a new connection evicts the one that has
   * been idle the longest, or is rejected if they're all busy. Defaults to 1024.
   */
  readonly maxConnections: number;
  /**
   * The maximum number of in-flight requests per connection. Additional requests aren't read until
   * earlier ones finish. Defaults to 1024.
   */
  readonly maxInFlight: number;
  /** The maximum number of watches per connection. Defaults to 1024. */
  readonly maxWatches: number;
  /**
   * The maximum request size in bytes. Defaults to 1 MiB + 64 KiB, which matches the node's maximum
   * command size.
   */
  readonly maxRequestBytes: number;
  /**
   * How many bytes of responses a client can leave unread before its connection is closed. Defaults
   * to 64 MiB.
   */
  readonly maxUnreadBytes: number;
  /**
   * The maximum bytes of unread responses across all connections. When this is exceeded, the
   * connections that fell behind first are closed. Defaults to 128 MiB.
   */
  readonly maxUnreadBytesTotal: number;
  /**
   * How long a client can go without reading any of its pending responses before it's disconnected,
   * in milliseconds. Defaults to 30,000.
   */
  readonly readingMs: number;
  /** The handshake timeout in milliseconds. Defaults to 5000. */
  readonly handshakeMs: number;
  /**
   * How long a frame can take to arrive, from its first byte to its last, in milliseconds. Defaults
   * to 30,000.
   */
  readonly frameMs: number;
  /**
   * How long a connection can be silent before it's closed, in milliseconds. Clients send a ping
   * every 2 seconds. Defaults to 30,000.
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

/** The client port's default limits. */
export const defaultClientLimits: ClientLimits = defaultsOf(clientLimitOptions);
