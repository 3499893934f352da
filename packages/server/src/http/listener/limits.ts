// The bounds of the HTTP interface.

import { shape } from "@quorate/contracts/internal";

/** Bounds of requests, answers and connections. */
export type HttpLimits = {
  /** Open connections. Where there are so many, the one that has been idle for the longest time makes room. Default 1024. */
  readonly maxConnections: number;
  /** Connections of `maxConnections` that only health checks may keep busy. Default 64. */
  readonly probeConnections: number;
  /** Requests on one connection without a complete response. Beyond it the connection is closed. Default 16. */
  readonly maxPipelined: number;
  /** Watches at once; beyond it `QUORATE_BUSY`. Default 512. */
  readonly maxWatches: number;
  /** Snapshots that are being sent at once; beyond it `QUORATE_BUSY`. Default 4. */
  readonly maxSnapshots: number;
  /**
   * Bytes of request bodies, and of responses that clients have not read yet. Beyond it, connections whose clients send or read
   * slowly are closed, the longest busy first. Default 128 MiB.
   */
  readonly maxBufferedBytes: number;
  /** Bytes of a request's URL and headers. Default 16 KiB. */
  readonly maxHeaderBytes: number;
  /** Time for the headers of a request, in ms. Default 10 000. */
  readonly headersTimeoutMs: number;
  /** Time for a request with its body, in ms. Default 30 000. */
  readonly requestTimeoutMs: number;
  /** Time in which a client must read some of its answer, in ms. Default 30 000. */
  readonly answerTimeoutMs: number;
  /** How long an idle connection stays open, in ms. Default 60 000. */
  readonly keepAliveTimeoutMs: number;
};

/** The bounds that the service uses. */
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
  answerTimeoutMs: 30_000,
  keepAliveTimeoutMs: 60_000,
};

const limit = shape.optional(shape.wholeNumber({ from: 0 }));

/** Accepts bounds that can work. */
export const httpLimits: shape.Shape = shape.object(
  Object.fromEntries(Object.keys(defaultHttpLimits).map((name) => [name, limit])),
);
