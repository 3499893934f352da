// Runs one Raft core against a storage, a transport, a state machine and a clock.

export type { Configuration, MembershipChange, ServerRecord } from "@quorate/core";
export type { Advertised } from "./members/peers/addresses.ts";
export {
  AddressBook,
  decodeAddress,
  encodeAddress,
  type MemberAddress,
} from "./members/peers/addresses.ts";
export type * from "./api.ts";
export type { CloseHook, CloseOptions } from "./state/closing.ts";
export type { EphemeralNodeOptions } from "./ephemeral/options.ts";
export { formingPermission, type Permission } from "./members/forming/form-until.ts";
export type { Leaving } from "./members/hellos/hello.ts";
export { clusterIdInNotes } from "./members/identity/notes.ts";
export {
  clusterDataFromSnapshot,
  copyStores,
  readClusterData,
  writeNewCluster,
} from "./restore/new-cluster.ts";
export type { ClusterData, Founder, SnapshotSource, Stores } from "./restore/new-cluster.ts";
export type { PeerCalls } from "./raft/peer-calls.ts";
export type { PeersOptions } from "./members/peers/peer-options.ts";
export { RaftNode } from "./raft/raft-node.ts";
export { isInPlace } from "./members/changes/readiness.ts";
export type { ReplicatedState, StateSize } from "./state/replicated-state.ts";
export type { NodeLimits, RaftNodeOptions, RaftTuning } from "./raft/options.ts";
export type { StartNodeOptions } from "./options.ts";
export { startNode } from "./start-node.ts";
export type { StateCallOptions, StateNode } from "./state-node.ts";
export type { StateRaft } from "./state/state-raft.ts";
export {
  asStreaming,
  type StreamingStateMachine,
  withSnapshots,
} from "./raft/snapshots/streaming-machine.ts";
export type { AdapterModule, WorkerNodeOptions, WorkerOptions } from "./worker/options.ts";

export type { ElectionCompleted } from "./monitor/elections.ts";
export type { RecordedEvent } from "./monitor/event-history.ts";
export type { Notice } from "./monitor/event-kinds.ts";
export {
  type Health,
  healthOf,
  type MemberHealth,
  type MonitoredNode,
} from "./monitor/health.ts";
export type { Problem } from "./monitor/problem.ts";
export {
  metricsOf,
  type MetricTable,
  type MetricValues,
  registerMetrics,
} from "./monitor/metrics.ts";
export {
  type BrokerStatus,
  type LinkError,
  type MonitorOptions,
  NodeMonitor,
} from "./monitor/monitor.ts";
