// Starts a member of a cluster with a replicated state.

import { QuorateError, systemClock, type Transport } from "@quorate/contracts";
import type { Configuration, NodeId } from "@quorate/core";
import { type CommandFailure, ReplicatedState, type State, type StateLimits } from "@quorate/state";
import { AddressBook, decodeAddress, encodeAddress, type MemberAddress } from "./addresses.ts";
import type { NodeEvent, RaftNodeOptions } from "./api.ts";
import { printCommandFailure, printProblem } from "./events.ts";
import { NodeMonitor } from "./monitor/monitor.ts";
import { checkStartOptions } from "./options.ts";
import { PeerCalls } from "./peer-calls.ts";
import { RaftNode } from "./raft-node.ts";
import { type Member, StateNode } from "./state-node.ts";

type SharedOption = "storage" | "snapshots" | "limits" | "raft" | "onEvent" | "clock" | "random";

/** The options of `startNode`. */
export type StartNodeOptions<S extends State> = Pick<
  RaftNodeOptions<never, unknown, unknown>,
  SharedOption
> & {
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
  /** Milliseconds since 1970, for the time that commands see. Default `Date.now`. */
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
  const {
    cluster,
    id,
    members,
    state,
    storage,
    stateLimits,
    snapshots,
    limits,
    raft: tuning,
  } = options;
  const { joins = false, addressesFrom = "log" } = options;
  const {
    onEvent = printProblem,
    clock = systemClock,
    random = Math.random,
    wallClock = Date.now,
  } = options;
  const { monitor = new NodeMonitor({ id, clock, wallClock }) } = options;
  const machine = new ReplicatedState(state, {
    ...(stateLimits !== undefined && { limits: stateLimits }),
    onCommandFailed: options.onCommandFailed ?? printCommandFailure,
  });
  // Members may call before the node is there to answer.
  const started = Promise.withResolvers<StateNode<S>>();
  const onCall = async (data: Uint8Array) => (await started.promise).answer(data);
  const known = new Map(
    Object.entries(members).map(([member, address]) => [member, recordOf(address)]),
  );
  const trustsLog = addressesFrom === "log";
  const transport =
    typeof options.transport === "function"
      ? options.transport(known.get(id)?.peer ?? "")
      : options.transport;
  const peers = new PeerCalls({ transport, clock, random, onCall });
  const ending = new AbortController();
  const leadership: Member["leadership"] = {};
  const raft = await (options.startRaft ?? RaftNode.start.bind(RaftNode))({
    clusterName: cluster,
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
    ...(tuning !== undefined && { raft: tuning }),
    onEvent: (event) => {
      if (event.type === "failed")
        ending.abort(new QuorateError({ ...event, message: event.detail }));
      if (event.type === "leaderChanged") leadership.leaderId = event.leaderId;
      if (event.type === "roleChanged") {
        leadership.sinceMs = event.role === "leader" ? clock.now() : undefined;
        machine.forgetProposedTime();
      }
      onEvent(event);
    },
  });
  const configuration = () => raft.currentStatus().configuration;
  const addresses = new AddressBook({ members: known, trustsLog, configuration });
  const onWarning = (warning: NodeEvent): void => {
    monitor.onEvent(warning);
    onEvent(warning);
  };
  const parts = {
    id,
    cluster,
    machine,
    raft,
    addresses,
    monitor,
    peers,
    clock,
    wallClock,
    leadership,
    ending,
  };
  const stateNode = new StateNode(state, { ...parts, snapshots: snapshots?.store, onWarning });
  started.resolve(stateNode);
  return stateNode;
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
