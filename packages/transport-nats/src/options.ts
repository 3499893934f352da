// The options, with units, defaults and bounds. They are checked before any connection is opened.

import type {
  Authenticator,
  ConnectionOptions,
  NatsConnection,
  TlsOptions,
} from "@nats-io/transport-node";
import { type Codec, QuorateError } from "@quorate/contracts";
import {
  check,
  checkCodecLimit,
  isRemoteAddress,
  schema,
  wholeNumbersOf,
} from "@quorate/contracts/adapter-kit";
import { withPathsAsFiles } from "./login-files.ts";

/** Size limits of messages and queues. Messages that exceed a limit are dropped. */
export type NatsLimits = {
  /**
   * The largest encoded message, 16 KiB to 64 MiB. The broker's `max_payload` must be at least as
   * large.
   *
   * Default: 1 MiB, the default of nats-server. With an open `connection`, the default is its
   * `max_payload`, at most 8 MiB.
   */
  readonly maxMessageBytes?: number;
  /** Bytes per peer on the control lane that the broker has not confirmed yet. Default 1 MiB. */
  readonly controlInFlightBytes?: number;
  /** The queue per peer on the append lane. At least `maxMessageBytes`. Default 16 MiB. */
  readonly appendQueueBytes?: number;
  /** The queue per peer on the snapshot lane. At least `maxMessageBytes`. Default 8 MiB. */
  readonly snapshotQueueBytes?: number;
  /**
   * The append and snapshot queues of all peers together. At least `appendQueueBytes`. Default 64
   * MiB.
   */
  readonly totalQueueBytes?: number;
  /**
   * Bytes on the append and snapshot lanes of all peers that are published but not yet confirmed by
   * the broker. A heartbeat may have to wait behind them. At least 64 KiB. Default 1 MiB.
   */
  readonly windowBytes?: number;
};

/** Timeouts in ms. With the option `connection`, only `startMs` and `closeMs` apply. */
export type NatsTimeouts = {
  /** One attempt to connect to one broker. Default 2000. */
  readonly connectMs?: number;
  /** How long `start` waits for a broker before it resolves without one. Default 2000. */
  readonly startMs?: number;
  /**
   * The interval of pings. After two pings without a response, the connection is closed.
   * Default 1000.
   */
  readonly pingMs?: number;
  /** How long `close` waits for the broker to receive the published messages. Default 1000. */
  readonly closeMs?: number;
};

/** The bounds of the random pause before the next attempt to connect. */
export type NatsReconnect = {
  /** Default 100. */
  readonly minMs?: number;
  /** Default 300. */
  readonly maxMs?: number;
};

type CommonOptions = {
  /** The same on all nodes. `start` and `openDatabase` supply msgpack. Required elsewhere. */
  readonly codec?: Codec | undefined;
  /**
   * Names the application and its environment, such as `orders.staging`. Nodes with the same prefix
   * and the same cluster name join each other. Letters, digits, "_" and "-", with dots between.
   *
   * Required unless the broker is on loopback, and all nodes run on one machine and in one working
   * directory. The default is then `raft`.
   */
  readonly subjectPrefix?: string | undefined;
  readonly limits?: NatsLimits;
  readonly timeouts?: NatsTimeouts;
  readonly reconnect?: NatsReconnect;
};

/** Options for a connection that the transport opens, keeps open and closes. */
export type NatsOwnConnection = {
  /**
   * One or more brokers, such as `nats://10.0.0.5:4222`. A login may precede the host,
   * `user:password@` or `token@`; `tls://` requires encryption.
   */
  readonly servers: string | readonly string[];
  /** The path of a `.creds` file, with the JWT and the seed of a user. */
  readonly credentialsFile?: string;
  /** Any other login, such as `nkeyAuthenticator` of `@nats-io/transport-node`. */
  readonly authenticator?: Authenticator;
  /** Requires encryption. `ca`, `cert` and `key` are PEM strings, or the paths of PEM files. */
  readonly tls?: TlsOptions;
  readonly connection?: never;
};

/** A connection that the caller opens and closes. It should reconnect without limit. */
export type NatsSharedConnection = {
  readonly connection: NatsConnection;
  readonly servers?: never;
};

/** Options of `nats`. */
export type NatsTransportOptions = CommonOptions & (NatsOwnConnection | NatsSharedConnection);

/** The options of the client library that say where the brokers are and how to log in. */
export type BrokerOptions = Omit<ConnectionOptions, "servers"> & {
  readonly servers: readonly string[];
  readonly credentialsFile?: string;
};

