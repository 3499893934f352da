// Starts a member of a cluster with a replicated state.

import { QuorateError, systemClock, type Transport } from "@quorate/contracts";
import type { Configuration, NodeId } from "@quorate/core";
import { type CommandFailure, ReplicatedState, type State, type StateLimits } from "@quorate/state";
import { AddressBook, decodeAddress, encodeAddress, type MemberAddress } from "./addresses.ts";
import type { RaftNodeOptions } from "./api.ts";
import { printCommandFailure, printProblem } from "./events.ts";
import { NodeMonitor } from "./monitor/monitor.ts";
import { checkStartOptions } from "./options.ts";
import { RaftNode } from "./raft-node.ts";
import { type Member, StateNode } from "./state-node.ts";

type SharedOption =
  | "formUntil"
  | "storage"
  | "snapshots"
  | "limits"
  | "raft"
  | "onEvent"
  | "clock"
  | "random";

/** The options of `startNode`. */
export type StartNodeOptions<S extends State> = Pick<
  RaftNodeOptions<never, unknown, unknown>,
  SharedOption
> & {
  /** A label. Servers with another name are refused, and so are servers with another cluster id. */
  readonly cluster: string;
  /** The name of this member. */
  readonly id: NodeId;
  /**
   * This member and the others, with their addresses. A string is the address for the other
   * members. If all of them are empty and list the same members, they form a cluster. From then on,
   * the log decides who is a member, and the list may change at any start. A member that is to be
   * added (`raft.changeMembership`) lists itself and the members of the running cluster.
   */
  readonly members: Readonly<Record<NodeId, string | MemberAddress>>;
  /** The definitions by name. All members have the same ones, except while they are being updated. */
  readonly state: S;
  /** A transport, or a function that makes one from this member's address. */
  readonly transport: Transport | ((address: string) => Transport);
  /** Limits of the state. Those of the leader apply. */
  readonly stateLimits?: Partial<StateLimits>;
  /**
   * Called on every member with the error that a command threw; its caller gets the code `QUORATE_COMMAND_FAILED`. Must not throw.
   * Default: prints it.
   */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
  /** Records events and measurements. Pass one to subscribe to it before the start. Default: a new one. */
  readonly monitor?: NodeMonitor;
  /**
   * Milliseconds since 1970, for the time that commands see and for `formUntil`. Default
   * `Date.now`.
   */
  readonly wallClock?: () => number;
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
export async function startNode<S extends State>(
  options: StartNodeOptions<S>,
): Promise<StateNode<S>> {
  checkStartOptions(options);
  const { cluster, id, state, stateLimits, snapshots } = options;
  const { onEvent = printProblem, clock = systemClock, wallClock = Date.now } = options;
  const { monitor = new NodeMonitor({ id, clock, wallClock }) } = options;
  const machine = new ReplicatedState(state, {
    ...(stateLimits !== undefined && { limits: stateLimits }),
    onCommandFailed: options.onCommandFailed ?? printCommandFailure,
  });
  const listed = new Map(
    Object.entries(options.members).map(([member, address]) => [member, recordOf(address)]),
  );
  // Members may call before the node is there to answer.
  const started = Promise.withResolvers<StateNode<S>>();
  const ending = new AbortController();
  const leadership: Member["leadership"] = {};
  const raft = await (options.startRaft ?? RaftNode.start.bind(RaftNode))({
    ...raftOptionsOf(options, listed),
    stateMachine: machine,
    monitor,
    clock,
    wallClock,
    onCall: async (data) => (await started.promise).answer(data),
    onEvent: (event) => {
      if (event.type === "failed") {
        ending.abort(new QuorateError({ ...event, message: event.detail }));
      }
      if (event.type === "leaderChanged") leadership.leaderId = event.leaderId;
      if (event.type === "roleChanged") {
        leadership.sinceMs = event.role === "leader" ? clock.now() : undefined;
        machine.forgetProposedTime();
      }
      onEvent(event);
    },
  });
  const configuration = () => raft.currentStatus().configuration;
  const stateNode = new StateNode(state, {
    id,
    cluster,
    machine,
    raft,
    addresses: new AddressBook({ id, members: listed, configuration }),
    monitor,
    peers: raft.peerCalls,
    clock,
    wallClock,
    leadership,
    ending,
    snapshots: snapshots?.store,
    onWarning: (warning) => {
      monitor.onEvent(warning);
      onEvent(warning);
    },
  });
  started.resolve(stateNode);
  return stateNode;
}

/** Returns the options of `RaftNode.start` that follow directly from those of `startNode`. */
function raftOptionsOf<S extends State>(
  options: StartNodeOptions<S>,
  listed: ReadonlyMap<NodeId, MemberAddress>,
) {
  const { id, transport, formUntil, storage, snapshots, limits, raft, random } = options;
  return {
    clusterName: options.cluster,
    nodeId: id,
    configuration: configurationOf([...listed]),
    formUntil,
    peerAddress: (address: string) => decodeAddress(address)?.peer,
    storage,
    transport: typeof transport === "function" ? transport(listed.get(id)?.peer ?? "") : transport,
    ...(snapshots !== undefined && { snapshots }),
    ...(limits !== undefined && { limits }),
    ...(raft !== undefined && { raft }),
    ...(random !== undefined && { random }),
  };
}

function recordOf(address: string | MemberAddress): MemberAddress {
  return typeof address === "string" ? { peer: address } : address;
}

function configurationOf(members: readonly (readonly [NodeId, MemberAddress])[]): Configuration {
  return {
    voters: members.map(([id]) => id),
    learners: [],
    records: members.map(([id, address]) => ({ id, address: encodeAddress(address) })),
  };
}
