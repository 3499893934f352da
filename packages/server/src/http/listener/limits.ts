// The limits of the HTTP port.

import { QuorateError } from "@quorate/contracts";
import { checkOptionValues, type OptionTable } from "@quorate/contracts/internal";
import { defaultsOf, limit } from "../../sockets/limit-rows.ts";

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

export const httpLimitOptions: OptionTable<keyof HttpLimits> = {
  maxConnections: limit(1024, "maximum HTTP connections"),
  probeConnections: limit(64, "HTTP connections reserved for health checks", { from: 0 }),
  maxPipelined: limit(16, "maximum queued requests per connection"),
  maxWatches: limit(512, "maximum HTTP watches", { from: 0 }),
  maxSnapshots: limit(4, "maximum concurrent snapshot downloads", { from: 0 }),
  maxBufferedBytes: limit(
    128 * 1024 * 1024,
    "maximum size of request bodies and unread responses across all clients",
  ),
  maxHeaderBytes: limit(16 * 1024, "maximum size of a request's URL and headers"),
  headersTimeoutMs: limit(10_000, "timeout for receiving request headers"),
  requestTimeoutMs: limit(30_000, "timeout for receiving a whole request"),
  responseTimeoutMs: limit(30_000, "timeout for a client to read its response"),
  keepAliveTimeoutMs: limit(60_000, "idle connection timeout"),
};

/** The default limits of the HTTP port. */
export const defaultHttpLimits: HttpLimits = defaultsOf(httpLimitOptions);

/** Throws `QUORATE_OPTIONS_INVALID` for a wrong limit. `prefix` precedes its name. */
export function checkHttpLimits(prefix: string, given: Partial<HttpLimits>): void {
  checkOptionValues(httpLimitOptions, given, { prefix });
  const limits = { ...defaultHttpLimits, ...given };
  const reject = (key: keyof HttpLimits, { cause, hint }: { cause: string; hint: string }) => {
    const option = prefix + key;
    const message = `${option} is ${limits[key]}, ${cause}`;
    throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details: { option } });
  };
  if (limits.headersTimeoutMs > limits.requestTimeoutMs) {
    reject("headersTimeoutMs", {
      cause: `more than ${prefix}requestTimeoutMs, which is ${limits.requestTimeoutMs}`,
      hint: "lower headersTimeoutMs, because the time limit of a request includes its headers",
    });
  }
  if (limits.probeConnections >= limits.maxConnections) {
    reject("probeConnections", {
      cause: `not less than ${prefix}maxConnections, which is ${limits.maxConnections}`,
      hint: "lower probeConnections, to leave connections for requests other than health checks",
    });
  }
}