/** Options with every default filled in. */
export type Settings = {
  readonly connectTo: { readonly connection: NatsConnection } | BrokerOptions;
  readonly codec: Codec | undefined;
  readonly subjectPrefix: string;
  /** The working directory, if it stands in for a missing `subjectPrefix`. */
  readonly directory: string | undefined;
  readonly limits: Required<NatsLimits>;
  readonly timeouts: Required<NatsTimeouts>;
  readonly reconnect: Required<NatsReconnect>;
};

const defaultPort = 4222;
const KiB = 1024;
const MiB = 1024 * KiB;

/** The largest control message. Real control messages are much smaller. */
export const maxControlBytes: number = 16 * KiB;

const { exactObject, onlyKeys, optional, port } = schema;

const prefixSchema = schema.is(
  'letters, digits, "_" and "-", with dots between',
  (prefix) => typeof prefix === "string" && /^[\w-]+(\.[\w-]+)*$/.test(prefix),
);

/** Node also takes bytes, and lists of certificates. */
const pem = optional(
  schema.is("a PEM string or a path", (value) =>
    [value].flat().every((part) => typeof part === "string" || part instanceof Uint8Array),
  ),
);

const tlsSchema = exactObject({
  ca: pem,
  cert: pem,
  key: pem,
  caFile: optional(schema.text),
  certFile: optional(schema.text),
  keyFile: optional(schema.text),
  handshakeFirst: optional(schema.flag),
  servername: optional(schema.text),
});

/** Checks only the types. The functions below check the bounds and the addresses. */
const transportOptions = exactObject<CommonOptions & NatsOwnConnection>({
  // The error of a schema would contain the value, and with it a password.
  servers: () => undefined,
  credentialsFile: optional(schema.text),
  // A string here is probably a seed, so the error must not quote it.
  authenticator: optional((value, path) =>
    schema.callback(typeof value === "string" ? "…" : value, path),
  ),
  tls: optional(tlsSchema),
  connection: optional(port("a connection", "publish", "subscribe")),
  codec: optional(port("a codec", "encode", "decode")),
  subjectPrefix: optional(prefixSchema),
  limits: optional(
    onlyKeys(
      "maxMessageBytes",
      "controlInFlightBytes",
      "appendQueueBytes",
      "snapshotQueueBytes",
      "totalQueueBytes",
      "windowBytes",
    ),
  ),
  timeouts: optional(onlyKeys("connectMs", "startMs", "pingMs", "closeMs")),
  reconnect: optional(onlyKeys("minMs", "maxMs")),
});

const hint = "Correct this option of nats. The other options are not checked yet.";

/** Returns the options with defaults. Throws `QUORATE_OPTIONS_INVALID`, which names the option. */
export function readOptions(options: NatsTransportOptions): Settings {
  if ("secret" in Object(options)) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: "nats has no option secret: nodes do not connect to each other.",
      hint: "Use the accounts and the TLS of the broker, or tcp({ secret }).",
    });
  }
  check(transportOptions, { name: "", value: options, hint });
  if (options.connection !== undefined) checkNoOwnConnection(options);
  const carriedBytes = options.connection?.info?.max_payload ?? MiB;
  const { connection, subjectPrefix } = options;
  const connectTo = connection === undefined ? readOwnConnection(options) : { connection };
  if (subjectPrefix === undefined) checkIsOnLoopback(connectTo);
  const limits = readLimits(options.limits ?? {}, Math.min(carriedBytes, 8 * MiB));
  if (options.codec !== undefined) checkCodecLimit(options.codec, limits.maxMessageBytes);
  return {
    connectTo,
    codec: options.codec,
    subjectPrefix: subjectPrefix ?? "raft",
    directory: subjectPrefix === undefined ? process.cwd() : undefined,
    limits,
    timeouts: readTimeouts(options.timeouts),
    reconnect: readReconnect(options.reconnect),
  };
}

/** Returns the `host:port` of each broker that the options name. */
export function brokersOf(connectTo: Settings["connectTo"]): readonly string[] {
  return "connection" in connectTo ? [connectTo.connection.getServer()] : connectTo.servers;
}

export function warningsOf({ connectTo }: Settings): readonly string[] {
  if ("connection" in connectTo || connectTo.tls !== undefined) return [];
  if (!connectTo.servers.some(isRemoteAddress)) return [];
  const risk = "any device in that network can read and change the data";
  return [`NATS without tls:// beyond this machine: ${risk}`];
}

/**
 * Over TCP, `peers` and `secret` keep clusters apart. On a broker only the subjects do. With a
 * default, the empty nodes of staging would join production, and write to its data.
 */
