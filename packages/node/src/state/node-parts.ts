// The components of a running node. `startNode` creates them, and they're shared by `StateNode`,
// the migration code and the leader reports.

import type { Clock, SnapshotStore, ConditionEvent, IncidentEvent } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { AddressBook, NodeMonitor } from "@quorate/raft";
import type { ReplicatedState } from "./replicated-state.ts";
import type { StateRaft } from "./state-raft.ts";

export type NodeParts = {
  readonly id: NodeId;
  readonly cluster: string;
  readonly raft: StateRaft;
  readonly machine: ReplicatedState;
  readonly addresses: AddressBook;
  readonly monitor: NodeMonitor;
  readonly snapshots: SnapshotStore | undefined;
  readonly peers: StateRaft["peerCalls"];
  readonly clock: Clock;
  /** Aborted when the node is closed or fails. If it failed, the abort reason is the error. */
  readonly ending: AbortController;
  readonly publish: Publish;
  readonly closeTimeoutMs: number;
};

/**
 * Sends an event to the monitor and `onEvent`. The event's hint defaults to the standard one for
 * its code.
 */
export type Publish = (event: ConditionEvent | IncidentEvent) => void;
