// The interface between the HTTP layer and the node, so that the HTTP layer is tested without sockets and without Raft.

import type { AddressBook, MonitoredNode, NodeStatus, RaftNode, StateNode } from "@quorate/node";
import type { Call, CallResult, State } from "@quorate/state";
import type { EventStreams } from "./http/event-streams.ts";

/** The part of a node that answers requests. */
export type ServiceNode = Pick<StateNode<State>, "propose" | "takeSnapshot" | "openSnapshot" | "writeRefusals"> &
  Pick<RaftNode<Call, unknown, CallResult>, "query" | "changeMembership" | "transferLeadership"> & {
    currentStatus(): NodeStatus;
  };

/** One node's service: the node, its state, and the addresses of the cluster. */
export type Service = {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Where the members are. */
  readonly addresses: Pick<AddressBook, "of">;
  /** The version of the program, if it has one. */
  readonly version: string | undefined;
  readonly node: ServiceNode;
  readonly monitored: MonitoredNode;
  /** Returns why this node does not take part in the cluster, or why there is no leader; undefined without a problem. */
  explain(): string | undefined;
  /** How long ago the entry at this index was committed, in ms; undefined if that is not known. Only while leading. */
  committedMsAgo(index: number): number | undefined;
  /** Watches over HTTP. */
  readonly events: EventStreams;
  /** The state's hash. */
  stateHash(): string;
  /** Explains a refusal of a command to people; undefined if the state does not know the code. */
  describeRefusal(code: string, facts: unknown): string | undefined;
  /** Whether the node is shutting down. */
  isDraining(): boolean;
  /** Called with every error that is a defect of the service. */
  onDefect(error: unknown): void;
};