function checkIsOnLoopback(connectTo: Settings["connectTo"]): void {
  const remote = brokersOf(connectTo).find(isRemoteAddress);
  if (remote === undefined) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `subjectPrefix is missing, and other applications can use the broker ${remote}.`,
    hint: 'Name the application and its environment, such as subjectPrefix: "orders.staging".',
    details: { option: "subjectPrefix" },
  });
}

/** An open connection would ignore these options, so `tls` would not encrypt it. */
function checkNoOwnConnection(options: object): void {
  for (const name of ["servers", "credentialsFile", "authenticator", "tls"]) {
    if (Reflect.get(options, name) === undefined) continue;
    const message = `${name} has no effect together with connection: remove one.`;
    throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
  }
}

function readLimits(given: NatsLimits, defaultMessageBytes: number): Required<NatsLimits> {
  const read = wholeNumbersOf("limits", given, hint);
  const maxMessageBytes = read("maxMessageBytes", defaultMessageBytes, {
    from: maxControlBytes,
    to: 64 * MiB,
  });
  const appendQueueBytes = read("appendQueueBytes", 16 * MiB, { from: maxMessageBytes });
  return {
    maxMessageBytes,
    controlInFlightBytes: read("controlInFlightBytes", MiB, { from: maxControlBytes }),
    appendQueueBytes,
    snapshotQueueBytes: read("snapshotQueueBytes", 8 * MiB, { from: maxMessageBytes }),
    totalQueueBytes: read("totalQueueBytes", 64 * MiB, { from: appendQueueBytes }),
    windowBytes: read("windowBytes", MiB, { from: 64 * KiB }),
  };
}

function readTimeouts(given: NatsTimeouts = {}): Required<NatsTimeouts> {
  const read = wholeNumbersOf("timeouts", given, hint);
  return {
    connectMs: read("connectMs", 2000),
    startMs: read("startMs", 2000),
    pingMs: read("pingMs", 1000),
    closeMs: read("closeMs", 1000),
  };
}

function readReconnect(given: NatsReconnect = {}): Required<NatsReconnect> {
  const read = wholeNumbersOf("reconnect", given, hint);
  const minMs = read("minMs", 100);
  return { minMs, maxMs: read("maxMs", 300, { from: minMs }) };
}

/**
 * Splits the URLs of `servers` into the login and addresses that are safe to log.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID`, which never contains a password.
 */
export function readOwnConnection({
  servers,
  credentialsFile,
  authenticator,
  tls,
}: NatsOwnConnection): BrokerOptions {
  const texts = typeof servers === "string" ? [servers] : servers;
  if (schema.listOf(schema.string)(texts, "servers") !== undefined) {
    throw invalid("servers must be a string or an array of strings.");
  }
  if (texts.length === 0) throw invalid("servers is empty.");
  const urls = texts.map(readUrl);
  const logins = urls.map(loginOf).filter((login) => Object.keys(login).length > 0);
  const [login = {}] = logins;
  if (logins.some((other) => JSON.stringify(other) !== JSON.stringify(login))) {
    throw invalid("servers has different users or tokens: all brokers are given the same login.");
  }
  if (credentialsFile !== undefined && authenticator !== undefined) {
    const message = "credentialsFile and authenticator exclude each other: remove one.";
    throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
  }
  const isTls = tls !== undefined || urls.some((url) => url.protocol === "tls:");
  return {
    servers: urls.map((url) => `${url.hostname}:${url.port === "" ? defaultPort : url.port}`),
    ...login,
    ...(authenticator === undefined ? {} : { authenticator }),
    ...(credentialsFile === undefined ? {} : { credentialsFile }),
    ...(isTls ? { tls: withPathsAsFiles(tls ?? {}) } : {}),
  };
}

function readUrl(text: string, position: number): URL {
  const full = text.includes("://") ? text : `nats://${text}`;
  const url = URL.canParse(full) ? new URL(full) : undefined;
  const isBroker =
    url !== undefined && ["nats:", "tls:"].includes(url.protocol) && url.hostname !== "";
  if (isBroker && ["", "/"].includes(url.pathname) && url.search === "" && url.hash === "") {
    return url;
  }
  throw invalid(
    `servers[${position}] is not an address of the form nats://HOST:PORT or tls://HOST:PORT.`,
  );
}

function loginOf(url: URL): Pick<BrokerOptions, "user" | "pass" | "token"> {
  if (url.username === "") return {};
  const user = decodeLogin(url.username);
  return url.password === "" ? { token: user } : { user, pass: decodeLogin(url.password) };
}

function decodeLogin(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    throw invalid('a login in servers is not URL-encoded: write "%" as "%25".');
  }
}

function invalid(message: string): QuorateError {
  const remedy = "Give nats at least one address such as nats://127.0.0.1:4222.";
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint: remedy });
}
