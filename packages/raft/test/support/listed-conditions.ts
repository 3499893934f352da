// Checks that every condition a node emits as an event also appears in its health report, since
// conditions stay active until they're resolved. Many test clusters run this check, so it covers
// whichever conditions their tests trigger.

import { healthOf, type NodeEvent } from "../../src/index.ts";
import type { MonitoredNode } from "../../src/monitor/monitored-node.ts";

export class ListedConditions {
  /** The node to check, or undefined until it has started. */
  node: MonitoredNode | undefined;

  /**
   * Fails the test run with an unhandled error if the event is a condition that's missing from the
   * health report.
   */
  check(event: NodeEvent): void {
    if (event.type !== "condition") return;
    // Defer the check, because it isn't safe to read the node's status in the middle of a turn.
    queueMicrotask(() => {
      if (this.node?.raft.currentStatus().state !== "running") return;
      if (healthOf(this.node).conditions.some(({ code }) => code === event.code)) return;
      throw new Error(`the health lacks the condition ${event.code}: ${event.detail}`);
    });
  }
}
