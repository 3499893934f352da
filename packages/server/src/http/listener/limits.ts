// The limits of the HTTP port.

import { schema } from "@quorate/contracts/adapter-kit";

/** The limits of requests, responses and connections. */
export type HttpLimits = {
  /**
   * Open connections. Beyond this limit, the connection that has been idle longest is closed.
   * Default 1024.
   */
  readonly maxConnections: number;
  /** The part of `maxConnections` that is reserved for health checks. Default 64. */
  readonly probeConnections: number;
  /**
   * Requests in flight on one connection. Beyond this limit, the connection is closed. Default 16.
   */
  readonly maxPipelined: number;
  /** Open watches. Further watches fail with `QUORATE_BUSY`. Default 512. */
  readonly maxWatches: number;
  /** Downloads of snapshots in progress. Further downloads fail with `QUORATE_BUSY`. Default 4. */
  readonly maxSnapshots: number;
  /**
   * Bytes of request bodies, and of responses that clients have not read yet. Beyond this limit,
   * the connections of slow clients are closed, the longest busy first. Default 128 MiB.
   */
  readonly maxBufferedBytes: number;
  /** Bytes of a request's URL and headers. Default 16 KiB. */
  readonly maxHeaderBytes: number;
  /** Time for the headers of a request, in ms. Default 10 000. */
  readonly headersTimeoutMs: number;
  /** Time for a request with its body, in ms. Default 30 000. */
  readonly requestTimeoutMs: number;
  /** Time in which a client must read some of its response, in ms. Default 30 000. */
  readonly responseTimeoutMs: number;
  /** How long an idle connection stays open, in ms. Default 60 000. */
  readonly keepAliveTimeoutMs: number;
};

/** The default limits of the HTTP port. */
export const defaultHttpLimits: HttpLimits = {
  maxConnections: 1024,
  probeConnections: 64,
  maxPipelined: 16,
  maxWatches: 512,
  maxSnapshots: 4,
  maxBufferedBytes: 128 * 1024 * 1024,
  maxHeaderBytes: 16 * 1024,
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  responseTimeoutMs: 30_000,
  keepAliveTimeoutMs: 60_000,
};

const limit = schema.optional(schema.wholeNumber({ from: 0 }));

/** Checks the option `http.limits`. */
export const httpLimits: schema.Schema = schema.object(
  Object.fromEntries(Object.keys(defaultHttpLimits).map((name) => [name, limit])),
);
