// The options of `start`. Many come from the environment, so each of them may be undefined.

import type { Codec, LogStorage, SnapshotStore, Transport } from "@quorate/contracts";
import type { AdapterModule, StartNodeOptions, WorkerOptions } from "@quorate/node";
import type { MemberAddress, SnapshotTuning } from "@quorate/raft";
import type { State } from "@quorate/state";

/** A log storage and a snapshot store, as `files` and `sqlite` return them. */
export type Stores = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/** The options that `start` reads. It passes all other options to `startNode` unchanged. */
export type OwnOptions = {
  /** A label that must be equal on all instances. Default `"quorate"`. */
  readonly cluster?: string | undefined;
  /** The directory of this instance. Default `./data`. */
  readonly data?: string | undefined;
  /**
   * The addresses of all instances: a DNS name with a port, an SRV name, or a list. A list is an
   * array, or one string with commas. Without `peers` and `members`, the node runs alone and opens
   * no port.
   */
  readonly peers?: string | readonly string[] | undefined;
  /** The number of instances that vote. The others follow as learners. Default with `peers`: 3. */
  readonly voters?: number | undefined;
  /**
   * 32 random bytes as base64 or hex. The secret encrypts the traffic, and every instance that has
   * it can become a member. Required beyond loopback addresses. To rotate it, pass two secrets: in
   * an array, or in one string with a comma or a line break between them.
   */
  readonly secret?: string | readonly (string | undefined)[] | undefined;
  /**
   * The `host:port` or the port to listen at. Default: the port of `peers`, or the address in
   * `members`.
   */
  readonly listen?: string | number | undefined;
  /**
   * The `host:port` at which the others reach this instance. Set it if the network translates the
   * address.
   */
  readonly address?: string | undefined;
  /**
   * Empty instances may bootstrap a cluster in the 24 hours before this time, such as
   * `"2027-01-15T12:00Z"`. Required beyond loopback, unless the node is `ephemeral`.
   */
  readonly bootstrapUntil?: string | undefined;
  /**
   * Keeps everything in memory. After 20 s without a leader, the node stops with
   * `QUORATE_CLUSTER_CHANGED`, and its platform must restart the process.
   *
   * **A lock can have two holders, and a job can run twice**, because instances that cannot find
   * each other bootstrap two clusters.
   */
  readonly ephemeral?: boolean | undefined;
  /** The name of this member in `members`. */
  readonly id?: string | undefined;
  /** Members with fixed names and addresses, instead of `peers`. */
  readonly members?: Readonly<Record<string, string | MemberAddress>> | undefined;
  /**
   * Runs Raft in a worker thread. Pass your own adapters as `{ module, export, options }` in that
   * case.
   */
  readonly worker?: boolean | WorkerOptions | undefined;
  /**
   * Replaces the files in `data`. If you pass only a log storage, the log grows without limit
   * unless you set `snapshots.store`.
   */
  readonly storage?: Stores | LogStorage | AdapterModule | undefined;
  /** Sets when snapshots are taken. Its `store` replaces the snapshot store of `storage`. */
  readonly snapshots?:
    | (SnapshotTuning & { readonly store?: SnapshotStore | AdapterModule })
    | undefined;
  /**
   * Replaces TCP. Pass a transport, or a function that receives the address to listen at and
   * returns a transport.
   */
  readonly transport?: Transport | ((address: string) => Transport) | AdapterModule | undefined;
  /** Replaces msgpack. All instances need the same codec. */
  readonly codec?: Codec | AdapterModule | undefined;
};

/** The options of `start`. */
export type StartOptions<S extends State> = OwnOptions &
  Omit<StartNodeOptions<S>, keyof OwnOptions>;
