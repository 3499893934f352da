// The options of `RaftNode.start`, and their check. `raft` and `limits` are in core-options.ts.

import {
  type Clock,
  type DurableStateMachine,
  type Logger,
  type LogStorage,
  QuorateError,
  type Random,
  type SnapshotStore,
  type StateMachine,
  type Transport,
} from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { idSchema } from "@quorate/contracts/internal";
import type { NodeEvent, SnapshotOptions, SnapshotTuning } from "../api.ts";
import { bootstrapUntilSchema } from "../members/bootstrap/bootstrap-until.ts";
import {
  listenSchema,
  membersFields,
  type MembersOptions,
  peersFields,
  type PeersOptions,
} from "../members/peers/peer-options.ts";
import { DEFAULT_CLUSTER, placementOf, transportFor } from "../members/peers/placement.ts";
import { withLogging } from "../monitor/logging.ts";
import type { NodeMonitor } from "../monitor/monitor.ts";
import {
  clockSchema,
  isDurable,
  snapshotStoreSchema,
  stateMachineSchema,
  storageSchema,
  transportSchema,
} from "./arguments.ts";
import { checkCoreOptions, coreRules, type NodeLimits, type RaftTuning } from "./core-options.ts";

/** A log storage and a snapshot store, as `files` and `sqlite` return them. */
export type NodeStores = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/** The options of `RaftNode.start`. */
export type RaftStartOptions<Query, QueryResult, Result> = Omit<
  RaftNodeOptions<Query, QueryResult, Result>,
  "cluster" | "storage" | "transport"
> & {
  /** Nodes with another name or another cluster id are rejected. Default `"quorate"`. */
  readonly cluster?: string | undefined;
  /** Both stores, such as `files("./data")`, or a log storage beside `snapshots.store`. */
  readonly storage: NodeStores | LogStorage;
  /**
   * A transport, or a function of the address to listen on, such as `tcp({ codec })`. A node that
   * runs alone needs no transport, and does not start a given one.
   */
  readonly transport?: Transport | ((address: string) => Transport) | undefined;
  /**
   * The address for that function: `host:port`, or a port on all interfaces. Default: this node's
   * entry in `members`, or the port of `peers` on all interfaces (`[::]`).
   *
   * Required if `peers` is an SRV name or has several ports, unless `address` has the port.
   */
  readonly listen?: string | number | undefined;
};

/** The options of a node, with its adapters as plain ports. */
export type RaftNodeOptions<Query, QueryResult, Result> = PeersOptions &
  MembersOptions & {
    readonly cluster: string;
    /**
     * Lets empty nodes bootstrap a cluster only in the 24 hours before this time, such as
     * `"2027-01-15T12:00Z"`. Without it, they bootstrap a cluster only on loopback.
     *
     * A start after the loss of all volumes looks like a first start, so only you can permit it.
     * The option may stay after the time has passed.
     */
    readonly bootstrapUntil?: string | undefined;
    /**
     * True if the stores are in memory on purpose. A first start then needs no `bootstrapUntil`.
     *
     * An ephemeral node shares a cluster only with other ephemeral nodes. It stops with
     * `QUORATE_CLUSTER_CHANGED` after 20 s without a leader, or if most of its peers belong to
     * another cluster. Start an empty node then.
     */
    readonly ephemeral?: boolean | undefined;
    /**
     * The number of voters that the leader maintains, at least 1. The leader adds every node of
     * this cluster as a learner, and replaces voters that leave or do not respond. Default: 3, but
     * named members change only through `changeMembership`.
     */
    readonly voters?: number | undefined;
    readonly storage: LogStorage;
    readonly transport: Transport;
    /**
     * The state that the cluster replicates. A machine with `persist` and `install` is durable: it
     * has its own snapshot store, which the node loads and closes.
     */
    readonly stateMachine:
      | StateMachine<Query, QueryResult, Result>
      | DurableStateMachine<Query, QueryResult, Result>;
    /**
     * When snapshots are taken, and where they are stored. Without a store, the log is never
     * compacted. Omit `store` for a `DurableStateMachine`.
     */
    readonly snapshots?: SnapshotOptions | (SnapshotTuning & { readonly store?: undefined });
    /**
     * Receives every event, including the events of the start, for which `events()` comes too late.
     * It must not throw, and the node waits while it runs. Default: prints failures and conditions.
     */
    readonly onEvent?: (event: NodeEvent) => void;
    /** Receives the events and errors, such as `pino()`. The node then prints nothing itself. */
    readonly logger?: Logger | undefined;
    /** Records events and measurements for `healthOf` and `registerMetrics`. Default: none. */
    readonly monitor?: NodeMonitor;
    /**
     * False if the monitor must not count each proposal as one write. Default true.
     *
     * @internal
     */
    readonly measuresProposals?: boolean;
    /**
     * True if a follower sends `changeMembership` and `transferLeadership` to its leader.
     * Default false; `startNode` sets it.
     */
    readonly forwardsChanges?: boolean;
    readonly raft?: RaftTuning;
    readonly limits?: NodeLimits;
    /** Default: the system's monotonic clock. */
    readonly clock?: Clock;
    /** Returns milliseconds since 1970, for `bootstrapUntil`. Default: the wall time of `clock`. */
    readonly wallClock?: () => number;
    /**
     * Responds to the calls that other nodes make with `peerCalls`.
     *
     * @internal
     */
    readonly onCall?: (data: Uint8Array) => Promise<Uint8Array>;
    /**
     * The source of timeouts and ids. Default: `Math.random` for timeouts, and `crypto` for ids.
     */
    readonly random?: Random;
  };

