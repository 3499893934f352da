// Finds the part of a cluster that stays slow: a disk, a link or the event loop. Adaptive timeouts
// keep such a cluster working, so an operator would otherwise see only slow calls.

import type { Condition, NodeStatus } from "../api.ts";
import type { NodeMonitor } from "./monitor.ts";

/** Yields the conditions of speed that this node measures, or that its followers report. */
export function* slowConditions(status: NodeStatus, monitor: NodeMonitor): Generator<Condition> {
  const { id, leaderId, electionBackoffMs, slowWriteMs = 0 } = status;
  const { isLoopLate } = monitor.traffic;
  const hasSlowWrites = slowWriteMs >= 2 * monitor.timing.heartbeatMs;
  if (hasSlowWrites && !isLoopLate) {
    const detail = `the disk of ${id} is slow: many writes take ${slowWriteMs} ms or more`;
    yield { code: "QUORATE_SLOW", reason: "disk", detail };
  }
  const stallMs = monitor.measurements.repeatedStallMs();
  if (stallMs > 0 || (hasSlowWrites && isLoopLate)) {
    const symptom =
      stallMs > 0
        ? `it stalls repeatedly for ${stallMs} ms or more`
        : `it makes many writes take ${slowWriteMs} ms or more`;
    const detail = `the event loop of ${id} is slow: ${symptom}`;
    yield { code: "QUORATE_SLOW", reason: "eventLoop", detail };
  } else {
    // A slow event loop would make every link look slow.
    yield* slowLinks(status, monitor);
  }
  yield* slowFollowers(status, monitor);
  if (leaderId === undefined && electionBackoffMs > 0) {
    const detail = `votes are slow: ${id} has extended its timeout by ${electionBackoffMs} ms`;
    yield { code: "QUORATE_SLOW", reason: "election", detail };
  }
}

function* slowLinks({ peers }: NodeStatus, monitor: NodeMonitor): Generator<Condition> {
  const [minTimeoutMs] = monitor.timing.electionTimeoutMs;
  for (const { id: peer } of peers) {
    const roundTripMs = Math.round(monitor.traffic.lastingRoundTripMs(peer));
    if (roundTripMs < minTimeoutMs) continue;
    const detail = `the link to ${peer} is slow: each round trip takes ${roundTripMs} ms or more`;
    yield { code: "QUORATE_SLOW", reason: "link", detail, peer };
  }
}

/** A follower reports only the duration of its writes, and not the cause. */
function* slowFollowers({ peers }: NodeStatus, monitor: NodeMonitor): Generator<Condition> {
  for (const { id: peer, slowWriteMs = 0 } of peers) {
    if (slowWriteMs < 2 * monitor.timing.heartbeatMs) continue;
    const detail = `${peer} is slow: many of its writes take ${slowWriteMs} ms or more`;
    const hint = "See the conditions of that node, which tell its disk from its CPU.";
    yield { code: "QUORATE_SLOW", reason: "disk", detail, hint, peer };
  }
}
