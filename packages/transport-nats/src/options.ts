// Defines the NATS transport's options and their defaults. All options are validated before
// connecting.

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
  invalidOption,
  isRemoteAddress,
  schema,
  wholeNumbersOf,
} from "@quorate/contracts/adapter-kit";
import { withPathsAsFiles } from "./login-files.ts";
import { plainTextRefusal } from "./plain-text.ts";

/** Limits on message and queue sizes, in bytes. Messages that would exceed a limit are dropped. */
export type NatsLimits = {
  /**
   * The maximum size of an encoded message, from 16 KiB to 64 MiB. The broker's `max_payload` must
   * be at least this large.
   *
   * Defaults to 1 MiB, which matches the nats-server default. If you pass an open `connection`, the
   * default is that connection's `max_payload`, capped at 8 MiB.
   */
  readonly maxMessageBytes?: number;
  /**
   * How many bytes of control messages to each peer can be waiting for the broker's confirmation.
   * Defaults to 1 MiB.
   */
  readonly controlInFlightBytes?: number;
  /**
   * The size of each peer's append queue. Must be at least `maxMessageBytes`. Defaults to 16 MiB.
   */
  readonly appendQueueBytes?: number;
  /**
   * The size of each peer's snapshot queue. Must be at least `maxMessageBytes`. Defaults to 8 MiB.
   */
  readonly snapshotQueueBytes?: number;
  /**
   * The combined size of all peers' append and snapshot queues. Must be at least
   * `appendQueueBytes`. Defaults to 64 MiB.
   */
  readonly totalQueueBytes?: number;
  /**
   * How many bytes of append and snapshot messages can be in flight to the broker, across all
   * peers. Heartbeats may have to wait behind this much data. Must be at least 64 KiB. Defaults to
   * 1 MiB.
   */
  readonly windowBytes?: number;
};

/**
 * Timeouts in milliseconds, which are capped at about 24 days. If you pass your own `connection`,
 * only `startMs` and `closeMs` apply.
 */
export type NatsTimeouts = {
  /** The timeout for each attempt to connect to a broker. Defaults to 2000. */
  readonly connectMs?: number;
  /**
   * How long `start` waits for a broker before resolving without a connection. Defaults to 2000.
   */
  readonly startMs?: number;
  /**
   * How often to ping the broker. The connection is closed after two unanswered pings, unless
   * they're waiting behind other data. Defaults to 1000.
   */
  readonly pingMs?: number;
  /** How long `close` waits for published messages to reach the broker. Defaults to 1000. */
  readonly closeMs?: number;
};

/** Controls the delay between connection attempts, which is chosen at random from this range. */
export type NatsReconnect = {
  /** The minimum delay in milliseconds. Defaults to 100. */
  readonly minMs?: number;
  /** The maximum delay in milliseconds. Defaults to 300. */
  readonly maxMs?: number;
};

type CommonOptions = {
  /**
   * The message codec, which must be the same on every node. It's required unless you pass the
   * transport to `start` or `openDatabase`, which default to MessagePack.
   */
  readonly codec?: Codec | undefined;
  /**
   * A prefix that identifies your application and environment, such as `raft.orders.staging`. Nodes
   * with the same prefix and cluster name will join the same cluster. It consists of dot-separated
   * tokens made up of letters, digits, "_" and "-". Keep it outside the subjects of any JetStream
   * stream, such as `orders.>`, or that stream will store all of the Raft traffic.
   *
   * You can only omit the prefix if the broker is on a loopback address and all nodes run on the
   * same host with the same working directory. In that case it defaults to `raft`. With any other
   * prefix, named `members` need `bootstrapUntil` to bootstrap a cluster.
   */
  readonly subjectPrefix?: string | undefined;
  /**
   * Allows unencrypted connections to brokers on non-loopback addresses, which lets anyone on the
   * network read and modify messages. Can't be combined with `tls` or a `tls://` URL. Defaults to
   * false.
   */
  readonly insecure?: boolean;
  readonly limits?: NatsLimits;
  readonly timeouts?: NatsTimeouts;
  readonly reconnect?: NatsReconnect;
};

/** Options for letting the transport open and manage its own NATS connection. */
export type NatsOwnConnection = {
  /**
   * One or more broker URLs, such as `tls://broker.example:4222`. To log in, put `user:password@`
   * or `token@` before the host. A `tls://` URL makes encryption mandatory for every broker.
   * Non-loopback brokers require either encryption or `insecure`.
   */
  readonly servers: string | readonly string[];
  /** The path to a `.creds` file containing a user JWT and seed. */
  readonly credentialsFile?: string;
  /**
   * An authenticator for any other login method, such as `nkeyAuthenticator` from
   * `@nats-io/transport-node`.
   */
  readonly authenticator?: Authenticator;
  /**
   * TLS settings. Setting this option makes encryption mandatory. `ca`, `cert` and `key` can be
   * either PEM strings or paths to PEM files.
   */
  readonly tls?: TlsOptions;
  readonly connection?: never;
};

