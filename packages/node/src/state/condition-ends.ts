// Reports the end of each condition whose beginning was an event. Otherwise the last line of a log
// would be a warning, long after the disk or the archive works again.
//
// Many parts of a node begin conditions, and all of them appear in its health. So this file
// compares the events with the health, and no part can forget to report an end.

import { healthOf, type MonitoredNode, type NodeEvent } from "@quorate/raft";

const CHECK_EVERY_MS = 1000;

export function reportConditionEnds(
  node: MonitoredNode,
  onEvent: (event: NodeEvent) => void,
): void {
  const { monitor } = node;
  const begunCodes = new Set<string>();
  let lastSequence = 0;
  let nextCheckMs = Number.NEGATIVE_INFINITY;

  function check(): void {
    for (const event of monitor.history.after(lastSequence)) {
      lastSequence = event.sequence;
      if (event.type === "condition" && event.until !== "restart") begunCodes.add(event.code);
    }
    if (begunCodes.size === 0 || node.raft.currentStatus().state !== "running") return;
    const current = new Set(healthOf(node).conditions.map(({ code }) => code));
    // Otherwise the expiry of a certificate would be logged like its renewal.
    if (current.has("QUORATE_CERTIFICATE_EXPIRED")) current.add("QUORATE_CERTIFICATE_EXPIRING");
    for (const code of begunCodes) {
      if (current.has(code)) continue;
      begunCodes.delete(code);
      const event = { type: "conditionEnded", code } as const;
      monitor.onEvent(event);
      onEvent(event);
    }
  }

  monitor.afterTurn = (nowMs) => {
    if (nowMs < nextCheckMs) return;
    nextCheckMs = nowMs + CHECK_EVERY_MS;
    check();
  };
}
