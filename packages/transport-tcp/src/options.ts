// Defines the TCP transport's options and their defaults. All options are validated before any
// socket is opened.

import { Resolver } from "node:dns";
import {
  type Clock,
  type Codec,
  type Lane,
  type QuorateError,
  type Random,
  systemClock,
} from "@quorate/contracts";
import {
  check,
  checkCodecLimit,
  invalidOption,
  lanes,
  schema,
  wholeNumbersOf,
} from "@quorate/contracts/adapter-kit";
import type { TlsFiles } from "@quorate/connection/certificates";
import { checkPlainText, type TcpAddress } from "./address.ts";
import { LARGEST_MESSAGE_BYTES } from "./handshake.ts";
import { Secret, type TcpSecret } from "./secret.ts";

/**
 * The addresses of the other nodes, given either as an object keyed by node ID or as a function
 * that's called before each connection attempt. Any entry for the local node is ignored. Once
 * `setPeers` has been called, this option is only used for peers that weren't given an address
 * there.
 */
export type TcpPeers =
  Readonly<Record<string, TcpAddress>> | ((nodeId: string) => TcpAddress | undefined);

/**
 * Limits on message size, queue size and connection count. Messages that would exceed a limit are
 * dropped.
 */
export type TcpLimits = {
  /**
   * The maximum size in bytes of an encoded message sent by this node, from 64 KiB to 64 MiB.
   * Defaults to 8 MiB.
   */
  readonly maxMessageBytes?: number;
  /** The size in bytes of each peer's control queue. Must be at least 64 KiB. Defaults to 1 MiB. */
  readonly controlQueueBytes?: number;
  /**
   * The size in bytes of each peer's append queue. Must be at least `maxMessageBytes`. Defaults to
   * 16 MiB.
   */
  readonly appendQueueBytes?: number;
  /**
   * The size in bytes of each peer's snapshot queue. Must be at least `maxMessageBytes`. Defaults
   * to 8 MiB.
   */
  readonly snapshotQueueBytes?: number;
  /**
   * The maximum number of inbound connections. Must be at least 3, because each peer opens one
   * connection per lane. Defaults to 256.
   */
  readonly maxConnections?: number;
};

/** Connection timeouts, in milliseconds. */
export type TcpTimeouts = {
  /**
   * How long a new connection has to complete its handshake, starting from when it's dialled or
   * accepted. Defaults to 5000.
   */
  readonly handshakeMs?: number;
  /** How long a connection can go without a write before a ping is sent. Defaults to 2000. */
  readonly keepAliveMs?: number;
  /**
   * How long a connection can go without receiving anything before it's closed. Must be at least
   * twice `keepAliveMs`. Defaults to 6000 or three times `keepAliveMs`, whichever is greater.
   */
  readonly idleMs?: number;
  /** How long to wait for the rest of a frame after its first byte arrives. Defaults to 30,000. */
  readonly frameMs?: number;
};

/**
 * Controls the delay before redialling a peer. The delay starts at `minMs` and doubles after each
 * failure, up to `maxMs`. Random jitter shortens each delay by up to half.
 */
export type TcpBackoff = {
  /** The initial delay in milliseconds. Defaults to 50. */
  readonly minMs?: number;
  /** The maximum delay in milliseconds. Defaults to 1000. */
  readonly maxMs?: number;
};

/** Settings for mutual TLS 1.3, including the paths to the PEM files. */
export type TcpTls = TlsFiles & {
  /**
   * How often to reload the files, in milliseconds, so that changes take effect without a restart.
   * Must be between 100 ms and one hour. Defaults to 5000.
   */
  readonly reloadMs?: number;
  /**
   * How many days before a certificate expires to emit a warning, from 0 to 365. Defaults to 14.
   */
  readonly expiryWarningDays?: number;
  /**
   * Returns the current Unix time in milliseconds, for checking certificate validity. Defaults to
   * `Date.now`.
   */
  readonly wallClock?: () => number;
};

