// Finds the part of a cluster that stays slow: a disk, a link or the event loop. Adaptive timeouts
// keep such a cluster working, so an operator would otherwise see only slow calls.

import type { Condition, NodeStatus } from "../api.ts";
import type { NodeMonitor } from "./monitor.ts";

/** Yields the conditions of speed that this node measures, or that its followers report. */
export function* slowConditions(status: NodeStatus, monitor: NodeMonitor): Generator<Condition> {
  const { id, leaderId, electionBackoffMs } = status;
  const { heartbeatMs, electionTimeoutMs } = monitor.timing;
  const [minTimeoutMs] = electionTimeoutMs;
  for (const { id: member, slowWriteMs = 0 } of [status, ...status.peers]) {
    if (slowWriteMs < 2 * heartbeatMs) continue;
    const detail = `the disk of ${member} is slow: many writes take ${slowWriteMs} ms or more`;
    const condition = { code: "QUORATE_SLOW", reason: "disk", detail };
    yield member === id ? condition : { ...condition, peer: member };
  }
  for (const { id: peer } of status.peers) {
    const roundTripMs = Math.round(monitor.traffic.lastingRoundTripMs(peer));
    if (roundTripMs < minTimeoutMs) continue;
    const detail = `the link to ${peer} is slow: each round trip takes ${roundTripMs} ms or more`;
    yield { code: "QUORATE_SLOW", reason: "link", detail, peer };
  }
  const stallMs = monitor.measurements.repeatedStallMs();
  if (stallMs > 0) {
    const symptom = `it stalls repeatedly for ${stallMs} ms or more`;
    const detail = `the event loop of ${id} is slow: ${symptom}`;
    yield { code: "QUORATE_SLOW", reason: "eventLoop", detail };
  }
  if (leaderId === undefined && electionBackoffMs > 0) {
    const detail = `votes are slow: ${id} has extended its timeout by ${electionBackoffMs} ms`;
    yield { code: "QUORATE_SLOW", reason: "election", detail };
  }
}
