// The parts of a node from which its health and its metrics are computed.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition, NodeStatus } from "../api.ts";
import type { NodeMonitor } from "./monitor.ts";

/** A node of `start`, or a `RaftNode` with the monitor that it was started with. */
export type MonitoredNode<More = unknown> = {
  readonly raft: { currentStatus(): NodeStatus };
  readonly monitor: NodeMonitor;
  readonly machine?: { readonly diagnostics: MachineDiagnostics<More> };
};

/** The additions of a state machine to the health and the metrics of its node. */
export type MachineDiagnostics<More = unknown> = {
  conditions(id: NodeId): Iterable<Condition>;
  /** Returns further fields for the result of `healthOf`. */
  health(): More;
  metrics(): MetricTable;
};

export type Labels = Readonly<Record<string, string>>;

/** The value of one series of a counter or a gauge. Undefined omits the series. */
type Reading = number | boolean | undefined;

/**
 * Metrics by name, each with its help text and a function that reads it. A metric whose name ends
 * in `_total` is a counter, and any other is a gauge.
 */
export type MetricTable = Readonly<
  Record<
    string,
    readonly [help: string, read: () => Reading | readonly (readonly [Labels, Reading])[]]
  >
>;

export const nodeSchema: schema.Schema = schema.object({
  raft: schema.port("a RaftNode", "currentStatus"),
  monitor: schema.object({}),
});
