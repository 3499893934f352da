// Resource limits and timeouts for the HTTP port.

import { invalidOption } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, type OptionTable } from "@quorate/contracts/internal";
import { defaultsOf, limit } from "../../sockets/limit-rows.ts";

/** Limits on HTTP requests, responses and connections. */
export type HttpLimits = {
  /**
   * The maximum number of open connections. At the limit, the connection that has been idle the
   * longest is closed. Defaults to 1024.
   */
  readonly maxConnections: number;
  /** How many of the `maxConnections` are reserved for health checks. Defaults to 64. */
  readonly probeConnections: number;
  /**
   * The maximum number of in-flight requests per connection. Connections that exceed this are
   * closed. Defaults to 16.
   */
  readonly maxPipelined: number;
  /**
   * The maximum number of open watches. Additional watches fail with `QUORATE_BUSY`. Defaults to
   * 512.
   */
  readonly maxWatches: number;
  /**
   * The maximum number of concurrent snapshot downloads. Additional downloads fail with
   * `QUORATE_BUSY`. Defaults to 4.
   */
  readonly maxSnapshots: number;
  /**
   * The maximum total bytes of request bodies and unread responses. When this is exceeded, slow
   * clients are disconnected, starting with the connection that has been busy the longest. Defaults
   * to 128 MiB.
   */
  readonly maxBufferedBytes: number;
  /** The maximum size of a request's URL and headers, in bytes. Defaults to 16 KiB. */
  readonly maxHeaderBytes: number;
  /** The timeout for receiving a request's headers, in milliseconds. Defaults to 10,000. */
  readonly headersTimeoutMs: number;
  /**
   * The timeout for receiving a whole request, including its body, in milliseconds. Defaults to
   * 30,000.
   */
  readonly requestTimeoutMs: number;
  /**
   * How long a client can go without reading any of its response, in milliseconds. Defaults to
   * 30,000.
   */
  readonly responseTimeoutMs: number;
  /** How long to keep an idle connection open, in milliseconds. Defaults to 60,000. */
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

/** The HTTP port's default limits. */
export const defaultHttpLimits: HttpLimits = defaultsOf(httpLimitOptions);

/**
 * Throws `QUORATE_OPTIONS_INVALID` if any limit is invalid. `prefix` is prepended to option names
 * in the error.
 */
export function checkHttpLimits(prefix: string, given: Partial<HttpLimits>): void {
  checkOptionValues(httpLimitOptions, given, { prefix });
  const limits = { ...defaultHttpLimits, ...given };
  const named = (key: keyof HttpLimits): string => `\`${prefix}${key}\``;
  if (limits.headersTimeoutMs > limits.requestTimeoutMs) {
    throw invalidOption(
      `${named("headersTimeoutMs")} is ${limits.headersTimeoutMs}, but must not exceed ` +
        `${named("requestTimeoutMs")} (${limits.requestTimeoutMs})`,
      "lower `headersTimeoutMs`, because the request timeout includes the time spent on headers",
      `${prefix}headersTimeoutMs`,
    );
  }
  if (limits.probeConnections >= limits.maxConnections) {
    throw invalidOption(
      `${named("probeConnections")} is ${limits.probeConnections}, but must be less than ` +
        `${named("maxConnections")} (${limits.maxConnections})`,
      "lower `probeConnections` to leave some connections for requests other than health checks",
      `${prefix}probeConnections`,
    );
  }
}
