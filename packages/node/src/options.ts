// Validates the options and arguments of a node for callers without a type checker, and derives the options of the core. Invalid
// values are rejected before they have any effect, with an error that names them.

import { check, shape } from "@quorate/contracts/adapter-kit";
import {
  type Configuration,
  defaultLimits,
  type MembershipChange,
  type RaftOptions,
  type ServerRecord,
} from "@quorate/core";
import { addressShape } from "./addresses.ts";
import type {
  CallOptions,
  ChangeOptions,
  NodeLimits,
  QueryOptions,
  RaftNodeOptions,
  RaftTuning,
  SnapshotOptions,
} from "./api.ts";

const { callback, duration, flag, is, listOf, object, oneOf, optional, port, recordOf, signal, text, wholeNumber } =
  shape;

const anything = is("anything", () => true);
const count = optional(wholeNumber({ from: 1 }));

const storage = port("a log storage", "load", "initialise", "write", "writeNotes", "read", "compact", "close");
const snapshotStore = port("a snapshot store", "load", "create", "openLatest", "close");

/** A log storage and a snapshot store. */
export const storesShape: shape.Shape = object({ storage, snapshots: snapshotStore });

const snapshots = object<SnapshotOptions>({
  store: snapshotStore,
  everyEntries: count,
  retainEntries: optional(wholeNumber({ from: 0 })),
  retainBytes: optional(wholeNumber({ from: 0 })),
  pinnedBytes: optional(wholeNumber({ from: 0 })),
});

export const configurationShape: shape.Shape = object<Configuration>({
  voters: listOf(text),
  learners: listOf(text),
  outgoing: optional(listOf(text)),
  records: optional(listOf(object<Pick<ServerRecord, "id">>({ id: text }))),
});

/** Types alone: bounds, and which values go together, are checked by the core. */
const raft = object<RaftTuning>({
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
});

const limits = object<NodeLimits>({
  maxCommandBytes: count,
  maxUncommittedBytes: count,
  maxPendingReads: count,
  maxInflightMessages: count,
  maxInflightBytes: count,
  maxPromotionLag: count,
});

const transport = port("a transport", "start", "setPeers", "send", "close");

const commonOptions = {
  joins: optional(flag),
  storage,
  snapshots: optional(snapshots),
  onEvent: optional(callback),
  monitor: optional(port("a NodeMonitor", "attach", "onEvent")),
  raft: optional(raft),
  limits: optional(limits),
  clock: optional(port("a clock", "now", "wallTime", "schedule", "defer")),
  random: optional(callback),
};

const nodeOptions = object<RaftNodeOptions<unknown, unknown, unknown>>({
  clusterId: text,
  nodeId: text,
  configuration: configurationShape,
  ...commonOptions,
  transport,
  stateMachine: port("a state machine", "apply", "query", "snapshot", "restore"),
  peerAddress: optional(callback),
});

const startOptions = object({
  cluster: text,
  id: text,
  members: recordOf((value, path) => (typeof value === "object" ? addressShape : text)(value, path)),
  ...commonOptions,
  transport: (value: unknown, path: string) => (typeof value === "function" ? undefined : transport(value, path)),
  addressesFrom: optional(oneOf("log", "options")),
  stateLimits: optional(object({})),
  onCommandFailed: optional(callback),
  wallClock: optional(callback),
  startRaft: optional(callback),
});

/** Throws `QUORATE_OPTIONS_INVALID` for the first option of `startNode` with a wrong type. The state checks itself. */
export function checkStartOptions(options: unknown): void {
  check(startOptions, { name: "", value: options, hint: "correct this option of startNode" });
}

/** Throws `QUORATE_OPTIONS_INVALID` for the first option of a node that has another type than it should. */
export function checkNodeOptions(options: unknown): void {
  check(nodeOptions, { name: "", value: options, hint: "correct this option of RaftNode.start" });
}

const callOptions = { timeoutMs: optional(duration), signal: optional(signal) };
const changeFields: Readonly<Record<MembershipChange["type"], shape.Shape>> = {
  addLearner: object({ address: optional(text), promotes: optional(flag) }),
  promote: anything,
  demote: anything,
  remove: anything,
  readmit: object({ incarnation: text }),
  move: object({ address: text }),
  prioritize: object({ priority: is("a number", (value) => typeof value === "number") }),
};
const anyChange = object({ type: oneOf(...Object.keys(changeFields)), id: text });
// The first shape has checked the type.
const change: shape.Shape = (value, path) =>
  anyChange(value, path) ?? changeFields[(value as MembershipChange).type](value, path);

const node = object({ raft: port("a RaftNode", "currentStatus"), monitor: object({}) });

type Arguments = readonly (readonly [name: string, shape: shape.Shape])[];

