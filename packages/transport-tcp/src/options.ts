// The options, with units, defaults and bounds. They are checked before any socket is opened.

import { Resolver } from "node:dns";
import {
  type Clock,
  type Codec,
  type Lane,
  QuorateError,
  type Random,
  systemClock,
} from "@quorate/contracts";
import {
  check,
  checkCodecLimit,
  lanes,
  schema,
  wholeNumbersOf,
} from "@quorate/contracts/adapter-kit";
import type { TlsFiles } from "@quorate/connection/certificates";
import { checkPlainText, type TcpAddress } from "./address.ts";
import { LARGEST_MESSAGE_BYTES } from "./handshake.ts";
import { Secret, type TcpSecret } from "./secret.ts";

/**
 * The addresses of the other nodes: a record, or a function that is called before every attempt
 * to connect. An address for the node itself is ignored. After `setPeers`, this option is used
 * only for peers that have no address there.
 */
export type TcpPeers =
  | Readonly<Record<string, TcpAddress>>
  | ((nodeId: string) => TcpAddress | undefined);

/** Limits of messages, queues and connections. Messages that exceed a limit are dropped. */
export type TcpLimits = {
  /** Largest encoded message that this node sends, in bytes: 64 KiB to 64 MiB. Default 8 MiB. */
  readonly maxMessageBytes?: number;
  /** The queue per peer on the control lane. At least 64 KiB. Default 1 MiB. */
  readonly controlQueueBytes?: number;
  /** The queue per peer on the append lane. At least `maxMessageBytes`. Default 16 MiB. */
  readonly appendQueueBytes?: number;
  /** The queue per peer on the snapshot lane. At least `maxMessageBytes`. Default 8 MiB. */
  readonly snapshotQueueBytes?: number;
  /**
   * The most incoming connections. At least 3, because a peer opens one for each lane. Default 256.
   */
  readonly maxConnections?: number;
};

/** How long the transport waits, in ms. */
export type TcpTimeouts = {
  /** From dialling or accepting to the end of the handshake. Default 5000. */
  readonly handshakeMs?: number;
  /** A ping is sent if nothing was written for this long. Default 2000. */
  readonly keepAliveMs?: number;
  /**
   * A connection on which nothing arrived for this long is closed. At least twice `keepAliveMs`.
   * Default 6000.
   */
  readonly idleMs?: number;
  /** From the first byte of a frame to its last. Default 30 000. */
  readonly frameMs?: number;
};

/**
 * The pause before dialling again. It doubles from `minMs` to `maxMs`, and is shortened by a random
 * part of up to half.
 */
export type TcpBackoff = {
  /** Default 50. */
  readonly minMs?: number;
  /** Default 1000. */
  readonly maxMs?: number;
};

/** The paths of the PEM files for mutual TLS 1.3. */
export type TcpTls = TlsFiles & {
  /**
   * How often the files are read, in ms: 100 to one hour. Changes apply without a restart.
   * Default 5000.
   */
  readonly reloadMs?: number;
  /** A warning is emitted this many days before a certificate expires: 0 to 365. Default 14. */
  readonly expiryWarningDays?: number;
  /** Returns the ms since 1970, against which certificates are checked. Default `Date.now`. */
  readonly wallClock?: () => number;
};

/** Options of `tcpTransport`. */
export type TcpTransportOptions = {
  /** The host `::` means all interfaces: IPv4, and IPv6 if the machine has it. */
  readonly listen: TcpAddress;
  readonly peers: TcpPeers;
  readonly codec: Codec;
  /**
   * 32 random bytes as base64 or hex (`openssl rand -base64 32`), the same on all nodes. They
   * encrypt all connections, and every holder can become a member. Of a list, or of a string with
   * commas or lines, a node presents the first secret and accepts all. `undefined` is an error.
   */
  readonly secret?: TcpSecret;
  /** A certificate for each node, instead of `secret`. The transport then has no `discovery`. */
  readonly tls?: TcpTls;
  /**
   * Allows plain TCP in any network. Anyone in it can read and change the messages. Default false.
   */
  readonly insecure?: boolean;
  /** IP addresses of DNS servers, with optional ports. Default: those of `dns.getServers()`. */
  readonly dnsServers?: readonly string[] | undefined;
  readonly limits?: TcpLimits;
  readonly timeouts?: TcpTimeouts;
  readonly backoff?: TcpBackoff;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Spreads reconnects. Default `Math.random`. */
  readonly random?: Random;
};

/** Options with every default filled in. */
export type Settings = Required<Omit<TcpTransportOptions, "tls" | "secret">> & {
  readonly secret: Secret | undefined;
  readonly tls: Required<TcpTls> | undefined;
  readonly limits: Required<TcpLimits>;
  readonly timeouts: Required<TcpTimeouts>;
  readonly backoff: Required<TcpBackoff>;
};

const MiB = 1024 * 1024;
/** The largest control message. Real control messages are much smaller. */
const maxControlBytes = 64 * 1024;

const hint = "Correct this option of the transport. The other options are not checked yet.";

const { callback, flag, exactObject, is, object, onlyKeys, optional, wholeNumber } = schema;

/** Checks only the types. The functions below check the bounds. */
const transportOptions = exactObject<TcpTransportOptions>({
  listen: object({}),
  peers: is(
    "an object with the addresses of the peers, or a function",
    (peers) => typeof peers === "function" || (typeof peers === "object" && peers !== null),
  ),
  codec: schema.port("a codec", "encode", "decode"),
  // `Secret` checks it, because the error of a schema would contain the value.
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

/** Returns the options with defaults. Throws `QUORATE_OPTIONS_INVALID`, which names the option. */
export function readOptions(options: TcpTransportOptions): Settings {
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
    throw invalid("insecure has no meaning together with tls.");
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

/** Returns the size of the largest message on a lane. */
export function maxBytesOn(lane: Lane, maxMessageBytes: number): number {
  return lane === "control" ? maxControlBytes : maxMessageBytes;
}

function readSecret(options: TcpTransportOptions): Secret | undefined {
  // A variable that is missing in the environment must not turn the protection off.
  if (!("secret" in options)) return undefined;
  if (options.tls !== undefined) throw invalid("secret and tls exclude each other: remove one.");
  if (options.insecure === true) throw invalid("insecure has no meaning together with secret.");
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
    throw invalid(`${name} needs a host.`);
  }
  check(wholeNumber({ from: firstPort, to: 65_535 }), {
    name: `${name}.port`,
    value: address.port,
    hint,
  });
}

function invalid(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
