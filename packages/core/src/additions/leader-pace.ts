// An idle leader sends fewer heartbeats, which is not in the thesis. Each heartbeat announces when
// the next one follows, and the followers wait that much longer. Most of them request no response:
// followers must notice a failed leader quickly, but an idle leader needs nothing from them.

import type { Leader, Server } from "../state/server.ts";

/** A leader is idle after this many heartbeats without entries or reads. */
const HEARTBEATS_UNTIL_IDLE = 10;
/** An idle leader sends one heartbeat in place of this many. */
const IDLE_SLOWDOWN = 5;
/** An idle leader requests a response to one of this many heartbeats. */
const HEARTBEATS_PER_ROUND = 4;

/** Records that a leader has work to do. An idle leader returns to the usual heartbeats at once. */
export function wake(server: Server, leader: Leader): void {
  if (!server.options.timing.adaptive) return;
  if (isIdle(server, leader)) leader.heartbeatDue = Math.min(leader.heartbeatDue, server.now);
  leader.activeAt = server.now;
}

/** Records the start of a heartbeat round. Returns the longest time until the next heartbeat. */
export function planNextHeartbeat(server: Server, leader: Leader): number {
  const { heartbeatMs } = server.options.timing;
  // An idle leader also repeats its round at the usual rate, until all peers have responded.
  leader.heartbeatDue = server.now + heartbeatMs;
  if (!isIdle(server, leader)) return heartbeatMs;
  leader.idleAt = server.now;
  return idleIntervalMs(server);
}

/** Postpones the next heartbeat of an idle leader when the last peer has responded to its round. */
export function restIfConfirmed(server: Server, leader: Leader): void {
  if (!isResting(server, leader)) return;
  restUntil(leader, Math.max(leader.heartbeatDue, leader.idleAt + idleIntervalMs(server)));
}

/** Sends heartbeats that request no response. Returns false if a round is due instead. */
export function sendIdleHeartbeats(server: Server, leader: Leader): boolean {
  const intervalMs = idleIntervalMs(server);
  const isRoundDue = server.now - leader.idleAt > (HEARTBEATS_PER_ROUND - 0.5) * intervalMs;
  // A leader that was paused may have been replaced, and must find that out.
  const wasPaused = server.now - leader.heartbeatDue > server.options.timing.heartbeatMs;
  if (isRoundDue || wasPaused || !isResting(server, leader)) return false;
  restUntil(leader, server.now + intervalMs);
  const nextWithinMs = Math.ceil(intervalMs + server.extensionMs);
  for (const to of leader.peers.keys()) {
    // The last round has carried the commit index.
    const header = server.headerTo(to);
    server.send({ type: "heartbeatRequest", ...header, commitIndex: 0, round: 0, nextWithinMs });
  }
  return true;
}

function restUntil(leader: Leader, dueAt: number): void {
  leader.heartbeatDue = dueAt;
  leader.restMs = Math.ceil(dueAt - leader.idleAt);
}

function idleIntervalMs({ options }: Server): number {
  return IDLE_SLOWDOWN * options.timing.heartbeatMs;
}

/** A lease is renewed by heartbeats, so a leader that answers lease reads is never idle. */
function isIdle({ options, now }: Server, leader: Leader): boolean {
  const { adaptive, heartbeatMs } = options.timing;
  if (!adaptive || options.reads.lease) return false;
  return now - leader.activeAt >= HEARTBEATS_UNTIL_IDLE * heartbeatMs;
}

/** True if every peer has responded to the round that announced the slower heartbeats. */
function isResting(server: Server, leader: Leader): boolean {
  if (!isIdle(server, leader) || leader.idleAt < leader.activeAt) return false;
  const { lastRound } = leader.reads;
  return [...leader.peers.values()].every(({ confirmedRound }) => confirmedRound === lastRound);
}