/**
 * Options for sharing an existing NATS connection. You're responsible for opening and closing the
 * connection, and should configure it to reconnect indefinitely.
 */
export type NatsSharedConnection = {
  readonly connection: NatsConnection;
  readonly servers?: never;
};

/** Options for `nats`. */
export type NatsTransportOptions = CommonOptions & (NatsOwnConnection | NatsSharedConnection);

/** The NATS client options that specify the brokers' addresses and how to log in. */
export type BrokerOptions = Omit<ConnectionOptions, "servers"> & {
  readonly servers: readonly string[];
  readonly credentialsFile?: string;
};

/** The validated options, with defaults applied. */
export type Settings = {
  readonly connectTo: { readonly connection: NatsConnection } | BrokerOptions;
  readonly insecure: boolean;
  readonly codec: Codec | undefined;
  readonly subjectPrefix: string;
  /**
   * The working directory, which is used to tell applications apart when `subjectPrefix` isn't set.
   */
  readonly directory: string | undefined;
  readonly limits: Required<NatsLimits>;
  readonly timeouts: Required<NatsTimeouts>;
  readonly reconnect: Required<NatsReconnect>;
};

const defaultPort = 4222;
/** The longest delay that Node.js timers support. They turn anything longer into 1 ms. */
const maxTimerMs = 2 ** 31 - 1;
const KiB = 1024;
const MiB = 1024 * KiB;

/** The size limit for control messages, which are much smaller than this in practice. */
export const maxControlBytes: number = 16 * KiB;

const { exactObject, onlyKeys, optional, port } = schema;

const prefixSchema = schema.is(
  'dot-separated tokens of letters, digits, "_" and "-"',
  (prefix) => typeof prefix === "string" && /^[\w-]+(\.[\w-]+)*$/.test(prefix),
);

/** Byte arrays and lists of certificates are also allowed, since Node.js accepts them. */
const pem = optional(
  schema.is("a PEM string or a path", (value) =>
    [value].flat().every((part) => typeof part === "string" || part instanceof Uint8Array),
  ),
);

/** The default subject prefix, which is for a cluster on one host. */
export const LOCAL_PREFIX = "raft";

const tlsSchema = exactObject({
  ca: pem,
  cert: pem,
  key: pem,
  caFile: optional(schema.filePath),
  certFile: optional(schema.filePath),
  keyFile: optional(schema.filePath),
  handshakeFirst: optional(schema.flag),
  servername: optional(schema.text),
});

/**
 * This schema only checks types. Ranges and addresses are checked by the `read*` functions below.
 */
