// A condition lasts, so the health of a node must list every condition that the node reports.
// The clusters of many tests check this rule, for whichever conditions their tests cause.

import { healthOf, type NodeEvent } from "../../src/index.ts";
import type { MonitoredNode } from "../../src/monitor/monitored-node.ts";

export class ListedConditions {
  /** Undefined until the node has started. */
  node: MonitoredNode | undefined;

  /** Fails the run with an unhandled error if the health lacks the condition of this event. */
  check(event: NodeEvent): void {
    if (event.type !== "condition") return;
    // The status must not be read in the middle of a turn.
    queueMicrotask(() => {
      if (this.node?.raft.currentStatus().state !== "running") return;
      if (healthOf(this.node).conditions.some(({ code }) => code === event.code)) return;
      throw new Error(`the health lacks the condition ${event.code}: ${event.detail}`);
    });
  }
}
