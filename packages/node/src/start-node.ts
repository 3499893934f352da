// Starts a member of a cluster with a replicated state.

import {
  type Clock,
  type LogStorage,
  QuorateError,
  type Random,
  systemClock,
  type Transport,
} from "@quorate/contracts";
import type { Configuration, NodeId } from "@quorate/core";
import { type CommandFailure, ReplicatedState, type State, type StateLimits } from "@quorate/state";
import { AddressBook, decodeAddress, encodeAddress, type MemberAddress } from "./addresses.ts";
import type { NodeEvent, NodeLimits, RaftTuning, SnapshotOptions } from "./api.ts";
import { printCommandFailure, printProblem } from "./events.ts";
import { NodeMonitor } from "./monitor/monitor.ts";
import { checkStartOptions } from "./options.ts";
import { PeerCalls } from "./peer-calls.ts";
import { RaftNode } from "./raft-node.ts";
import { StateNode } from "./state-node.ts";

/** The options of `startNode`. */
export type StartNodeOptions<S extends State> = {
  /** The name of the cluster. Members of other clusters are refused. */
  readonly cluster: string;
  /** The name of this member. */
  readonly id: NodeId;
  /**
   * The members that form the cluster at its first start, with their addresses: a text is the address for the other members. Later
   * starts name the same members. Once the cluster runs, the log contains its members and their addresses.
   */
  readonly members: Readonly<Record<NodeId, string | MemberAddress>>;
  /**
   * True for a member that is added to a running cluster (`raft.changeMembership`) and waits until then. `members` names the
   * cluster's members and, for its own addresses, this one. Default false.
   */
  readonly joins?: boolean;
  /**
   * Which addresses take precedence. Use `options` after all members have moved at once, when none could store its new address in
   * the log. Default `log`.
   */
  readonly addressesFrom?: "log" | "options";
  /** The definitions by name. All members have the same ones, except while they are being updated. */
  readonly state: S;
  readonly storage: LogStorage;
  /** A transport, or a function that makes one from this member's address. */
  readonly transport: Transport | ((address: string) => Transport);
  /** Where snapshots are kept and how often they are taken. Without it the log is kept whole. */
  readonly snapshots?: SnapshotOptions;
  /** Limits of the state. Those of the leader apply. */
  readonly stateLimits?: Partial<StateLimits>;
  readonly limits?: NodeLimits;
  readonly raft?: RaftTuning;
  /** Called with every event of the node. Must not throw. Default: prints failures and warnings. */
  readonly onEvent?: (event: NodeEvent) => void;
  /**
   * Called on every member with the error that a command threw; its caller gets the code `QUORATE_COMMAND_FAILED`. Must not throw.
   * Default: prints it.
   */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
  /** Records events and measurements. Pass one to subscribe to it before the start. Default: a new one. */
  readonly monitor?: NodeMonitor;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
  /** Milliseconds since 1970, for the time that commands see. Default `Date.now`. */
  readonly wallClock?: () => number;
  /** Default `Math.random`. */
  readonly random?: Random;
  /** Starts the node underneath, so that a simulator can observe it. Default `RaftNode.start`. */
  readonly startRaft?: typeof RaftNode.start;
};

/**
 * Starts a member of a cluster. From here on the node owns `storage` and `transport`: `close()` closes them, and so does a failed
 * start. Rejects like `RaftNode.start`.
 *
 * @example
 * const members = { a: "10.0.0.1:7100", b: "10.0.0.2:7100", c: "10.0.0.3:7100" };
 * const place = { id: "a", members, ...files("./data"), transport: tcp({ codec: msgpackCodec() }) };
 * await using node = await startNode({ cluster: "shop", state: { counters }, ...place });
 * await node.ready();
 * const hits = await node.call.counters.add({ name: "hits", by: 1 });
 */
export async function startNode<S extends State>(options: StartNodeOptions<S>): Promise<StateNode<S>> {
  checkStartOptions(options);
  const { cluster, id, members, state, storage, stateLimits, snapshots, limits, raft } = options;
  const { joins = false, addressesFrom = "log" } = options;
  const { onEvent = printProblem, clock = systemClock, random = Math.random, wallClock = Date.now } = options;
  const { monitor = new NodeMonitor({ id, clock, wallClock }) } = options;
  const machine = new ReplicatedState(state, {
    ...(stateLimits !== undefined && { limits: stateLimits }),
    onCommandFailed: options.onCommandFailed ?? printCommandFailure,
  });
  // Members may call before the node is there to answer.
  const started = Promise.withResolvers<StateNode<S>>();
  const onCall = async (data: Uint8Array) => (await started.promise).answer(data);
  const known = new Map(Object.entries(members).map(([member, address]) => [member, recordOf(address)]));
  const trustsLog = addressesFrom === "log";
  const transport =
    typeof options.transport === "function" ? options.transport(known.get(id)?.peer ?? "") : options.transport;
  const peers = new PeerCalls({ transport, clock, random, onCall });
  const ending = new AbortController();
  const leadership = trackLeadership(machine, clock);
  const node = await (options.startRaft ?? RaftNode.start.bind(RaftNode))({
    clusterId: cluster,
    nodeId: id,
    configuration: founding([...known].filter(([member]) => !joins || member !== id)),
    joins,
    // Without addresses from the log, the transport uses those that it was made with.
    peerAddress: (address) => (trustsLog ? decodeAddress(address)?.peer : undefined),
    storage,
    transport: peers,
    stateMachine: machine,
    monitor,
    clock,
    random,
    ...(snapshots !== undefined && { snapshots }),
    ...(limits !== undefined && { limits }),
    ...(raft !== undefined && { raft }),
    onEvent: (event) => {
      if (event.type === "failed") ending.abort(new QuorateError({ ...event, message: event.detail }));
      leadership.onEvent(event);
      onEvent(event);
    },
  });
  const configuration = () => node.currentStatus().configuration;
  const stateNode = new StateNode({
    id,
    cluster,
    state,
    machine,
    raft: node,
    addresses: new AddressBook({ members: known, trustsLog, configuration }),
    snapshots: snapshots?.store,
    peers,
    clock,
    wallClock,
    ...leadership.facts,
    ending,
    monitor,
    onWarning: (warning) => {
      monitor.onEvent(warning);
      onEvent(warning);
    },
    maxIdleMs: machine.limits.sessionTimeoutMs / 2,
  });
  started.resolve(stateNode);
  return stateNode;
}

/** Tracks which member leads, and for how long this one has led. */
function trackLeadership(machine: ReplicatedState, clock: Clock) {
  let leaderId: NodeId | undefined;
  let sinceMs: number | undefined;
  const onEvent = (event: NodeEvent): void => {
    if (event.type === "leaderChanged") leaderId = event.leaderId;
    if (event.type !== "roleChanged") return;
    sinceMs = event.role === "leader" ? clock.now() : undefined;
    machine.forgetProposedTime();
  };
  const termMs = () => (sinceMs === undefined ? 0 : clock.now() - sinceMs);
  return { onEvent, facts: { termMs, leaderId: () => leaderId } };
}

function recordOf(address: string | MemberAddress): MemberAddress {
  return typeof address === "string" ? { peer: address } : address;
}

/** The first entry of the log contains the members and their addresses. */
function founding(members: readonly (readonly [NodeId, MemberAddress])[]): Configuration {
  return {
    voters: members.map(([id]) => id),
    learners: [],
    records: members.map(([id, address]) => ({ id, address: encodeAddress(address) })),
  };
}