/** Options for `tcpTransport`. */
export type TcpTransportOptions = {
  /**
   * The address to listen on. Use the host `::` to listen on all interfaces, over IPv4 and (if
   * available) IPv6.
   */
  readonly listen: TcpAddress;
  readonly peers: TcpPeers;
  readonly codec: Codec;
  /**
   * A shared secret used to encrypt all connections: 32 random bytes in base64 or hex, which you
   * can generate with `openssl rand -base64 32`. Use the same secret on every node and keep it
   * safe, because anyone who has it can join the cluster.
   *
   * You can pass several secrets as an array, or as a string separated by commas or newlines. The
   * node presents the first and accepts any of them. Explicitly passing `undefined` is an error.
   */
  readonly secret?: TcpSecret;
  /**
   * Uses a separate certificate for each node instead of a shared `secret`. The transport doesn't
   * support `discovery` in this mode.
   */
  readonly tls?: TcpTls;
  /**
   * Allows unencrypted TCP on non-loopback addresses, which lets anyone on the network read and
   * modify messages. Defaults to false.
   */
  readonly insecure?: boolean;
  /**
   * The IP addresses of the DNS servers to use, with optional ports. Defaults to
   * `dns.getServers()`.
   */
  readonly dnsServers?: readonly string[] | undefined;
  readonly limits?: TcpLimits;
  readonly timeouts?: TcpTimeouts;
  readonly backoff?: TcpBackoff;
  /** The clock used for timeouts and backoff. Defaults to the system's monotonic clock. */
  readonly clock?: Clock;
  /** The source of randomness for reconnect jitter. Defaults to `Math.random`. */
  readonly random?: Random;
};

/** The validated options, with defaults applied. */
export type Settings = Required<Omit<TcpTransportOptions, "tls" | "secret">> & {
  readonly secret: Secret | undefined;
  readonly tls: Required<TcpTls> | undefined;
  readonly limits: Required<TcpLimits>;
  readonly timeouts: Required<TcpTimeouts>;
  readonly backoff: Required<TcpBackoff>;
};

const MiB = 1024 * 1024;
/** The size limit for control messages, which are much smaller than this in practice. */
const maxControlBytes = 64 * 1024;

const hint =
  "Fix this transport option. Validation stops at the first error, so there may be others.";

const { callback, flag, exactObject, is, object, onlyKeys, optional, wholeNumber } = schema;

/** This schema only checks types. Ranges are checked by the `read*` functions below. */
const transportOptions = exactObject<TcpTransportOptions>({
  codec: schema.codec,
  listen: object({}),
  peers: is(
    "an object that maps peer IDs to addresses, or a function",
    (peers) => typeof peers === "function" || (typeof peers === "object" && peers !== null),
  ),
  // `Secret` validates this option.
  secret: () => undefined,
  tls: optional(onlyKeys("ca", "cert", "key", "reloadMs", "expiryWarningDays", "wallClock")),
  dnsServers: optional(is("a list of IP addresses, with optional ports", areDnsServers)),
  insecure: optional(flag),
  limits: optional(
    onlyKeys(
      "maxMessageBytes",
      "controlQueueBytes",
      "appendQueueBytes",
      "snapshotQueueBytes",
      "maxConnections",
    ),
  ),
  timeouts: optional(onlyKeys("handshakeMs", "keepAliveMs", "idleMs", "frameMs")),
  backoff: optional(onlyKeys("minMs", "maxMs")),
  clock: optional(schema.port("a clock", "now", "schedule", "defer")),
  random: optional(callback),
});

/**
 * Throws `QUORATE_OPTIONS_INVALID` if there's no options object. That includes passing the factory
 * itself as a node's `transport`, because the node then calls it with an address.
 */
export function checkHasOptions(options: unknown): void {
  const usage =
    "Call the factory with its options, as in `transport: tcp({ codec: msgpackCodec() })`.";
  check(object({}), { name: "", value: options, hint: usage });
}

/**
 * Validates the options and applies defaults. Throws `QUORATE_OPTIONS_INVALID` with the name of the
 * first invalid option.
 */
export function readOptions(options: TcpTransportOptions): Settings {
  checkHasOptions(options);
  check(transportOptions, { name: "", value: options, hint });
  const {
    listen,
    peers,
    codec,
    dnsServers,
    insecure = false,
    clock = systemClock,
    random = Math.random,
  } = options;
  const fixedPeers = typeof peers === "function" ? {} : peers;
  checkAddress("listen", listen, 0);
  for (const [peer, address] of Object.entries(fixedPeers)) {
    checkAddress(`peers.${peer}`, address, 1);
  }
  const limits = readLimits(options.limits);
  checkCodecLimit(codec, limits.maxMessageBytes);
  const timeouts = readTimeouts(options.timeouts);
  if (options.tls !== undefined && insecure) {
    throw invalid("`insecure` can't be combined with `tls`.");
  }
  const tls = options.tls && readTls(options.tls);
  const secret = readSecret(options);
  if (tls === undefined && secret === undefined) {
    for (const address of [listen, ...Object.values(fixedPeers)]) checkPlainText(address, insecure);
  }
  const backoff = readBackoff(options.backoff);
  return {
    listen,
    peers,
    codec,
    secret,
    tls,
    insecure,
    dnsServers,
    limits,
    timeouts,
    backoff,
    clock,
    random,
  };
}

