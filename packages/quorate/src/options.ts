// The options of `start`. Many come from the environment, so each of them may be undefined.

import type { Codec, LogStorage, SnapshotStore, Transport } from "@quorate/contracts";
import type {
  AdapterModule,
  MemberAddress,
  SnapshotTuning,
  StartNodeOptions,
  WorkerOptions,
} from "@quorate/node";
import type { State } from "@quorate/state";

/** A log and the store that lets the node shorten it, as `files` and `sqlite` return them. */
export type Stores = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/** The options that `start` reads. All others go to `startNode` as they are. */
export type OwnOptions = {
  /** A label. Instances with another name are refused. Default `"quorate"`. */
  readonly cluster?: string | undefined;
  /** The directory of this instance. Default `./data`. */
  readonly data?: string | undefined;
  /**
   * Finds the instances: a DNS name with a port, an SRV name, or addresses in an array or with
   * commas between them. Without `peers` and `members`, the node runs alone and opens no port.
   */
  readonly peers?: string | readonly string[] | undefined;
  /** The number of instances that vote. The others follow as learners. Default with `peers`: 3. */
  readonly voters?: number | undefined;
  /**
   * 32 random bytes as base64 or hex. It encrypts the traffic, and makes its holder a member.
   * Required beyond loopback addresses. To rotate it, pass two: in an array, or with a comma.
   */
  readonly secret?: string | readonly (string | undefined)[] | undefined;
  /** `host:port` or a port. Default: the port of `peers`, or the address in `members`. */
  readonly listen?: string | number | undefined;
  /** Where the others reach this instance, if its address is translated. */
  readonly address?: string | undefined;
  /**
   * Empty instances may form a cluster in the 24 hours before this time, such as
   * `"2027-01-15T12:00Z"`. A DNS name requires it, unless the node is `ephemeral`.
   */
  readonly formUntil?: string | undefined;
  /**
   * **A lock can have two holders, and a job can run twice**: instances that cannot find each other
   * form two clusters. Keeps everything in memory, and starts anew after 20 s without a leader.
   */
  readonly ephemeral?: boolean | undefined;
  /** The name of this member in `members`. */
  readonly id?: string | undefined;
  /** Members with fixed names and addresses, instead of `peers`. */
  readonly members?: Readonly<Record<string, string | MemberAddress>> | undefined;
  /** Runs Raft in a worker thread. Adapters of your own are then `{ module, export, options }`. */
  readonly worker?: boolean | WorkerOptions | undefined;
  /** Replaces the files in `data`. A log storage alone is never shortened; see `snapshots`. */
  readonly storage?: Stores | LogStorage | AdapterModule | undefined;
  /** When to take snapshots, and a store that replaces that of `storage`. */
  readonly snapshots?:
    | (SnapshotTuning & { readonly store?: SnapshotStore | AdapterModule })
    | undefined;
  /** Replaces TCP: a transport, or a function that makes one from the address to listen at. */
  readonly transport?: Transport | ((address: string) => Transport) | AdapterModule | undefined;
  /** Replaces msgpack. All instances need the same codec. */
  readonly codec?: Codec | AdapterModule | undefined;
};

/** The options of `start`. */
export type StartOptions<S extends State> = OwnOptions &
  Omit<StartNodeOptions<S>, keyof OwnOptions>;
