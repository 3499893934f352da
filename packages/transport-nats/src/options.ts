// The options with their units, defaults and bounds, and the check that rejects invalid ones before anything is opened.

import type {
  Authenticator,
  ConnectionOptions,
  NatsConnection,
  TlsOptions,
} from "@nats-io/transport-node";
import { type Codec, QuorateError } from "@quorate/contracts";
import { check, shape, wholeNumbersOf } from "@quorate/contracts/internal";

/** Bounds of what the transport holds and sends. */
export type NatsLimits = {
  /**
   * Largest encoded message in bytes, 16 KiB to 64 MiB, the same on all servers. The broker's `max_payload` must not be
   * below it. Default: 1 MiB, the default of nats-server; of a given connection that is open, its `max_payload`, at most
   * 8 MiB.
   */
  readonly maxMessageBytes?: number;
  /** Bytes per peer on the control lane that the broker has not taken yet; more are dropped. Default 1 MiB. */
  readonly controlInFlightBytes?: number;
  /** Bytes per peer that wait on the append lane; more are dropped. At least `maxMessageBytes`. Default 16 MiB. */
  readonly appendQueueBytes?: number;
  /** Bytes per peer that wait on the snapshot lane; more are dropped. At least `maxMessageBytes`. Default 8 MiB. */
  readonly snapshotQueueBytes?: number;
  /** Bytes that wait on both lanes for all peers together. At least `appendQueueBytes`. Default 64 MiB. */
  readonly totalQueueBytes?: number;
  /**
   * Bytes of both lanes, all peers together, that are given to the connection before the broker has confirmed them.
   * Everything in this window is sent before the next heartbeat. At least 64 KiB. Default 1 MiB.
   */
  readonly windowBytes?: number;
};

/** How long the transport waits, in ms. Ignored for a given connection, but for `closeMs` and `startMs`. */
export type NatsTimeouts = {
  /** One attempt to connect to one broker. Default 2000. */
  readonly connectMs?: number;
  /** How long `start` waits for the first answer of a broker before it goes on without. Default 2000. */
  readonly startMs?: number;
  /** A connection is checked this often; it is given up when two checks stay without answer. Default 1000. */
  readonly pingMs?: number;
  /** How long `close` waits for the broker to take what was sent. Default 1000. */
  readonly closeMs?: number;
};

/** The pause before the next attempt to connect: `minMs` to `maxMs`, at random. */
export type NatsReconnect = {
  /** Default 100. */
  readonly minMs?: number;
  /** Default 300. */
  readonly maxMs?: number;
};

type CommonOptions = {
  readonly codec: Codec;
  /** First tokens of every subject: letters, digits, "_" and "-", with dots between. Default `raft`. */
  readonly subjectPrefix?: string;
  readonly limits?: NatsLimits;
  readonly timeouts?: NatsTimeouts;
  readonly reconnect?: NatsReconnect;
};

/** A connection of its own, kept up for as long as the transport lives. */
export type OwnConnection = {
  /**
   * One or more brokers, such as `nats://10.0.0.5:4222`. A login may precede the host, `user:password@` or
   * `token@`; `tls://` requires encryption.
   */
  readonly servers: string | readonly string[];
  /** Login by key or credentials file, see `nkeyAuthenticator` and `credsAuthenticator` of `@nats-io/transport-node`. */
  readonly authenticator?: Authenticator;
  readonly tls?: TlsOptions;
  readonly connection?: never;
};

/** A connection that the caller made, shares, and closes. It should reconnect for ever. */
export type GivenConnection = {
  readonly connection: NatsConnection;
  readonly servers?: never;
};

/** Options of `natsTransport`. */
export type NatsTransportOptions = CommonOptions & (OwnConnection | GivenConnection);

/** The options of the client library that say where the brokers are and how to log in. */
export type OwnReach = Omit<ConnectionOptions, "servers"> & { readonly servers: readonly string[] };

