// Validates the options and arguments of a node for callers without a type checker, and derives the options of the core. Invalid
// values are rejected before they have any effect, with an error that names them.

import { QuorateError, type StoreIdentity } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/internal";
import {
  type Configuration,
  defaultLimits,
  type MembershipChange,
  type RaftOptions,
} from "@quorate/core";
import { exactAddressShape } from "./members/peers/addresses.ts";
import type * as api from "./api.ts";
import { formUntilShape } from "./members/forming/form-until.ts";
import { checkPlace, listenShape, peersFields } from "./members/peers/peer-options.ts";

const {
  callback,
  duration,
  exactObject,
  flag,
  is,
  listOf,
  object,
  oneOf,
  optional,
  port,
  recordOf,
  signal,
  text,
  wholeNumber,
} = shape;

const fromZero = optional(wholeNumber({ from: 0 }));
const count = optional(wholeNumber({ from: 1 }));

export const storageShape: shape.Shape = port(
  "a log storage",
  "load",
  "initialise",
  "write",
  "writeNotes",
  "read",
  "compact",
  "close",
);
export const snapshotStoreShape: shape.Shape = port(
  "a snapshot store",
  "load",
  "create",
  "openLatest",
  "close",
);
export const clockShape: shape.Shape = port("a clock", "now", "wallTime", "schedule", "defer");
export const stateMachineShape: shape.Shape = port(
  "a state machine",
  "apply",
  "query",
  "snapshot",
  "restore",
);

const durableMethods = port("a durable state machine", "apply", "query", "persist", "install");
const durableStore = object({ snapshots: optional(snapshotStoreShape) });

/** A log storage and a snapshot store. */
export const storesShape: shape.Shape = object({
  storage: storageShape,
  snapshots: snapshotStoreShape,
});

export const tuningFields: Readonly<Record<keyof api.SnapshotTuning, shape.Shape>> = {
  everyEntries: count,
  retainEntries: fromZero,
  retainBytes: fromZero,
  pinnedBytes: fromZero,
};
const snapshots = object<api.SnapshotOptions>({ store: snapshotStoreShape, ...tuningFields });
const snapshotTuning = object<api.SnapshotOptions>({
  store: is("absent, because a durableStateMachine has its own", (store) => store === undefined),
  ...tuningFields,
});

export const configurationShape: shape.Shape = object<Configuration>({
  voters: listOf(text),
  learners: listOf(text),
  outgoing: optional(listOf(text)),
  records: optional(listOf(object({ id: text }))),
});

/** Types alone: bounds, and which values go together, are checked by the core. */
export const raftFields: Readonly<Record<keyof api.RaftTuning, shape.Shape>> = {
  electionTimeoutMs: optional(
    is("[minimum, maximum] in milliseconds", (value) => Array.isArray(value) && value.length === 2),
  ),
  heartbeatMs: optional(duration),
  diskStallMs: optional(duration),
  adaptive: optional(flag),
  preVote: optional(flag),
  leaderLease: optional(flag),
  checkQuorum: optional(flag),
  leaseReads: optional(flag),
  maxClockDrift: optional(is("a share from 0 to below 1", (value) => typeof value === "number")),
  readmission: optional(oneOf("automatic", "manual")),
};
const raft = object(raftFields);

export const limitFields: Readonly<Record<keyof api.NodeLimits, shape.Shape>> = {
  maxCommandBytes: count,
  maxUncommittedBytes: count,
  maxPendingReads: count,
  maxInflightMessages: count,
  maxInflightBytes: count,
  maxPromotionLag: count,
};
const limits = object(limitFields);

export const transportShape: shape.Shape = port(
  "a transport",
  "start",
  "setPeers",
  "send",
  "close",
);

const commonOptions = {
  ...peersFields,
  ephemeral: optional(flag),
  formUntil: optional(formUntilShape),
  voters: count,
  wallClock: optional(callback),
  storage: storageShape,
  snapshots: optional(snapshots),
  onEvent: optional(callback),
  monitor: optional(port("a NodeMonitor", "attach", "onEvent")),
  raft: optional(raft),
  limits: optional(limits),
  clock: optional(clockShape),
  random: optional(callback),
};

type NodeOptions = api.RaftNodeOptions<never, unknown, unknown>;

const nodeFields = {
  clusterName: text,
  nodeId: optional(text),
  configuration: optional(configurationShape),
  ...commonOptions,
  transport: transportShape,
  stateMachine: optional(stateMachineShape),
  durableStateMachine: optional(
    (value, path) => durableMethods(value, path) ?? durableStore(value, path),
  ),
  peerAddress: optional(callback),
  onCall: optional(callback),
  measuresProposals: optional(flag),
  forwardsChanges: optional(flag),
};
const nodeOptions = object<NodeOptions>(nodeFields);
const durableNodeOptions = object<NodeOptions>({
  ...nodeFields,
  snapshots: optional(snapshotTuning),
});

/** The options of `startNode` without a worker. */
export const startFields: Readonly<
  Record<string, shape.Shape> & Record<"raft" | "limits", shape.Shape>
