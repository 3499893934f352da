// Option types for `connect` and for each kind of call, along with their validation and defaults.

import { type Clock, type QuorateError, type Random, systemClock } from "@quorate/contracts";
import { check, invalidOption, schema } from "@quorate/contracts/adapter-kit";
import { consistencies, describeAddress } from "@quorate/contracts/internal";
import type { ChangesOptions, WatchOptions } from "@quorate/state";
import { type CallResult, keySchema } from "@quorate/state/protocol";
import { type Credentials, fetchWith, tokenFor } from "./links/credentials.ts";
import { baseOf, type FetchFunction, isClientPort } from "./links/link.ts";
import { socketDial, type TlsOptions } from "./links/sockets.ts";
import type { Dial } from "./protocol/channel.ts";
import type { ReadConditions } from "./protocol/requests.ts";

/** Options for `connect`. */
export type ConnectOptions = Credentials & {
  /**
   * The addresses of one or more nodes, in any of these forms:
   *
   * - A client port, such as `tcp://127.0.0.1:8201` or `tls://…`.
   * - An HTTP address with an optional path, such as `http://127.0.0.1:8101` or `https://…`.
   *   Browsers must use HTTP.
   * - In a browser, a path such as `/quorate`, which is resolved against the page's origin.
   */
  readonly endpoints: readonly string[];
  /**
   * Pins the client to the cluster with this ID. By default, it's pinned to the cluster that
   * returns its first result.
   *
   * If you reuse log indexes, revisions or idempotency keys from an earlier client, set this to
   * that client's `clusterId`.
   */
  readonly clusterId?: string | undefined;
  /** The timeout for each call, including retries, in ms. Defaults to 10,000. */
  readonly timeoutMs?: number;
  /** Sends requests to HTTP endpoints. Defaults to the global `fetch`. */
  readonly fetch?: FetchFunction;
  /** Opens connections to `tcp://` and `tls://` endpoints. Defaults to Node.js sockets. */
  readonly dial?: Dial;
  /** The clock used for timeouts and retries. Defaults to the system's monotonic clock. */
  readonly clock?: Clock;
  /** The source of randomness for retry jitter. Defaults to `Math.random`. */
  readonly random?: Random;
};

/** `ConnectOptions` with the defaults filled in. */
export type ConnectSettings = Required<Omit<ConnectOptions, keyof Credentials | "clusterId">> & {
  readonly clusterId: string | undefined;
  readonly credentials: Credentials;
};

/** Options common to all requests. */
export type ClientRequestOptions = {
  /**
   * The timeout for this call, including retries, in ms. Defaults to the `timeoutMs` passed to
   * `connect`.
   */
  readonly timeoutMs?: number;
  /**
   * Aborting this signal rejects the call with `QUORATE_ABORTED`. An aborted command may still take
   * effect.
   */
  readonly signal?: AbortSignal;
};

/** Options for a command or batch. */
export type ClientCallOptions = ClientRequestOptions & {
  /**
   * A string of 1 to 128 bytes that lets the cluster deduplicate the call if your application
   * retries it. The cluster remembers the key for at least the state's `keyWindowMs` limit, and
   * normally for a day. You don't need a key for the client's automatic retries.
   */
  readonly idempotencyKey?: string;
  /**
   * Called with the result's log position just before the call settles. `replayed` is true if the
   * call had already completed and the cluster returned its original result.
   */
  readonly onResult?: (result: Pick<CallResult, "index" | "term" | "replayed">) => void;
};

/** Options for a query. By default, queries are linearizable and are served by the leader. */
export type ClientReadOptions = ClientRequestOptions &
  Partial<Omit<ReadConditions, "timeoutMs">> & {
    /**
     * Called just before the query resolves, with the log position that was read and the
     * consistency level that the node actually used. A `lease` query falls back to `linearizable`
     * if the leader doesn't hold a valid lease.
     */
    readonly onResult?: (
      result: Pick<CallResult, "index" | "term"> & Pick<ReadConditions, "consistency">,
    ) => void;
  };

/**
 * Whether a watch or change feed is currently being served by a node. If it isn't, `error` says
 * why.
 */
export type WatchStatus =
  | { readonly isCurrent: true; readonly error?: undefined }
  | { readonly isCurrent: false; readonly error: QuorateError };