const transportOptions = exactObject<CommonOptions & NatsOwnConnection>({
  // `readOwnConnection` validates the URLs.
  servers: () => undefined,
  credentialsFile: optional(schema.filePath),
  authenticator: optional(schema.callback),
  tls: optional(tlsSchema),
  insecure: optional(schema.flag),
  connection: optional(port("a connection", "publish", "subscribe")),
  codec: optional(schema.codec),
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

const hint =
  "Fix this NATS transport option. Validation stops at the first error, so there may be others.";

/**
 * Validates the options and applies defaults. Throws `QUORATE_OPTIONS_INVALID` with the name of the
 * first invalid option, or `QUORATE_TLS_FAILED/required` if a broker needs encryption.
 */
export function readOptions(options: NatsTransportOptions): Settings {
  const usage =
    "Call `nats` with its options, as in `transport: nats({ servers, codec: msgpackCodec() })`.";
  check(schema.object({}), { name: "", value: options, hint: usage });
  if ("secret" in options) {
    const message =
      "the NATS transport doesn't support the `secret` option, because nodes don't connect " +
      "to each other directly.";
    const fix =
      "Secure the broker with NATS accounts and TLS, or use `tcp({ codec, secret })` instead.";
    throw invalidOption(message, fix);
  }
  check(transportOptions, { name: "", value: options, hint });
  if (options.connection !== undefined) checkNoOwnConnection(options);
  const carriedBytes = options.connection?.info?.max_payload ?? MiB;
  const { connection, subjectPrefix, insecure = false } = options;
  const connectTo = connection === undefined ? readOwnConnection(options) : { connection };
  checkEncryption(connectTo, insecure);
  if (subjectPrefix === undefined) checkIsOnLoopback(connectTo);
  const limits = readLimits(options.limits ?? {}, Math.min(carriedBytes, 8 * MiB));
  if (options.codec !== undefined) checkCodecLimit(options.codec, limits.maxMessageBytes);
  return {
    connectTo,
    insecure,
    codec: options.codec,
    subjectPrefix: subjectPrefix ?? LOCAL_PREFIX,
    directory: subjectPrefix === undefined ? process.cwd() : undefined,
    limits,
    timeouts: readTimeouts(options.timeouts),
    reconnect: readReconnect(options.reconnect),
  };
}

/** Returns the `host:port` address of each configured broker. */
export function brokersOf(connectTo: Settings["connectTo"]): readonly string[] {
  return "connection" in connectTo ? [connectTo.connection.getServer()] : connectTo.servers;
}

function checkEncryption(connectTo: Settings["connectTo"], insecure: boolean): void {
  if (insecure && "tls" in connectTo) {
    const message = "`insecure` can't be combined with `tls` or a tls:// URL.";
    throw invalidOption(message, "Remove `insecure`.", "insecure");
  }
  const refusal = plainTextRefusal({ connectTo, insecure });
  if (refusal !== undefined) throw refusal;
}

/**
 * Only allows the default prefix with a local broker. Over TCP, `peers` and `secret` keep clusters
 * apart, but on a shared broker only the subjects do. If staging and production both used the
 * default, new staging nodes would join the production cluster and write to its data.
 */
function checkIsOnLoopback(connectTo: Settings["connectTo"]): void {
  const remote = brokersOf(connectTo).find(isRemoteAddress);
  if (remote === undefined) return;
  const message =
    `\`subjectPrefix\` is required because the broker at ${remote} may be shared with other ` +
    "applications.";
  const fix =
    "Set it to a name for your application and environment that no JetStream stream captures, " +
    'for example `subjectPrefix: "raft.orders.staging"`.';
  throw invalidOption(message, fix, "subjectPrefix");
}

/**
 * Rejects connection options when an existing connection is supplied. Silently ignoring them would
 * be dangerous, since a user who sets `tls` would assume that the traffic is encrypted.
 */
function checkNoOwnConnection(options: object): void {
  for (const name of ["servers", "credentialsFile", "authenticator", "tls"]) {
    if (Reflect.get(options, name) === undefined) continue;
    const message = `\`${name}\` can't be combined with \`connection\`; remove one of them.`;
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
  const read = delaysOf("timeouts", given);
  return {
    connectMs: read("connectMs", 2000),
    startMs: read("startMs", 2000),
    pingMs: read("pingMs", 1000),
    closeMs: read("closeMs", 1000),
  };
}

function readReconnect(given: NatsReconnect = {}): Required<NatsReconnect> {
  const read = delaysOf("reconnect", given);
  const minMs = read("minMs", 100);
  return { minMs, maxMs: read("maxMs", 300, { from: minMs }) };
}

/** Like `wholeNumbersOf`, but caps each value at the longest delay that a timer supports. */
function delaysOf<Name extends string>(
  group: string,
  given: { readonly [Key in Name]?: number },
): ReturnType<typeof wholeNumbersOf<Name>> {
  const read = wholeNumbersOf(group, given, hint);
  return (...option) => Math.min(read(...option), maxTimerMs);
}

/**
 * Parses the `servers` URLs, separating out the credentials so that the addresses are safe to log.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the options are invalid. The error never
 *   includes a password.
 */
export function readOwnConnection({
  servers,
  credentialsFile,
  authenticator,
  tls,
}: NatsOwnConnection): BrokerOptions {
  const texts = typeof servers === "string" ? [servers] : servers;
  if (schema.listOf(schema.string)(texts, "servers") !== undefined) {
    throw invalid("`servers` must be a string or an array of strings.");
  }
  if (texts.length === 0) throw invalid("`servers` must not be empty.");
  const urls = texts.map(readUrl);
  const logins = urls.map(loginOf).filter((login) => Object.keys(login).length > 0);
  const [login = {}] = logins;
  if (logins.some((other) => JSON.stringify(other) !== JSON.stringify(login))) {
    throw invalid(
      "`servers` contains different users or tokens, but all brokers must use the same " +
        "credentials.",
    );
  }
  if (credentialsFile !== undefined && authenticator !== undefined) {
    const message =
      "`credentialsFile` and `authenticator` can't be used together; remove one of them.";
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
    `\`servers[${position}]\` must be a URL of the form nats://HOST:PORT or tls://HOST:PORT.`,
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
    throw invalid('credentials in `servers` must be URL-encoded; write "%" as "%25".');
  }
}

function invalid(message: string): QuorateError {
  const remedy = "Set `servers` to at least one broker address, such as nats://127.0.0.1:4222.";
  return invalidOption(message, remedy);
}
