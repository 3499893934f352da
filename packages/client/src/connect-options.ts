// The options of `connect`, checked once and with defaults.

import { type Clock, QuorateError, type Random, systemClock } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/adapter-kit";
import { type Credentials, fetchWith, tokenFor } from "./links/credentials.ts";
import type { FetchFunction } from "./links/http.ts";
import { socketDial, type TlsOptions } from "./links/sockets.ts";
import type { Dial } from "./protocol/channel.ts";

/** Options of `connect`. */
export type ConnectOptions = Credentials & {
  /**
   * Addresses of one or more nodes: `tcp://127.0.0.1:8201` or `tls://…` for their client ports, `http://127.0.0.1:8101` or
   * `https://…` where only HTTP is available, as in browsers.
   */
  readonly endpoints: readonly string[];
  /** Time for a call with all its attempts, in ms. Default 10 000. */
  readonly timeoutMs?: number;
  /** Default: the global `fetch`. */
  readonly fetch?: FetchFunction;
  /** Opens connections to `tcp://` and `tls://` endpoints. Default: the sockets of Node. */
  readonly dial?: Dial;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Default `Math.random`. */
  readonly random?: Random;
};

const { callback, duration, listOf, object, optional, port, text } = shape;
const hint = "correct this option of connect";

const connectOptions = object<Omit<ConnectOptions, "token">>({
  insecure: optional(shape.flag),
  endpoints: listOf(text),
  timeoutMs: optional(duration),
  tls: optional(
    object<TlsOptions>({ ca: optional(text), cert: optional(text), key: optional(text), servername: optional(text) }),
  ),
  fetch: optional(callback),
  dial: optional(callback),
  clock: optional(port("a clock", "now", "schedule", "defer")),
  random: optional(callback),
});

/** Options of `connect` with their defaults. */
export type ConnectSettings = Required<Omit<ConnectOptions, keyof Credentials>>;

/** Returns the options with defaults. Throws `QUORATE_OPTIONS_INVALID` or `QUORATE_TLS_REQUIRED`. */
export function completeConnectOptions(options: ConnectOptions): ConnectSettings {
  check(connectOptions, { name: "", value: options, hint });
  const endpoints = [...new Set(options.endpoints.map(endpointOf))];
  if (endpoints.length === 0) throw invalid("endpoints is empty", "give the address of at least one node");
  const { timeoutMs = 10_000, clock = systemClock, random = Math.random, tls, dial = socketDial(tls) } = options;
  for (const endpoint of endpoints) tokenFor(endpoint, options);
  return { endpoints, timeoutMs, clock, random, dial, fetch: fetchWith(options) };
}

/** Returns true if an endpoint is a client port. */
export function isClientPort(endpoint: string): boolean {
  return endpoint.startsWith("tcp:") || endpoint.startsWith("tls:");
}

/** Returns an endpoint in the form in which endpoints are compared. Throws `QUORATE_OPTIONS_INVALID`. */
export function endpointOf(address: string): string {
  const url = URL.parse(address);
  if (url === null || !/^(?:https?|tcp|tls):$/.test(url.protocol) || url.hostname === "") {
    throw invalid(
      `the endpoint "${address}" is no address of a node`,
      "write it as tcp://HOST:PORT, tls://HOST:PORT, http://HOST:PORT or https://HOST:PORT",
    );
  }
  const endpoint = `${url.protocol}//${url.host}`;
  if ((url.pathname !== "/" && url.pathname !== "") || url.search !== "" || url.hash !== "") {
    throw invalid(`the endpoint "${address}" has a path`, `write ${endpoint}`);
  }
  if (isClientPort(endpoint) && url.port === "")
    throw invalid(`the endpoint "${address}" has no port`, `write ${endpoint}:PORT`);
  return endpoint;
}

function invalid(problem: string, remedy: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message: problem, hint: remedy });
}
