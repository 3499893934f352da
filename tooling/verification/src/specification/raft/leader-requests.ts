// Validates the requests that a leader sends. The specification allows a leader to send at any
// time, so it can't predict exactly which requests the core will send. Instead, we check that each
// request is one that the specification permits.

import { isDeepStrictEqual } from "node:util";
import type { AppendRequest, HeartbeatRequest, Message } from "@quorate/core";
import type * as Spec from "./trace.ts";
import { describeEntry, toEntries, toIncarnation } from "./translate.ts";

export function isLeaderRequest({ type }: Message): boolean {
  return type === "appendRequest" || type === "heartbeatRequest" || type === "timeoutNow";
}

/**
 * Returns true if `request` is a leader request that the specification wouldn't have allowed in the
 * step that led to the given state.
 */
export function isForbidden(request: Message, { world }: Spec.State): boolean {
  if (!isLeaderRequest(request)) return false;
  const leader = world.servers.get(request.from);
  if (leader?.term !== request.term) return true;
  const handOvers = world.sent.filter(({ body }) => body.tag === "TimeoutNow");
  // A leader that commits its own removal steps down, but may still send requests in that step.
  if (leader.role.tag !== "Leader" && handOvers.length === 0) return true;
  if (request.type === "appendRequest") return !isAllowedAppend(request, leader);
  if (request.type === "heartbeatRequest") return !isAllowedHeartbeat(request, leader);
  return !handOvers.some(({ receiver }) => receiver === request.to);
}

/** Mirrors `sendAppend` in replication.qnt. */
function isAllowedAppend(request: AppendRequest, leader: Spec.Server): boolean {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const own = toEntries(leader.log).slice(prevLogIndex, prevLogIndex + entries.length);
  return (
    prevLogTerm === (leader.log[prevLogIndex - 1]?.term ?? 0) &&
    isDeepStrictEqual(entries.map(describeEntry), own.map(describeEntry)) &&
    leaderCommit <= leader.commitIndex
  );
}

/** Mirrors `sendHeartbeats` in replication.qnt. A round 0 heartbeat only announces a commit. */
function isAllowedHeartbeat(request: HeartbeatRequest, leader: Spec.Server): boolean {
  const { matchIndex = 0, incarnation = 0 } = leader.peers.get(request.to) ?? {};
  const namesDisk = request.matchIncarnation === toIncarnation(incarnation);
  if (request.commitIndex > 0 && !namesDisk) return false;
  const isLatestRound = request.round === 0 || request.round === leader.rounds.length;
  return isLatestRound && request.commitIndex <= Math.min(leader.commitIndex, matchIndex);
}