/** Options with every default filled in. */
export type Settings = {
  readonly reach: { readonly connection: NatsConnection } | OwnReach;
  readonly codec: Codec;
  readonly subjectPrefix: string;
  readonly limits: Required<NatsLimits>;
  readonly timeouts: Required<NatsTimeouts>;
  readonly reconnect: Required<NatsReconnect>;
};

const defaultPort = 4222;
const KiB = 1024;
const MiB = 1024 * KiB;

/** Control messages are small by nature; a larger one is a mistake. */
export const maxControlBytes: number = 16 * KiB;

const { object, optional, port } = shape;

/** Types alone: bounds are checked where their defaults are known, and how the broker is reached by `readOwnConnection`. */
const transportOptions = object<CommonOptions>({
  codec: port("a codec", "encode", "decode"),
  subjectPrefix: optional(shape.text),
  limits: optional(object({})),
  timeouts: optional(object({})),
  reconnect: optional(object({})),
});

const hint = "Correct this option of natsTransport; the other options were not looked at yet.";

/** Fills in defaults and refuses what cannot work, with `QUORATE_OPTIONS_INVALID` and the option's name. */
export function readOptions(options: NatsTransportOptions): Settings {
  check(transportOptions, { name: "", value: options, hint });
  if ("secret" in options) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: "natsTransport has no option secret: members do not connect to each other.",
      hint: "Use the accounts and the TLS of the broker, or tcp({ secret }).",
    });
  }
  const carriedBytes = options.connection?.info?.max_payload ?? MiB;
  return {
    reach:
      options.connection === undefined
        ? readOwnConnection(options)
        : { connection: options.connection },
    codec: options.codec,
    subjectPrefix: options.subjectPrefix ?? "raft",
    limits: readLimits(options.limits ?? {}, Math.min(carriedBytes, 8 * MiB)),
    timeouts: readTimeouts(options.timeouts),
    reconnect: readReconnect(options.reconnect),
  };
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
 * Splits the URLs of `servers` into addresses, which contain nothing secret, and the login.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` naming the URL without its password.
 */
export function readOwnConnection({ servers, authenticator, tls }: OwnConnection): OwnReach {
  const texts = typeof servers === "string" ? [servers] : servers;
  if (texts.length === 0) throw invalid("servers is empty.");
  const urls = texts.map(readUrl);
  const logins = urls.map(loginOf).filter((login) => Object.keys(login).length > 0);
  const [login = {}] = logins;
  if (logins.some((other) => JSON.stringify(other) !== JSON.stringify(login))) {
    throw invalid("servers has different users or tokens: all brokers are given the same login.");
  }
  const isTls = tls !== undefined || urls.some((url) => url.protocol === "tls:");
  return {
    servers: urls.map((url) => `${url.hostname}:${url.port === "" ? defaultPort : url.port}`),
    ...login,
    ...(authenticator !== undefined && { authenticator }),
    ...(isTls && { tls: tls ?? {} }),
  };
}

function readUrl(text: string, position: number): URL {
  const full = text.includes("://") ? text : `nats://${text}`;
  const url = URL.canParse(full) ? new URL(full) : undefined;
  const isBroker =
    url !== undefined && ["nats:", "tls:"].includes(url.protocol) && url.hostname !== "";
  if (isBroker && ["", "/"].includes(url.pathname) && url.search === "" && url.hash === "")
    return url;
  throw invalid(
    `servers[${position}] is not an address of the form nats://HOST:PORT or tls://HOST:PORT.`,
  );
}

function loginOf(url: URL): Pick<OwnReach, "user" | "pass" | "token"> {
  if (url.username === "") return {};
  const user = decodeURIComponent(url.username);
  return url.password === "" ? { token: user } : { user, pass: decodeURIComponent(url.password) };
}

function invalid(message: string): QuorateError {
  const remedy = "Give natsTransport at least one address such as nats://127.0.0.1:4222.";
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint: remedy });
}
