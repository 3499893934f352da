// The options of `start`, which `openDatabase` has too. environment.ts lists their variables.

import type { Codec, LogStorage, SnapshotStore, Transport } from "@quorate/contracts";
import type { AdapterModule, StartNodeOptions, WorkerOptions } from "@quorate/node";
import type { MemberAddress, NodeStores, SnapshotTuning } from "@quorate/raft";
import type { HttpPort, ServeOptions } from "@quorate/server";
import type { State } from "@quorate/state";

/**
 * The HTTP port of a node, and the options of `serve` for it. `host` and `port` default to
 * `QUORATE_ADMIN`, or to 127.0.0.1 and 8101. A host beyond loopback requires `access`.
 */
export type AdminOptions = Partial<HttpPort> & Omit<ServeOptions, "http">;

/** The options that `start` reads. It passes all other options to `startNode`. */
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
  /** The number of nodes that vote. The others follow as learners. Default with `peers`: 3. */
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
   * `"2027-01-15T12:00Z"`. Required beyond loopback, unless the node is `ephemeral`.
   * Default: `QUORATE_BOOTSTRAP_UNTIL`.
   */
  readonly bootstrapUntil?: string | undefined;
  /**
   * Keeps everything in memory. After 20 s without a leader, the node stops with
   * `QUORATE_CLUSTER_CHANGED`, and its platform must restart the process.
   *
   * **A lock can have two holders, and a job can run twice**, because nodes that cannot find
   * each other bootstrap two clusters.
   */
  readonly ephemeral?: boolean | undefined;
  /**
   * Serves the cluster page, status, metrics, probes and backups, even before the node is ready.
   * Pass a port on 127.0.0.1, `host:port`, or an object. Default: `QUORATE_ADMIN`, or `false`.
   */
  readonly admin?: number | string | AdminOptions | false | undefined;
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
  readonly transport?: Transport | ((address: string) => Transport) | AdapterModule | undefined;
  /** Replaces msgpack. All nodes need the same codec. */
  readonly codec?: Codec | AdapterModule | undefined;
};

/** The options of `start`. */
export type StartOptions<S extends State> = OwnOptions &
  Omit<StartNodeOptions<S>, keyof OwnOptions>;