type Call =
  | "call"
  | "read"
  | "ready"
  | "watch"
  | "propose"
  | "query"
  | "changeMembership"
  | "transferLeadership"
  | "introduce"
  | "new RaftNode"
  | "healthOf"
  | "metricsOf"
  | "registerMetrics";

/** The arguments of each call, in their order. */
const calls: Readonly<Record<Call, Arguments>> = {
  call: [["options", object({ ...callOptions, idempotencyKey: optional(text) })]],
  // Each attempt gets a timeout of its own. `query` checks the other options.
  read: [["options", object({ timeoutMs: callOptions.timeoutMs })]],
  ready: [["options", object<CallOptions>(callOptions)]],
  watch: [["options", object({ signal: optional(signal) })]],
  propose: [
    ["data", shape.bytes],
    ["options", optional(object<CallOptions>(callOptions))],
  ],
  query: [
    ["query", anything],
    [
      "options",
      optional(
        object<QueryOptions>({
          ...callOptions,
          consistency: optional(oneOf("linearizable", "lease", "stale")),
          forward: optional(flag),
          minIndex: optional(wholeNumber({ from: 0 })),
          maxAgeMs: optional(duration),
        }),
      ),
    ],
  ],
  changeMembership: [
    ["changes", listOf(change)],
    [
      "options",
      optional(
        object<ChangeOptions>({
          ...callOptions,
          expectedIndex: optional(wholeNumber({ from: 0 })),
          force: optional(flag),
        }),
      ),
    ],
  ],
  transferLeadership: [
    ["to", optional(text)],
    ["options", optional(object<CallOptions>(callOptions))],
  ],
  introduce: [["peers", is("a Map from node ids to addresses", (value) => value instanceof Map)]],
  "new RaftNode": [
    ["options", shape.anyObject],
    ["recovered", object({ restored: shape.anyObject })],
  ],
  healthOf: [["node", node]],
  metricsOf: [["node", node]],
  registerMetrics: [
    ["node", node],
    ["registry", port("a registry", "registerMetric")],
  ],
};

const hints: Readonly<Partial<Record<Call, string>>> = {
  "new RaftNode": "create a node with RaftNode.start(options)",
  propose: "encode the command as bytes, for example with new TextEncoder().encode(JSON.stringify(command))",
};

/** Throws `QUORATE_ARGUMENT_INVALID` for the first argument of a wrong type. Nothing has happened then. */
export function checkArguments(call: Call, ...values: readonly unknown[]): void {
  const hint = hints[call] ?? `correct this argument of ${call}`;
  for (const [position, [name, expected]] of calls[call].entries()) {
    check(expected, { name, value: values[position], hint, code: "QUORATE_ARGUMENT_INVALID" });
  }
}

/** Room that a message needs around the entries that it carries. */
const MESSAGE_OVERHEAD_BYTES = 4 * 1024;

type AnyNodeOptions = Omit<RaftNodeOptions<never, unknown, unknown>, "stateMachine">;

/** The options for the core of a node. */
export function coreOptions(options: AnyNodeOptions, incarnation: string): RaftOptions {
  const { preVote, leaderLease, checkQuorum, leaseReads, maxClockDrift, readmission, ...rest } = options.raft ?? {};
  const {
    electionTimeoutMs,
    heartbeatMs,
    diskStallMs,
    adaptive = electionTimeoutMs === undefined && heartbeatMs === undefined,
    ...unplaced
  } = rest;
  // The compiler reports an option that is in none of the groups below.
  unplaced satisfies Record<string, never>;
  const { maxCommandBytes = defaultLimits.maxCommandBytes, ...otherLimits } = options.limits ?? {};
  const room = options.transport.maxMessageBytes - MESSAGE_OVERHEAD_BYTES;
  return {
    id: options.nodeId,
    incarnation,
    configuration: options.configuration,
    random: options.random ?? Math.random,
    timing: defined({ electionTimeoutMs, heartbeatMs, diskStallMs, adaptive }),
    protection: defined({ preVote, leaderLease, checkQuorum }),
    reads: defined({ lease: leaseReads, maxClockDrift }),
    membership: defined({ readmission }),
    limits: {
      ...defined(otherLimits),
      maxCommandBytes: Math.min(maxCommandBytes, room),
      maxAppendBytes: Math.min(defaultLimits.maxAppendBytes, room),
    },
  };
}

/** Without the keys whose value is undefined, so that they do not hide defaults. */
function defined<T extends object>(values: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  const entries = Object.entries(values).filter(([, value]) => value !== undefined);
  // Object.fromEntries forgets the key type; the keys are those of `values`.
  return Object.fromEntries(entries) as { [K in keyof T]?: Exclude<T[K], undefined> };
}
