// Raft assumes that a server never loses its persistent state. A server that does gets a new
// incarnation, and its responses must not be combined with earlier ones. The first entry of a
// cluster records the incarnations of all initial members.

import { incarnationOf, isCurrentIncarnation } from "../data/configuration.ts";
import type { AppendResponse, HeartbeatResponse, SnapshotResponse } from "../data/message.ts";
import { Progress } from "../state/progress.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { Leader, Server } from "../state/server.ts";

export type FollowerResponse = HeartbeatResponse | AppendResponse | SnapshotResponse;

/**
 * Returns the progress that a response updates, or the reason to ignore it. A peer that was removed and added again may have
 * lost its disk in between, so responses to its earlier membership are ignored.
 */
export function progressFor(
  server: Server,
  leader: Leader,
  message: FollowerResponse,
): Progress | IgnoredReason {
  const { from: peer, incarnation } = message;
  const progress = leader.peers.get(peer);
  if (progress === undefined) return "unknownSender";
  if (!isCurrentIncarnation(server.configuration, peer, incarnation)) {
    recordMismatch(server, progress, message);
    return "incarnationMismatch";
  }
  if (message.type === "heartbeatResponse" && message.round <= progress.sinceRound)
    return "staleResponse";
  const isKnown =
    progress.incarnation === incarnation || incarnationOf(server.configuration, peer) !== undefined;
  const current = isKnown
    ? progress
    : progressOfNewIncarnation(server, leader, { message, progress });
  if (current === undefined) return "staleResponse";
  current.incarnation = incarnation;
  // The new incarnation was readmitted: clear the mismatch.
  if (current.mismatchedIncarnation === incarnation) current.mismatchedIncarnation = undefined;
  leader.peers.set(peer, current);
  return current;
}

/**
 * Returns new progress for a learner that changed its incarnation. It may do so because it does not vote. Only the response to a
 * heartbeat that is newer than all answered ones proves the current incarnation: others may be delayed ones of an earlier incarnation.
 */
function progressOfNewIncarnation(
  server: Server,
  leader: Leader,
  { message, progress }: { readonly message: FollowerResponse; readonly progress: Progress },
): Progress | undefined {
  if (message.type !== "heartbeatResponse" || message.round <= progress.confirmedRound)
    return undefined;
  if (message.round > leader.reads.lastRound) return undefined;
  if (progress.incarnation === undefined) return progress;
  return new Progress({
    nextIndex: server.log.lastIndex + 1,
    now: server.now,
    sinceRound: progress.confirmedRound,
  });
}

/**
 * Records a response with another incarnation than expected. It comes from the peer's new incarnation or is a delayed one from an
 * earlier incarnation, so the progress of the expected incarnation is kept until the new one is readmitted.
 */
function recordMismatch(
  server: Server,
  progress: Progress,
  { from: peer, incarnation }: FollowerResponse,
): void {
  if (incarnation === undefined) return;
  progress.mismatchSeenAt = server.now;
  if (progress.mismatchedIncarnation === incarnation) return;
  progress.mismatchedIncarnation = incarnation;
  server.emit({
    type: "incarnationChanged",
    peer,
    incarnation,
    expected: incarnationOf(server.configuration, peer),
  });
}
