// The parts of a running node, which `startNode` creates. `StateNode`, the migrations and the
// leader's report all work on them.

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
  /** Returns milliseconds since 1970. */
  readonly wallClock: () => number;
  /** Aborted when the node is closed or has failed. After a failure, the reason is the error. */
  readonly ending: AbortController;
  readonly publish: Publish;
  readonly closeTimeoutMs: number;
};

/** Passes an event to the monitor and to `onEvent`, with the remedy of its code as a default. */
export type Publish = (event: ConditionEvent | IncidentEvent) => void;
