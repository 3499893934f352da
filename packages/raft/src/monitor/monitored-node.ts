// Defines the parts of a node that are needed to compute its health and metrics.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { nodeOf } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { Condition, NodeStatus } from "../api.ts";
import type { NodeMonitor } from "./monitor.ts";

/** Anything with health and metrics: a `RaftNode`, a node returned by `start`, or a database. */
export type Monitorable<More = unknown> =
  | { currentStatus(): NodeStatus; readonly monitor: NodeMonitor }
  | MonitoredNode<More>
  | { readonly node: MonitoredNode<More> };

/** A node that wraps a `RaftNode`, such as the one returned by `start`. */
export type MonitoredNode<More = unknown> = {
  readonly raft: { currentStatus(): NodeStatus };
  readonly monitor: NodeMonitor;
  readonly machine?: { readonly diagnostics: MachineDiagnostics<More> };
};

/** Lets a state machine contribute to its node's health report and metrics. */
export type MachineDiagnostics<More = unknown> = {
  conditions(id: NodeId): Iterable<Condition>;
  /** Returns extra fields to include in the result of `healthOf`. */
  health(): More;
  metrics(): MetricTable;
};

export type Labels = Readonly<Record<string, string>>;

/** The value of a single counter or gauge series, or undefined to omit the series. */
type Reading = number | boolean | undefined;

/**
 * Maps each metric name to its help text and a function that reads its value. Metrics with names
 * ending in `_total` are counters, and all others are gauges.
 */
export type MetricTable = Readonly<
  Record<
    string,
    readonly [help: string, read: () => Reading | readonly (readonly [Labels, Reading])[]]
  >
>;

const nodeSchema: schema.Schema = schema.object({
  raft: schema.port("a RaftNode", "currentStatus"),
  monitor: schema.object({}),
});

/** Throws `QUORATE_ARGUMENT_INVALID` if the argument isn't a node or a database. */
export function monitoredNodeOf<More>(given: Monitorable<More>): MonitoredNode<More> {
  const found = nodeOf<{ readonly monitor: NodeMonitor }>(given);
  const isRaftNode = typeof Object(found).currentStatus === "function";
  const node = isRaftNode ? { raft: found, monitor: found.monitor } : found;
  checkArgument(nodeSchema, "node", node);
  // The cast is safe because the value was just validated.
  return node as MonitoredNode<More>;
}
