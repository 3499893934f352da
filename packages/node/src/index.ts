// Runs one Raft core against a storage, a transport, a state machine and a clock.

export type { Configuration, MembershipChange, ServerRecord } from "@quorate/core";
export type { PeerAddress } from "./api.ts";
export { AddressBook } from "./addresses.ts";
export { decodeAddress, encodeAddress } from "./addresses.ts";
export type { MemberAddress } from "./addresses.ts";
export type {
  CallOptions,
  Changed,
  ChangeOptions,
  Consistency,
  LogPosition,
  NodeEvent,
  NodeFailed,
  NodeLimits,
  IncomingSnapshot,
  NodeStatus,
  NodeWarning,
  Proposed,
  Queried,
  QueryOptions,
  RaftNodeOptions,
  RaftTuning,
  SnapshotOptions,
  SnapshotOutrun,
  SnapshotPostponed,
  SpaceChanged,
  Transferred,
} from "./api.ts";
export { beginFromSnapshot, copyStores, readBeginning, writeNewCluster } from "./new-cluster.ts";
export type { Beginning, Founder, SnapshotSource, Stores } from "./new-cluster.ts";
export { startNode } from "./start-node.ts";
export type { StartNodeOptions } from "./start-node.ts";
export type { StateCallOptions, StateNode } from "./state-node.ts";
export { RaftNode } from "./raft-node.ts";

export type { ElectionCompleted } from "./monitor/elections.ts";
export type { RecordedEvent } from "./monitor/event-history.ts";
export type { Notice } from "./monitor/event-kinds.ts";
export { healthOf } from "./monitor/health.ts";
export type { Health, MemberHealth, MonitoredNode, Problem } from "./monitor/health.ts";
export { metricsOf, registerMetrics } from "./monitor/metrics.ts";
export type { MetricTable, MetricValues } from "./monitor/metrics.ts";
export { NodeMonitor } from "./monitor/monitor.ts";
export type { BrokerStatus, LinkError, MonitorOptions } from "./monitor/monitor.ts";
