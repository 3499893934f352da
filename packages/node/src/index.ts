// Runs a member of a Raft cluster inside your program. Begin with `startNode`, or with
// `RaftNode.start` if you have a state machine of your own.

// A member with a replicated state
export { startNode } from "./start-node.ts";
export type { CloseHook, CloseOptions } from "./state/closing.ts";
export type { EphemeralNodeOptions } from "./ephemeral/options.ts";
export type { StartNodeOptions } from "./options.ts";
export type { StateCallOptions, StateNode } from "./state-node.ts";
export type { StateRaft } from "./state/state-raft.ts";
export type { AdapterModule, WorkerNodeOptions, WorkerOptions } from "./worker/options.ts";

// A member with a state machine of your own
export { RaftNode } from "./raft/raft-node.ts";
export type { RaftNodeOptions } from "./raft/options.ts";
export type { NodeLimits, RaftTuning } from "./raft/core-options.ts";
export {
  asStreaming,
  type SnapshotParts,
  type StreamingStateMachine,
  withSnapshots,
} from "./raft/snapshots/streaming-machine.ts";

// Options and results of calls, events and the status
export type { Configuration, MembershipChange, ServerRecord } from "@quorate/core";
export type * from "./api.ts";

// Members and their addresses
export type { Advertised } from "./members/peers/addresses.ts";
export {
  type AddressBook,
  encodeAddress,
  type MemberAddress,
} from "./members/peers/addresses.ts";
export type { Leaving } from "./members/hellos/hello.ts";
export type { PeersOptions } from "./members/peers/peer-options.ts";

// Tools for the stores of stopped servers
export {
  clusterDataFromSnapshot,
  copyStores,
  readClusterData,
  writeNewCluster,
} from "./restore/new-cluster.ts";
export type { ClusterData, Founder, SnapshotSource, Stores } from "./restore/new-cluster.ts";

// Events, health and metrics
export type { DatabaseStatus } from "./monitor/database-status.ts";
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
} from "./monitor/links.ts";
export {
  type MonitorOptions,
  NodeMonitor,
} from "./monitor/monitor.ts";