/** Returns the maximum message size for a lane, in bytes. */
export function maxBytesOn(lane: Lane, maxMessageBytes: number): number {
  return lane === "control" ? maxControlBytes : maxMessageBytes;
}

function readSecret(options: TcpTransportOptions): Secret | undefined {
  // Check whether the key is present rather than whether it's undefined, so that an unset
  // environment variable causes an error instead of silently disabling encryption.
  if (!("secret" in options)) return undefined;
  if (options.tls !== undefined) {
    throw invalid("`secret` and `tls` can't be used together; remove one of them.");
  }
  if (options.insecure === true) throw invalid("`insecure` can't be combined with `secret`.");
  return new Secret(options.secret);
}

function areDnsServers(value: unknown): boolean {
  if (!Array.isArray(value) || value.length === 0) return false;
  try {
    new Resolver().setServers(value);
    return true;
  } catch {
    return false;
  }
}

function readTls({ ca, cert, key, ...given }: TcpTls): Required<TcpTls> {
  const { reloadMs = 5000, expiryWarningDays = 14, wallClock = Date.now } = given;
  const paths = object({ ca: schema.string, cert: schema.string, key: schema.string });
  check(paths, { name: "tls", value: { ca, cert, key }, hint });
  check(wholeNumber({ from: 100, to: 3_600_000 }), { name: "tls.reloadMs", value: reloadMs, hint });
  check(wholeNumber({ from: 0, to: 365 }), {
    name: "tls.expiryWarningDays",
    value: expiryWarningDays,
    hint,
  });
  check(callback, { name: "tls.wallClock", value: wallClock, hint });
  return { ca, cert, key, reloadMs, expiryWarningDays, wallClock };
}

function readLimits(given: TcpLimits = {}): Required<TcpLimits> {
  const read = wholeNumbersOf("limits", given, hint);
  const maxMessageBytes = read("maxMessageBytes", 8 * MiB, {
    from: maxControlBytes,
    to: LARGEST_MESSAGE_BYTES,
  });
  return {
    maxMessageBytes,
    controlQueueBytes: read("controlQueueBytes", MiB, { from: maxControlBytes }),
    appendQueueBytes: read("appendQueueBytes", 16 * MiB, { from: maxMessageBytes }),
    snapshotQueueBytes: read("snapshotQueueBytes", 8 * MiB, { from: maxMessageBytes }),
    maxConnections: read("maxConnections", 256, { from: lanes.length }),
  };
}

function readTimeouts(given: TcpTimeouts = {}): Required<TcpTimeouts> {
  const read = wholeNumbersOf("timeouts", given, hint);
  const handshakeMs = read("handshakeMs", 5000);
  const keepAliveMs = read("keepAliveMs", 2000);
  const idleMs = read("idleMs", Math.max(6000, 3 * keepAliveMs), { from: 2 * keepAliveMs });
  return { handshakeMs, keepAliveMs, idleMs, frameMs: read("frameMs", 30_000) };
}

function readBackoff(given: TcpBackoff = {}): Required<TcpBackoff> {
  const read = wholeNumbersOf("backoff", given, hint);
  const minMs = read("minMs", 50);
  return { minMs, maxMs: read("maxMs", 1000, { from: minMs }) };
}

function checkAddress(name: string, address: TcpAddress | undefined, firstPort: number): void {
  if (typeof address?.host !== "string" || address.host === "") {
    throw invalid(`\`${name}\` must include a host.`);
  }
  check(wholeNumber({ from: firstPort, to: 65_535 }), {
    name: `${name}.port`,
    value: address.port,
    hint,
  });
}

function invalid(message: string): QuorateError {
  return invalidOption(message, hint);
}

/** Smaller frames are cheaper to leave to the garbage collector than to track and free. */
export const minFreedBytes: number = 16 * 1024;
