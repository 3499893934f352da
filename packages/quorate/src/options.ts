// The options for `start`, which are shared with `openDatabase` and the CLI. The types come first,
// followed by a table that describes and validates each option. Rules that involve more than one
// option are in check-options.ts.

import type {
  Archive,
  Codec,
  LogStorage,
  SnapshotStore,
  Transport,
  TransportWithoutCodec,
} from "@quorate/contracts";
import { type HostPort, parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { type OptionTable, row } from "@quorate/contracts/internal";
import type { AdapterModule, StartNodeOptions, WorkerOptions } from "@quorate/node";
import { nodeOptions } from "@quorate/node/internal";
import type { MemberAddress, NodeStores, SnapshotTuning } from "@quorate/raft";
import type { HttpPort, ServeOptions } from "@quorate/server";
import type { State } from "@quorate/state";
import { parseLocation } from "./archive.ts";

/**
 * The node's admin HTTP port and the `serve` options to use for it. `host` and `port` default to
 * the address in `QUORATE_ADMIN`, or to 127.0.0.1 and 8101. `access` is required if the host isn't
 * a loopback address.
 */
export type AdminOptions = Partial<HttpPort> & Omit<ServeOptions, "http" | "shutdownDelayMs">;

/** Options that `start` either handles itself or passes to `startNode` with different defaults. */
export type OwnOptions = {
  /** The cluster name, which must be the same on all nodes. Defaults to `"quorate"`. */
  readonly cluster?: string | undefined;
  /**
   * This node's data directory. Defaults to `QUORATE_DATA`, or `./data` if that isn't set.
   *
   * In tests, pass `":memory:"` to start a fresh standalone node that ignores environment
   * variables, doesn't leave any files behind and is ready immediately.
   */
  readonly data?: string | undefined;
  /**
   * The addresses of all the nodes, given as a DNS name and port, an SRV name or a list. The list
   * can be an array or a comma-separated string. If neither `peers` nor `members` is set, the node
   * runs standalone and doesn't open a peer port. Defaults to `QUORATE_PEERS`.
   */
  readonly peers?: string | readonly string[] | undefined;
  /**
   * The number of voting nodes. Any additional nodes join as learners. When `peers` is set, this
   * defaults to 3, or 2 if `witness` is enabled.
   */
  readonly voters?: number | undefined;
  /**
   * The shared secret that encrypts peer traffic: 32 random bytes, encoded as base64 or hex. Any
   * node that has the secret can join the cluster. Required unless all addresses are loopback
   * addresses, and rejected on a standalone node. To rotate it, pass two secrets, either as an
   * array or as one string separated by a comma or line break. Defaults to `QUORATE_SECRET`.
   */
  readonly secret?: string | readonly (string | undefined)[] | undefined;
  /**
   * The port or `host:port` to listen on. Defaults to `QUORATE_LISTEN`, the port in `peers` or this
   * node's address in `members`. Port 0 picks a free port, which suits a node that joins through
   * `peers` without being listed there.
   */
  readonly listen?: string | number | undefined;
  /** The `host:port` that other nodes use to reach this one. Set this if the node is behind NAT. */
  readonly address?: string | undefined;
  /**
   * A timestamp such as `"2027-01-15T12:00Z"`. Empty nodes can only bootstrap a new cluster during
   * the 24 hours before this time. Required unless the whole cluster is known to be on this host.
   * Defaults to `QUORATE_BOOTSTRAP_UNTIL`.
   */
  readonly bootstrapUntil?: string | undefined;
  /**
   * Serves the dashboard, status, metrics, health checks and backups over HTTP, even before the
   * node is ready. Pass a port number to listen on 127.0.0.1, a `host:port` string or an options
   * object. Defaults to `QUORATE_ADMIN`, or `false` if that isn't set.
   */
  readonly admin?: number | string | AdminOptions | false | undefined;
  /**
   * Where to store continuous backups for point-in-time recovery. Each write reaches the archive
   * within about a second. Pass `s3://bucket/prefix`, a directory shared by all nodes, or an
   * adapter, and also set `archiveKey` or `archiveKeyFile`. S3 requires the `@quorate/archive-s3`
   * package. Defaults to `QUORATE_ARCHIVE`, or no archive if that isn't set.
   */
  readonly archive?: string | Archive | AdapterModule | undefined;
  /**
   * The path of a file to read `archiveKey` from, such as one written by `age-keygen`. It's read
   * once, at startup. Defaults to `QUORATE_ARCHIVE_KEY_FILE`.
   */
  readonly archiveKeyFile?: string | undefined;
  /** This node's ID, which is its key in `members`. */
  readonly id?: string | undefined;
  /** A fixed set of member IDs and addresses, as an alternative to `peers`. */
  readonly members?: Readonly<Record<string, string | MemberAddress>> | undefined;
  /**
   * Runs Raft in a worker thread, so that blocking the main event loop doesn't trigger an election.
   */
  readonly worker?: boolean | WorkerOptions | undefined;
  /**
   * Custom storage to use instead of files in the `data` directory. If you only pass log storage,
   * also set `snapshots.store`, or the log will grow without bound.
   */
  readonly storage?: NodeStores | LogStorage | AdapterModule | undefined;
  /**
   * Controls when snapshots are taken. If `store` is set, it overrides the snapshot store in
   * `storage`.
   */
  readonly snapshots?:
    | (SnapshotTuning & { readonly store?: SnapshotStore | AdapterModule | undefined })
    | undefined;
  /**
   * A custom transport to use instead of TCP, or a function that creates one from the listen
   * address. With `nats({ servers })`, nodes discover each other through the broker, so `peers`,
   * `listen` and `address` are ignored. To change a running cluster's transport, use
   * `bridgeTransports`.
   */
  readonly transport?:
    | Transport
    | TransportWithoutCodec
    | ((address: string) => Transport)
    | AdapterModule
    | undefined;
  /** A custom codec to use instead of msgpack. All nodes must use the same codec. */
  readonly codec?: Codec | AdapterModule | undefined;
};

/** Options for `start`. */
export type StartOptions<S extends State> = OwnOptions &
  Omit<StartNodeOptions<S>, keyof OwnOptions>;

const { anyObject, is, listOf, object, text } = schema;

const CALL_FACTORY = "call the adapter's factory and pass the result";
export const NEW_SECRET =
  "generate a secret with `openssl rand -base64 32` and set it as QUORATE_SECRET on every node";

const stringOrStrings = {
  anyOf: [{ type: "string" }, { type: "array", items: { type: "string" } }],
};
const portOrAddress = is(
  'a port or host:port, such as 8101 or "127.0.0.1:8101"',
  (value) => parseAddress(value) !== undefined,
);

/**
 * The options table for `start`. It extends the table for `startNode`, overriding the entries for
 * options that accept additional forms here.
 */
export const startOptions: OptionTable<keyof StartOptions<State>> = {
  ...nodeOptions,
  data: {
    ...row.text("directory", schema.filePath),
    description: "this node's data directory",
    variable: { name: "QUORATE_DATA", unless: ["storage"], rejectsEmpty: true },
  },
  peers: {
    check: (value, path) =>
      nodeOptions.peers.check(typeof value === "string" ? splitList(value) : value, path),
    description:
      "DNS name and port, SRV name, or list of all node addresses; use instead of id and members",
    json: stringOrStrings,
    argument: "name|address,address",
    // Reject an empty value, because each node would otherwise form its own single-node cluster.
    variable: { name: "QUORATE_PEERS", unless: ["members"], rejectsEmpty: true },
  },
  secret: {
    check: checkSecretType,
    description:
      "shared secret for peer traffic; prefer QUORATE_SECRET, since flags are visible in ps",
    json: stringOrStrings,
    argument: "secret,secret",
    variable: { name: "QUORATE_SECRET", rejectsEmpty: true },
  },
  listen: { check: portOrAddress, variable: { name: "QUORATE_LISTEN" } },
  admin: {
    // If the value is an object, its fields are validated by `checkAdmin`.
    check: (value, path) =>
      value === false || object({})(value, path) === undefined
        ? undefined
        : portOrAddress(value, path),
    variable: { name: "QUORATE_ADMIN" },
  },
  archive: {
    ...row.text("url"),
    check: checkArchive,
    description: "where to store continuous backups: s3://BUCKET/PREFIX or a shared directory",
    // Reject an empty value. Otherwise nobody would notice that backups were off until they needed
    // to restore one.
    variable: { name: "QUORATE_ARCHIVE", rejectsEmpty: true },
  },
  archiveKeyFile: {
    ...row.text("file"),
    description: "file containing the age keys that encrypt the archive",
    variable: { name: "QUORATE_ARCHIVE_KEY_FILE", unless: ["archiveKey"], rejectsEmpty: true },
  },
  // In worker mode, an adapter can also be given as a module reference. `startNode` validates both
  // forms.
  storage: {
    check: anyObject,
    hint: "use the `data` option to specify a directory, or pass an adapter such as `files(path)`",
  },
  snapshots: row.group({
    ...nodeOptions.snapshots.group,
    store: { check: anyObject, hint: "pass an adapter such as `fileSnapshotStore({ directory })`" },
  }),
  transport: {
    check: is("a transport or a function", (value) => Object(value) === value),
    hint: `remove this option to use TCP, or ${CALL_FACTORY}, as in \`nats({ servers })\``,
  },
  codec: { check: anyObject, hint: `${CALL_FACTORY}, as in \`msgpackCodec()\`` },
};

/** Splits a comma-separated string, which is how lists are passed in environment variables. */
export function splitList(value: string | readonly string[]): string | readonly string[] {
  if (typeof value !== "string") return value;
  return value.includes(",") ? value.split(",").map((each) => each.trim()) : value.trim();
}

/** Parses `host:port`, or a bare port number, which is taken to be on 127.0.0.1. */
export function parseAddress(value: unknown): HostPort | undefined {
  if (typeof value !== "string" && typeof value !== "number") return undefined;
  const given = String(value);
  return parseHostPort(/^\d+$/.test(given) ? `127.0.0.1:${given}` : given, 0);
}

/** Adapters are validated later by `startNode`. */
function checkArchive(value: unknown, path: string): schema.Mismatch | undefined {
  if (typeof value === "string") {
    parseLocation(value);
    return undefined;
  }
  if ("put" in Object(value) || "module" in Object(value)) return undefined;
  const hint =
    'pass "s3://BUCKET/PREFIX", a directory path, or the adapter returned by `s3Archive(…)`';
  return { path, expected: "a string or an archive adapter", value, hint };
}

/** The transport validates each secret's format later. */
function checkSecretType(value: unknown, path: string): schema.Mismatch | undefined {
  if (listOf(text)([value].flat(), path) === undefined) return undefined;
  const expected = "a non-empty string or an array of non-empty strings";
  return { path, expected, value, hint: NEW_SECRET };
}
