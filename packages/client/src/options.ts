// The options of `connect`, and those of calls and queries. They are checked before anything is sent.

import { type Clock, QuorateError, type Random, systemClock } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/internal";
import type { CallResult, ChangesOptions, WatchOptions } from "@quorate/state";
import { keyShape } from "@quorate/state/internal";
import { type Credentials, fetchWith, tokenFor } from "./links/credentials.ts";
import type { FetchFunction } from "./links/http.ts";
import { baseOf, isClientPort } from "./links/link.ts";
import { socketDial, type TlsOptions } from "./links/sockets.ts";
import type { Dial } from "./protocol/channel.ts";
import type { ReadConditions } from "./protocol/requests.ts";

/** Options of `connect`. */
export type ConnectOptions = Credentials & {
  /**
   * Addresses of one or more nodes: `tcp://127.0.0.1:8201` or `tls://…` for their client ports,
   * `http://127.0.0.1:8101` or `https://…` where only HTTP is available, as in browsers. An HTTP
   * address may have a path. In a page, a path alone, such as `/quorate`, is one of its origin.
   */
  readonly endpoints: readonly string[];
  /**
   * The only cluster that this client may use: the `clusterId` of an earlier client, whose indexes,
   * revisions or idempotency keys this one uses. Default: the cluster of the first result.
   */
  readonly clusterId?: string | undefined;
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

/** Options of `connect` with their defaults. */
export type ConnectSettings = Required<Omit<ConnectOptions, keyof Credentials | "clusterId">> & {
  readonly clusterId: string | undefined;
  readonly credentials: Credentials;
};

/** When a client gives up. */
export type ClientRequestOptions = {
  /** Time for the call with all its attempts, in ms. Default: that of the client. */
  readonly timeoutMs?: number;
  /** Rejects the call with `QUORATE_ABORTED`. A command may still take effect. */
  readonly signal?: AbortSignal;
};

/** Options of a call. */
export type ClientCallOptions = ClientRequestOptions & {
  /**
   * Recognizes the call if another process repeats it, for the time `keyWindowMs` of the state's
   * limits: a string of 1 to 128 bytes. `call` needs none for its own repetitions.
   */
  readonly idempotencyKey?: string;
  /**
   * Called before the call settles, with the position of its result in the log. `replayed` is true
   * if the call had ended before, and this is its first result again.
   */
  readonly onResult?: (result: Pick<CallResult, "index" | "term" | "replayed">) => void;
};

/** Options of a query. By default it is linearizable, and the leader answers it. */
export type ClientReadOptions = ClientRequestOptions & Partial<Omit<ReadConditions, "timeoutMs">>;

/** Whether a node serves a watch or a feed. If not, `error` is the reason. */
export type WatchStatus =
  | { readonly isCurrent: true; readonly error?: undefined }
  | { readonly isCurrent: false; readonly error: QuorateError };

/** Options of a watch. */
export type ClientWatchOptions = WatchOptions & {
  /**
   * Called after the first attempt, and then whenever `isCurrent` changes. If it throws, the watch
   * ends with that error.
   */
  readonly onStatus?: ((status: WatchStatus) => void) | undefined;
};

/** Options of a change feed. */
export type ClientChangesOptions = ChangesOptions & ClientWatchOptions;

const {
  callback,
  duration,
  exactObject,
  flag,
  is,
  listOf,
  object,
  oneOf,
  optional,
  port,
  signal,
  text,
  wholeNumber,
} = shape;

const connectOptions = object<Omit<ConnectOptions, "token">>({
  insecure: optional(flag),
  endpoints: listOf(text),
  clusterId: optional(
    is("the id of a cluster", (id) => typeof id === "string" && /^[0-9a-f]{16,128}$/.test(id)),
  ),
  timeoutMs: optional(duration),
  tls: optional(
    object<TlsOptions>({
      ca: optional(text),
      cert: optional(text),
      key: optional(text),
      servername: optional(text),
    }),
  ),
  fetch: optional(callback),
  dial: optional(callback),
  clock: optional(port("a clock", "now", "schedule", "defer")),
  random: optional(callback),
});

const bounds = { timeoutMs: optional(duration), signal: optional(signal) };
const readOptions = exactObject<ClientReadOptions>({
  ...bounds,
  consistency: optional(oneOf("linearizable", "lease", "stale")),
  forward: optional(flag),
  minIndex: optional(wholeNumber({ from: 0 })),
  maxAgeMs: optional(duration),
});

/** The arguments of a client's functions. Each may be undefined. */
export const argumentShapes: Readonly<
  Record<"call" | "read" | "bounds" | "watch" | "changes" | "memberId", shape.Shape>
> = {
  call: optional(
    exactObject<ClientCallOptions>({
      ...bounds,
      idempotencyKey: optional(keyShape),
      onResult: optional(callback),
    }),
  ),
  read: optional(readOptions),
  bounds: optional(exactObject<ClientRequestOptions>(bounds)),
  watch: optional(exactObject<ClientWatchOptions>({ ...bounds, onStatus: optional(callback) })),
  // `followChanges` checks the other options.
  changes: optional(object({ onStatus: optional(callback) })),
  memberId: optional(
    is("the id of a member", (id) => typeof id === "string" && id !== "" && id.isWellFormed()),
  ),
};

/** Returns the options with defaults. Throws `QUORATE_OPTIONS_INVALID` or `QUORATE_TLS_REQUIRED`. */
export function completeConnectOptions(options: ConnectOptions): ConnectSettings {
  check(connectOptions, { name: "", value: options, hint: "correct this option of connect" });
  const endpoints = [...new Set(options.endpoints.map(endpointOf))];
  if (endpoints.length === 0)
    throw invalid("endpoints is empty", "give the address of at least one node");
  const {
    timeoutMs = 10_000,
    clock = systemClock,
    random = Math.random,
    tls,
    dial = socketDial(tls),
  } = options;
  for (const endpoint of endpoints) tokenFor(endpoint, options);
  return {
    endpoints,
    clusterId: options.clusterId,
    timeoutMs,
    clock,
    random,
    dial,
    fetch: fetchWith(options),
    credentials: options,
  };
}

/** Returns an endpoint in the form in which endpoints are compared. Throws `QUORATE_OPTIONS_INVALID`. */
export function endpointOf(address: string): string {
  const page: Record<string, string | undefined> = Object(Reflect.get(globalThis, "location"));
  const url = URL.parse(address, address.startsWith("/") ? page["href"] : undefined);
  const subject = `the endpoint "${address}"`;
  if (url === null || !/^(?:https?|tcp|tls):$/.test(url.protocol) || url.hostname === "") {
    const hint =
      "write it as tcp://HOST:PORT, tls://HOST:PORT, http://HOST:PORT or https://HOST:PORT";
    throw invalid(`${subject} is no address of a node`, hint);
  }
  const endpoint = baseOf(url);
  if (url.search + url.hash !== "") {
    throw invalid(`${subject} has a query or a fragment`, `write ${endpoint}`);
  }
  if (isClientPort(endpoint) && !/^\/?$/.test(url.pathname)) {
    throw invalid(`${subject} has a path`, `write ${url.protocol}//${url.host}`);
  }
  if (isClientPort(endpoint) && url.port === "")
    throw invalid(`${subject} has no port`, `write ${endpoint}:PORT`);
  return endpoint;
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