/** The options of a node with any state machine. */
export type AnyNodeOptions = RaftNodeOptions<never, unknown, unknown>;

type Fields<Name extends string> = Readonly<Record<Name, schema.Schema>>;

const { callback, flag, is, object, optional, port, wholeNumber } = schema;

const fromZero = optional(wholeNumber({ from: 0 }));
const fromOne = optional(wholeNumber({ from: 1 }));

export const tuningFields: Fields<keyof SnapshotTuning> = {
  everyEntries: fromOne,
  retainEntries: fromZero,
  retainBytes: fromZero,
  pinnedBytes: fromZero,
};

type OwnField = "stateMachine" | "onCall" | "measuresProposals" | "forwardsChanges";

/** The schemas of the options that every way to start a node has. */
export const sharedFields: Fields<
  Exclude<keyof RaftStartOptions<never, unknown, unknown>, OwnField>
> = {
  cluster: optional(idSchema),
  ...membersFields,
  ...peersFields,
  listen: listenSchema,
  transport: optional((value, path) =>
    typeof value === "function" ? undefined : transportSchema(value, path),
  ),
  ephemeral: optional(flag),
  bootstrapUntil: optional(bootstrapUntilSchema),
  voters: fromOne,
  wallClock: optional(callback),
  storage: storageSchema,
  snapshots: optional(object<SnapshotOptions>({ store: snapshotStoreSchema, ...tuningFields })),
  onEvent: optional(callback),
  logger: optional(port("a logger", "debug", "info", "warn", "error")),
  monitor: optional(port("a NodeMonitor", "attach", "onEvent")),
  raft: optional(object({})),
  limits: optional(object({})),
  clock: optional(clockSchema),
  random: optional(callback),
};

const nodeFields = {
  ...sharedFields,
  stateMachine: stateMachineSchema,
  onCall: optional(callback),
  measuresProposals: optional(flag),
  forwardsChanges: optional(flag),
};

const noStore = is(
  "absent, because a durable state machine has its own",
  (store) => store === undefined,
);
const durableNodeFields = {
  ...nodeFields,
  snapshots: optional(object<SnapshotOptions>({ store: noStore, ...tuningFields })),
};

/**
 * Checks the options of `RaftNode.start`, and fills in their defaults. Throws
 * `QUORATE_OPTIONS_INVALID` for the first option that is wrong.
 */
export function resolveOptions<Query, QueryResult, Result>(
  given: RaftStartOptions<Query, QueryResult, Result>,
): RaftNodeOptions<Query, QueryResult, Result> {
  const names = Object.keys(nodeFields);
  checkOptionNames("RaftNode.start", given, { names, groups: sharedGroups() });
  // The options may be inherited, such as the getters of a class. A spread would drop those.
  const values = Object.fromEntries(names.map((name) => [name, Reflect.get(given, name)]));
  const options = withSeparateStores({ ...given, ...values });
  const fields = isDurable(options.stateMachine) ? durableNodeFields : nodeFields;
  check(object(fields), { name: "", value: options, hint: "correct this option" });
  checkCoreOptions(options);
  const placement = placementOf(options);
  return withLogging({
    ...options,
    cluster: options.cluster ?? DEFAULT_CLUSTER,
    voters: "voters" in placement ? placement.voters : options.voters,
    // The check has confirmed the type.
    storage: options.storage as LogStorage,
    transport: transportFor(placement, options),
  });
}

/** Splits `storage: files(…)` into `storage` and `snapshots.store`. The options need no check. */
export function withSeparateStores<Options extends object>(options: Options): Options {
  const { storage: stores, snapshots = {} } = Object(options);
  if (!("storage" in Object(stores))) return options;
  // A value of the wrong type must reach the check.
  const merged = typeof snapshots === "object" ? { ...stores.snapshots, ...snapshots } : snapshots;
  const separated = { ...options, storage: stores.storage, snapshots: merged };
  // The options may be inherited, and a spread alone would drop those.
  return Object.setPrototypeOf(separated, options);
}

/** The names of the options of a function, and of the options within each of its groups. */
export type OptionNames = {
  readonly names: readonly string[];
  readonly groups: Readonly<Record<string, readonly string[]>>;
};

/** Returns the groups of options that every node has. */
export function sharedGroups(): OptionNames["groups"] {
  const { raft, limits } = coreRules();
  const snapshots = ["store", ...Object.keys(tuningFields)];
  return { raft: Object.keys(raft), limits: Object.keys(limits), snapshots };
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` unless `options` is an object with only known properties. A
 * misspelled option would be ignored: `peer` for `peers` would start one cluster for each node.
 */
export function checkOptionNames(caller: string, options: object, known: OptionNames): void {
  check(object({}), { name: "", value: options, hint: `pass an object to ${caller}` });
  const checkGroup = (group: unknown, names: readonly string[], prefix: string): void => {
    if (typeof group !== "object" || group === null) return;
    const unknown = Object.keys(group).find((name) => !names.includes(name));
    if (unknown === undefined) return;
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `${caller} has no option ${prefix}${unknown}`,
      hint: `use one of ${[...new Set(names)].toSorted().join(", ")}`,
      details: { option: prefix + unknown },
    });
  };
  checkGroup(options, known.names, "");
  for (const [group, names] of Object.entries(known.groups)) {
    checkGroup(Reflect.get(options, group), names, `${group}.`);
  }
}
