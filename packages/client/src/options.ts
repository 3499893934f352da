// The options of `connect` and of each kind of call, with their checks and defaults.

import { type Clock, QuorateError, type Random, systemClock } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { consistencies } from "@quorate/contracts/internal";
import type { ChangesOptions, WatchOptions } from "@quorate/state";
import { type CallResult, keySchema } from "@quorate/state/protocol";
import { type Credentials, fetchWith, tokenFor } from "./links/credentials.ts";
import { baseOf, type FetchFunction, isClientPort } from "./links/link.ts";
import { socketDial, type TlsOptions } from "./links/sockets.ts";
import type { Dial } from "./protocol/channel.ts";
import type { ReadConditions } from "./protocol/requests.ts";

/** Options of `connect`. */
export type ConnectOptions = Credentials & {
  /**
   * The addresses of one or more nodes.
   *
   * - Client ports: `tcp://127.0.0.1:8201` or `tls://…`.
   * - HTTP, as in browsers: `http://127.0.0.1:8101` or `https://…`, with or without a path.
   * - In a page, a path such as `/quorate` refers to the origin of the page.
   */
  readonly endpoints: readonly string[];
  /**
   * The only cluster that this client may use. Default: the cluster of the first result.
   *
   * Set it to the `clusterId` of an earlier client if you reuse that client's indexes, revisions or
   * idempotency keys.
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

/** The options that every request has. */
export type ClientRequestOptions = {
  /** Time for the call with all its attempts, in ms. Default: `timeoutMs` of `connect`. */
  readonly timeoutMs?: number;
  /** Rejects the call with `QUORATE_ABORTED`. A command may still take effect. */
  readonly signal?: AbortSignal;
};

/** Options of a command or a batch. */
export type ClientCallOptions = ClientRequestOptions & {
  /**
   * A string of 1 to 128 bytes, by which the cluster recognizes the call if your program retries
   * it. The key is valid for `keyWindowMs` of the state's limits. The client's own retries need no
   * key.
   */
  readonly idempotencyKey?: string;
  /**
   * Called before the call settles, with the position of its result in the log. `replayed` is true
   * if the call had ended before, and this is its first result again.
   */
  readonly onResult?: (result: Pick<CallResult, "index" | "term" | "replayed">) => void;
};

/** Options of a query. By default it is linearizable, and the leader serves it. */
export type ClientReadOptions = ClientRequestOptions &
  Partial<Omit<ReadConditions, "timeoutMs">> & {
    /**
     * Called before the query resolves, with the position of the state that was read and the level
     * that the node has used. Without a valid lease, a `lease` query is `linearizable`.
     */
    readonly onResult?: (
      result: Pick<CallResult, "index" | "term"> & Pick<ReadConditions, "consistency">,
    ) => void;
  };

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
} = schema;

const connectOptions = exactObject<ConnectOptions>({
  // `tokenFor` checks the token, because the error of a schema would contain it.
  token: () => undefined,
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
  consistency: optional(oneOf(...consistencies)),
  forward: optional(flag),
  minIndex: optional(wholeNumber({ from: 0 })),
  maxAgeMs: optional(duration),
  onResult: optional(callback),
});

/** The schemas of the arguments of a client's functions. Each argument may be undefined. */
export const argumentSchemas: Readonly<
  Record<"call" | "read" | "bounds" | "watch" | "changes" | "memberId", schema.Schema>
> = {
  call: optional(
    exactObject<ClientCallOptions>({
      ...bounds,
      idempotencyKey: optional(keySchema),
      onResult: optional(callback),
    }),
  ),
  read: optional(readOptions),
  bounds: optional(exactObject<ClientRequestOptions>(bounds)),
  watch: optional(exactObject<ClientWatchOptions>({ ...bounds, onStatus: optional(callback) })),
  // `followChanges` checks the other options.
  changes: optional(object({ onStatus: optional(callback) })),
  memberId: optional(
    is("the id of a node", (id) => typeof id === "string" && id !== "" && id.isWellFormed()),
  ),
};

/**
 * Returns the options with defaults. Throws `QUORATE_OPTIONS_INVALID` or
 * `QUORATE_TLS_FAILED/required`.
 */
export function completeConnectOptions(options: ConnectOptions): ConnectSettings {
  check(connectOptions, { name: "", value: options, hint: "correct this option of connect" });
  const endpoints = [...new Set(options.endpoints.map(endpointOf))];
  if (endpoints.length === 0) {
    throw invalid("endpoints is empty", "give the address of at least one node");
  }
  const {
    timeoutMs = 10_000,
    clock = systemClock,
    random = Math.random,
    tls,
    dial = socketDial(tls),
  } = options;
  // Report a malformed token or a missing TLS now, and not at the first call.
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

/**
 * Returns the normal form of an address, in which endpoints are compared. Throws
 * `QUORATE_OPTIONS_INVALID`.
 */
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
  if (isClientPort(endpoint) && url.port === "") {
    throw invalid(`${subject} has no port`, `write ${endpoint}:PORT`);
  }
  return endpoint;
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
