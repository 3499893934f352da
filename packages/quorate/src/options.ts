// The options of `start`, which `openDatabase` and the command line have too: their type, and below
// it the row of each option. check-options.ts has the rules that involve several options.

import {
  type Archive,
  type Codec,
  type LogStorage,
  QuorateError,
  type SnapshotStore,
  type Transport,
  type TransportWithoutCodec,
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
 * The HTTP port of a node, and the options of `serve` for it. `host` and `port` default to
 * `QUORATE_ADMIN`, or to 127.0.0.1 and 8101. A host beyond loopback requires `access`.
 */
export type AdminOptions = Partial<HttpPort> & Omit<ServeOptions, "http">;

/** The options that `start` consumes, or to which it gives other defaults than `startNode`. */
export type OwnOptions = {
  /** A label that must be equal on all nodes. Default `"quorate"`. */
  readonly cluster?: string | undefined;
  /**
   * The directory of this node. Default: `QUORATE_DATA`, or `./data`.
   *
   * `":memory:"` starts one new, private node for a test. It ignores the environment, leaves no
   * file behind, and is ready at once.
   */
  readonly data?: string | undefined;
  /**
   * The addresses of all nodes: a DNS name with a port, an SRV name, or a list. A list is an
   * array, or one string with commas. Without `peers` and `members`, the node runs alone and opens
   * no port. Default: `QUORATE_PEERS`.
   */
  readonly peers?: string | readonly string[] | undefined;
  /**
   * The number of nodes that vote. The others follow as learners. Default with `peers`: 3, or 2
   * with `witness`.
   */
  readonly voters?: number | undefined;
  /**
   * 32 random bytes as base64 or hex. The secret encrypts the traffic, and every node that has
   * it can become a member. Required beyond loopback addresses. To rotate it, pass two secrets: in
   * an array, or in one string with a comma or a line break between them.
   * Default: `QUORATE_SECRET`.
   */
  readonly secret?: string | readonly (string | undefined)[] | undefined;
  /**
   * The `host:port` or the port to listen at. Default: `QUORATE_LISTEN`, the port of `peers`, or
   * the address in `members`.
   */
  readonly listen?: string | number | undefined;
  /**
   * The `host:port` at which the others reach this node. Set it if the network translates the
   * address.
   */
  readonly address?: string | undefined;
  /**
   * Empty nodes may bootstrap a cluster in the 24 hours before this time, such as
   * `"2027-01-15T12:00Z"`. Required beyond loopback. Default: `QUORATE_BOOTSTRAP_UNTIL`.
   */
  readonly bootstrapUntil?: string | undefined;
  /**
   * Serves the cluster page, status, metrics, probes and backups, even before the node is ready.
   * Pass a port on 127.0.0.1, `host:port`, or an object. Default: `QUORATE_ADMIN`, or `false`.
   */
  readonly admin?: number | string | AdminOptions | false | undefined;
  /**
   * Receives every write within about a second, so that any moment can be restored. Pass
   * `s3://bucket/prefix`, a directory that all nodes share, or an adapter. S3 needs the package
   * `@quorate/archive-s3`. Default: `QUORATE_ARCHIVE`, or none.
   */
  readonly archive?: string | Archive | AdapterModule | undefined;
  /** The name of this member in `members`. */
  readonly id?: string | undefined;
  /** Members with fixed names and addresses, instead of `peers`. */
  readonly members?: Readonly<Record<string, string | MemberAddress>> | undefined;
  /** Runs Raft in a worker thread, so that a blocked event loop causes no election. */
  readonly worker?: boolean | WorkerOptions | undefined;
  /**
   * Replaces the files in `data`. If you pass only a log storage, the log grows without limit
   * unless you set `snapshots.store`.
   */
  readonly storage?: NodeStores | LogStorage | AdapterModule | undefined;
  /** Sets when snapshots are taken. Its `store` replaces the snapshot store of `storage`. */
  readonly snapshots?:
    | (SnapshotTuning & { readonly store?: SnapshotStore | AdapterModule | undefined })
    | undefined;
  /**
   * Replaces TCP. Pass a transport, or a function that receives the address to listen at and
   * returns a transport. With `nats({ servers })`, nodes find each other through the broker, and
   * `peers`, `listen` and `address` have no effect.
   */
  readonly transport?:
    | Transport
    | TransportWithoutCodec
    | ((address: string) => Transport)
    | AdapterModule
    | undefined;
  /** Replaces msgpack. All nodes need the same codec. */
  readonly codec?: Codec | AdapterModule | undefined;
};

/** The options of `start`. */
export type StartOptions<S extends State> = OwnOptions &
  Omit<StartNodeOptions<S>, keyof OwnOptions>;

const { anyObject, is, listOf, object, text } = schema;

const ADAPTER_HINT = "pass an adapter, not its name";
export const NEW_SECRET =
  "create one with `openssl rand -base64 32`, and give it to all nodes as QUORATE_SECRET";

const stringOrStrings = {
  anyOf: [{ type: "string" }, { type: "array", items: { type: "string" } }],
};
const portOrAddress = is(
  'a port or host:port, such as 8101 or "127.0.0.1:8101"',
  (value) => parseAddress(value) !== undefined,
);

/** The options of `start`. A row here replaces that of `startNode` if it takes further forms. */
export const startOptions: OptionTable<keyof StartOptions<State>> = {
  ...nodeOptions,
  data: {
    ...row.text("directory"),
    description: "this node's data directory",
    variable: { name: "QUORATE_DATA", unless: ["storage"], rejectsEmpty: true },
  },
  peers: {
    check: (value, path) =>
      nodeOptions.peers.check(typeof value === "string" ? splitList(value) : value, path),
    description: "a DNS name and port, an SRV name or a list of all nodes; replaces id and members",
    json: stringOrStrings,
    argument: "name|address,address",
    // Without peers, each node would be a cluster of its own.
    variable: { name: "QUORATE_PEERS", unless: ["members"], rejectsEmpty: true },
  },
  secret: {
    check: checkSecretType,
    description:
      "shared secret for peer traffic; prefer QUORATE_SECRET, since flags are visible in ps",
    json: stringOrStrings,
    argument: "secret,secret",
    variable: { name: "QUORATE_SECRET", unless: ["transport"], rejectsEmpty: true },
  },
  listen: { check: portOrAddress, variable: { name: "QUORATE_LISTEN" } },
  admin: {
    // `checkAdmin` checks the contents of an object.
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
    // Otherwise the missing archive would be noticed only when a restore needs it.
    variable: { name: "QUORATE_ARCHIVE", rejectsEmpty: true },
  },
  // With a worker, an adapter may be the name of its module. `startNode` checks both forms.
  storage: { check: anyObject, hint: "pass a storage, or a directory as the option data" },
  snapshots: row.group({ ...nodeOptions.snapshots.group, store: { check: anyObject } }),
  transport: {
    check: is("a transport or a function", (value) => Object(value) === value),
    hint: ADAPTER_HINT,
  },
  codec: { check: anyObject, hint: ADAPTER_HINT },
};

/** Splits a string at its commas, because an environment variable holds a list as one string. */
export function splitList(value: string | readonly string[]): string | readonly string[] {
  if (typeof value !== "string") return value;
  return value.includes(",") ? value.split(",").map((each) => each.trim()) : value.trim();
}

/** Parses `host:port`, or a port on 127.0.0.1. */
export function parseAddress(value: unknown): HostPort | undefined {
  if (typeof value !== "string" && typeof value !== "number") return undefined;
  const given = String(value);
  return parseHostPort(/^\d+$/.test(given) ? `127.0.0.1:${given}` : given, 0);
}

/** `startNode` checks an adapter. The usual error would quote the value, with any credentials. */
function checkArchive(value: unknown, option: string): undefined {
  if (typeof value === "string") {
    parseLocation(value);
    return;
  }
  if ("put" in Object(value) || "module" in Object(value)) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `${option} must be a string or an adapter`,
    hint: 'pass "s3://BUCKET/PREFIX", the path of a directory, or the result of s3Archive',
    details: { option },
  });
}

/** The usual error would quote the value. The transport checks the form of each secret. */
function checkSecretType(value: unknown, option: string): undefined {
  if (listOf(text)([value].flat(), option) === undefined) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `${option} must be a string or strings that are not empty`,
    hint: NEW_SECRET,
    details: { option },
  });
}