/** Options for a watch. */
export type ClientWatchOptions = WatchOptions & {
  /**
   * Called after the first attempt and whenever `isCurrent` changes. If this callback throws, the
   * watch ends with that error.
   */
  readonly onStatus?: ((status: WatchStatus) => void) | undefined;
};

/** Options for a change feed. */
export type ClientChangesOptions = ChangesOptions & ClientWatchOptions;

/** Options for a local copy. */
export type ClientCopyOptions = {
  /** Only copy the keys that start with this prefix. Defaults to the whole table. */
  readonly prefix?: string | undefined;
  /**
   * How long to wait for the first copy before rejecting with `QUORATE_UNREACHABLE`, in ms.
   * Defaults to the `timeoutMs` passed to `connect`. After that, the copy waits out any outage.
   */
  readonly timeoutMs?: number;
  /** Stops the copy with `QUORATE_ABORTED`, whether or not the first copy is complete. */
  readonly signal?: AbortSignal;
  /**
   * Called after the first copy whenever `isCurrent` or the error's code changes, and when the copy
   * stops without your having closed it. If this callback throws, the error goes to
   * `console.error`.
   */
  readonly onStatus?: ((status: WatchStatus) => void) | undefined;
};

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
  // `tokenFor` validates the token, because its maximum length depends on the endpoint.
  token: () => undefined,
  insecure: optional(flag),
  endpoints: listOf(text),
  clusterId: optional(
    is("a cluster ID", (id) => typeof id === "string" && /^[0-9a-f]{16,128}$/.test(id)),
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

/** Schemas for the arguments to client methods. All of these arguments are optional. */
export const argumentSchemas: Readonly<
  Record<"call" | "read" | "bounds" | "watch" | "changes" | "copy" | "memberId", schema.Schema>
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
  // The remaining options are validated by `followChanges`.
  changes: optional(object({ onStatus: optional(callback) })),
  copy: exactObject<ClientCopyOptions>({
    ...bounds,
    prefix: optional(schema.string),
    onStatus: optional(callback),
  }),
  memberId: optional(
    is("a node ID", (id) => typeof id === "string" && id !== "" && id.isWellFormed()),
  ),
};

/**
 * Validates the options and fills in defaults. Throws `QUORATE_OPTIONS_INVALID` or
 * `QUORATE_TLS_FAILED/required`.
 */
export function completeConnectOptions(options: ConnectOptions): ConnectSettings {
  check(connectOptions, {
    name: "",
    value: options,
    hint: "fix this option in the call to `connect`",
  });
  const endpoints = [...new Set(options.endpoints.map(endpointOf))];
  if (endpoints.length === 0) {
    throw invalidOption("the `endpoints` option is empty", "pass the address of at least one node");
  }
  const {
    timeoutMs = 10_000,
    clock = systemClock,
    random = Math.random,
    tls,
    dial = socketDial(tls),
  } = options;
  // Fail fast on a malformed token or an unencrypted endpoint, rather than waiting for the first
  // call.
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
 * Normalizes an address so that endpoints can be compared as strings. Throws
 * `QUORATE_OPTIONS_INVALID` if it isn't a valid endpoint.
 */
export function endpointOf(address: string): string {
  const page: Record<string, string | undefined> = Object(Reflect.get(globalThis, "location"));
  const url = URL.parse(address, address.startsWith("/") ? page["href"] : undefined);
  if (url === null || !/^(?:https?|tcp|tls):$/.test(url.protocol) || url.hostname === "") {
    const hint =
      "use the form tcp://HOST:PORT, tls://HOST:PORT, http://HOST:PORT or https://HOST:PORT";
    const message = `${describeAddress(address)} in \`endpoints\` isn't a valid node address`;
    throw invalidOption(message, hint);
  }
  const endpoint = baseOf(url);
  const subject = `endpoint "${endpoint}"`;
  if (url.search + url.hash !== "") {
    throw invalidOption(
      `${subject} must not include a query string or fragment`,
      `use ${endpoint} instead`,
    );
  }
  if (isClientPort(endpoint) && !/^\/?$/.test(url.pathname)) {
    throw invalidOption(
      `${subject} must not include a path`,
      `use ${url.protocol}//${url.host} instead`,
    );
  }
  if (isClientPort(endpoint) && url.port === "") {
    throw invalidOption(`${subject} is missing a port`, `use the form ${endpoint}:PORT`);
  }
  return endpoint;
}