> = {
  cluster: text,
  id: optional(text),
  members: optional(
    recordOf((value, path) => (typeof value === "object" ? exactAddressShape : text)(value, path)),
  ),
  listen: listenShape,
  ...commonOptions,
  transport: optional((value, path) =>
    typeof value === "function" ? undefined : transportShape(value, path),
  ),
  stateLimits: optional(object({})),
  closeTimeoutMs: optional(duration),
  onCommandFailed: optional(callback),
  host: optional(object({ startRaft: optional(callback) })),
};
const startOptions = object(startFields);

/** Throws `QUORATE_OPTIONS_INVALID` for the first option of `startNode` with a wrong type. The state checks itself. */
export function checkStartOptions(options: unknown): void {
  const hint = "pass the adapters as objects, or set the option worker";
  const { storage, transport }: Readonly<Record<string, unknown>> = Object(options);
  const hasModule = [storage, transport].some((adapter) => "module" in Object(adapter));
  check(startOptions, {
    name: "",
    value: options,
    hint: hasModule ? hint : "correct this option",
  });
}

/** Throws `QUORATE_OPTIONS_INVALID` for the first option of a node that has another type than it should. */
export function checkNodeOptions(options: NodeOptions): void {
  const checked = { name: "", value: options, hint: "correct this option" };
  check(object({}), checked);
  const isDurable = options.durableStateMachine !== undefined;
  check(isDurable ? durableNodeOptions : nodeOptions, checked);
  checkPlace(options, { nodeId: options.nodeId, configuration: options.configuration });
  if (isDurable !== (options.stateMachine !== undefined)) return;
  const found = isDurable ? "both stateMachine and" : "neither stateMachine nor";
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `the options have ${found} durableStateMachine`,
    hint: "pass exactly one of them to RaftNode.start",
    details: { option: "stateMachine" },
  });
}

const callFields = { timeoutMs: optional(duration), signal: optional(signal) };
const changeFields: Readonly<Record<MembershipChange["type"], shape.Shape>> = {
  addLearner: object({ address: optional(text), promotes: optional(flag) }),
  promote: object({}),
  demote: object({}),
  remove: object({}),
  readmit: object({ incarnation: text }),
  move: object({ address: text }),
  prioritize: object({ priority: shape.number }),
};
const anyChange = object({ type: oneOf(...Object.keys(changeFields)), id: text });

export const changesShape: shape.Shape = listOf(
  // The first shape has checked the type.
  (value, path) =>
    anyChange(value, path) ?? changeFields[(value as MembershipChange).type](value, path),
);

export const leavingShape: shape.Shape = oneOf("duties", "cluster");

/** The options of each kind of call. */
export const optionsOf: Readonly<Record<"call" | "query" | "change" | "close", shape.Shape>> = {
  call: optional(exactObject<api.CallOptions>(callFields)),
  query: exactObject<api.QueryOptions>({
    ...callFields,
    consistency: optional(oneOf("linearizable", "lease", "stale")),
    forward: optional(flag),
    minIndex: fromZero,
    maxAgeMs: optional(duration),
  }),
  change: exactObject<api.ChangeOptions>({
    ...callFields,
    expectedIndex: fromZero,
    force: optional(flag),
  }),
  close: optional(exactObject({ timeoutMs: optional(duration) })),
};

/** Throws `QUORATE_ARGUMENT_INVALID` unless a command consists of bytes. */
export function checkCommand(data: unknown): void {
  const hint =
    "encode the command as bytes, for example with new TextEncoder().encode(JSON.stringify(command))";
  check(shape.bytes, { name: "data", value: data, hint, code: "QUORATE_ARGUMENT_INVALID" });
}

/** Throws `QUORATE_ARGUMENT_INVALID` if a program calls the constructor of `RaftNode` itself. */
export function checkConstruction(options: unknown, recovered: unknown): void {
  const error = {
    hint: "create a node with RaftNode.start(options)",
    code: "QUORATE_ARGUMENT_INVALID",
  };
  check(shape.anyObject, { name: "options", value: options, ...error });
  check(object({ restored: shape.anyObject }), { name: "recovered", value: recovered, ...error });
}

/** Room that a message needs around the entries that it carries. */
const MESSAGE_OVERHEAD_BYTES = 4 * 1024;

/** The options for the core of a node. */
export function coreOptions(
  options: api.RaftNodeOptions<never, unknown, unknown>,
  { nodeId, incarnation }: StoreIdentity,
): RaftOptions {
  // The core takes the options of each group from these.
  const tuning = options.raft ?? {};
  const hasDefaultTimeouts =
    tuning.electionTimeoutMs === undefined && tuning.heartbeatMs === undefined;
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = options.limits ?? {};
  const room = options.transport.maxMessageBytes - MESSAGE_OVERHEAD_BYTES;
  return {
    id: nodeId,
    incarnation,
    // With `peers`, the founders replace this before the first election.
    configuration: options.configuration ?? { voters: [nodeId], learners: [] },
    random: options.random ?? Math.random,
    timing: { ...tuning, adaptive: tuning.adaptive ?? hasDefaultTimeouts },
    protection: tuning,
    reads: { ...tuning, lease: tuning.leaseReads ?? false },
    membership: tuning,
    limits: {
      ...options.limits,
      maxCommandBytes: Math.min(maxCommandBytes, room),
      maxAppendBytes: Math.min(defaultLimits.maxAppendBytes, room),
    },
  };
}
