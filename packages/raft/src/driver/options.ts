// The options of `RaftNode.start`, and their check. `raft` and `limits` are in core-options.ts.

import {
  type Clock,
  type DurableStateMachine,
  type Logger,
  type LogStorage,
  QuorateError,
  type Random,
  type StateMachine,
  type Transport,
} from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import { idSchema } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";
import type { NodeEvent, SnapshotOptions, SnapshotTuning } from "../api.ts";
import { bootstrapUntilSchema } from "../members/bootstrap/bootstrap-until.ts";
import { checkPeerOptions, peersFields, type PeersOptions } from "../members/peers/peer-options.ts";
import type { NodeMonitor } from "../monitor/monitor.ts";
import {
  clockSchema,
  configurationSchema,
  isDurable,
  snapshotStoreSchema,
  stateMachineSchema,
  storageSchema,
  transportSchema,
} from "./arguments.ts";
import { checkCoreOptions, coreRules, type NodeLimits, type RaftTuning } from "./core-options.ts";

/** The options of `RaftNode.start`. */
export type RaftNodeOptions<Query, Answer, Result> = PeersOptions & {
  /** The name of the cluster. Peers with another name or another cluster id are rejected. */
  readonly clusterName: string;
  /**
   * The name of this node. Pass it together with `configuration`, or omit both.
   *
   * Without a name, the node draws a random id and stores it with its data. It then finds its
   * cluster through `peers`. Without `peers`, it is a cluster of its own.
   */
  readonly nodeId?: NodeId | undefined;
  /**
   * The servers that this node contacts at its start, with their addresses in `records`.
   *
   * The listed voters bootstrap a cluster if all of them are empty and list the same voters. From
   * then on the log decides who is a member, and the list may change at any start.
   */
  readonly configuration?: Configuration | undefined;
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
   * The number of voters that the leader maintains, at least 1. The leader adds every node of this
   * cluster as a learner, and replaces voters that leave or do not respond. Default: the members
   * change only through `changeMembership`.
   */
  readonly voters?: number | undefined;
  readonly storage: LogStorage;
  readonly transport: Transport;
  /**
   * The state that the cluster replicates. A machine with `persist` and `install` is durable: it
   * has its own snapshot store, which the node loads and closes.
   */
  readonly stateMachine:
    | StateMachine<Query, Answer, Result>
    | DurableStateMachine<Query, Answer, Result>;
  /**
   * When snapshots are taken, and where they are stored. Without a store, the log is never
   * compacted. Omit `store` for a `DurableStateMachine`.
   */
  readonly snapshots?: SnapshotOptions | (SnapshotTuning & { readonly store?: undefined });
  /**
   * Extracts the transport's address from a member's address in the log. Default: all of it.
   *
   * @internal
   */
  readonly peerAddress?: (address: string) => string | undefined;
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
   * True if a follower sends `changeMembership` and `transferLeadership` to its leader. Calls of
   * `peerCalls` must then not begin with the byte 4. Default false; `startNode` sets it.
   */
  readonly forwardsChanges?: boolean;
  readonly raft?: RaftTuning;
  readonly limits?: NodeLimits;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Returns milliseconds since 1970, for `bootstrapUntil`. Default: the wall time of `clock`. */
  readonly wallClock?: () => number;
  /**
   * Answers the calls that other members make with `peerCalls`.
   *
   * @internal
   */
  readonly onCall?: (data: Uint8Array) => Promise<Uint8Array>;
  /** The source of timeouts and ids. Default: `Math.random` for timeouts, and `crypto` for ids. */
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

/** The options that `RaftNode.start` and `startNode` have in common. */
export const sharedFields: Fields<string> & Fields<"raft" | "limits"> = {
  ...peersFields,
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
  clusterName: idSchema,
  nodeId: optional(idSchema),
  configuration: optional(configurationSchema),
  ...sharedFields,
  transport: transportSchema,
  stateMachine: stateMachineSchema,
  peerAddress: optional(callback),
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

/** Throws `QUORATE_OPTIONS_INVALID` for the first option of `RaftNode.start` that is wrong. */
export function checkNodeOptions(options: AnyNodeOptions): void {
  const checked = { name: "", value: options, hint: "correct this option" };
  checkOptionNames("RaftNode.start", options, {
    names: Object.keys(nodeFields),
    groups: sharedGroups(),
  });
  check(object(isDurable(options.stateMachine) ? durableNodeFields : nodeFields), checked);
  checkCoreOptions(options);
  checkPeerOptions(options, { nodeId: options.nodeId, configuration: options.configuration });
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
 * misspelled option would be ignored: `peer` for `peers` would start one cluster for each instance.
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
