// Handles heartbeats and entries from a leader: checks its term, compares the log position, appends. Thesis 3.5, figure 3.1.

import { commitUpTo } from "./commit.ts";
import { incarnationOf } from "../data/configuration.ts";
import { moveToTerm } from "./election.ts";
import { promiseMsOf } from "../state/lease.ts";
import type { AppendRequest, HeartbeatRequest } from "../data/message.ts";
import { repeatReadRequest } from "./reads.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { Server } from "../state/server.ts";
import type { Entry, NodeId } from "../data/types.ts";

/** Handles a heartbeat: follows the leader, responds, and advances the commit index. Thesis 3.4. */
export function onHeartbeatRequest(
  server: Server,
  message: HeartbeatRequest,
): IgnoredReason | undefined {
  const { from, round } = message;
  const refusal = recognizeLeader(server, message);
  const isNotice = refusal === undefined && round === 0;
  if (refusal !== "malformed" && !isNotice) {
    // The response carries this server's term, so an old leader steps down. It must not confirm a round of the old term: the
    // same server may lead again in this term and count its rounds from 1.
    sendHeartbeatResponse(server, from, refusal === undefined ? round : 0);
  }
  if (refusal !== undefined) return refusal;
  repeatReadRequest(server);
  const { incarnation } = server.options;
  const isKnown =
    incarnation !== undefined && incarnationOf(server.configuration, server.id) === incarnation;
  if (isKnown && message.commitIndex > server.log.lastIndex) {
    // The commit index in a heartbeat never exceeds what this incarnation has acknowledged.
    return "lostEntries";
  }
  // The leader limits the index to the known match. If this log has lost its tail, it may still be shorter.
  commitUpTo(server, Math.min(message.commitIndex, server.log.lastIndex));
  return undefined;
}

function sendHeartbeatResponse(server: Server, to: NodeId, round: number): void {
  const promiseMs = promiseMsOf(server.options);
  const slowWriteMs = server.disk.slowWriteMs(server.now);
  server.send({
    type: "heartbeatResponse",
    from: server.id,
    to,
    term: server.term,
    round,
    ...(promiseMs > 0 && { promiseMs }),
    ...(slowWriteMs !== undefined && { slowWriteMs }),
  });
}

/** Appends entries if the position before them matches. Thesis figure 3.1 (AppendEntries RPC). */
export function onAppendRequest(server: Server, message: AppendRequest): IgnoredReason | undefined {
  const refusal = recognizeLeader(server, message);
  if (refusal === "olderTerm") reject(server, message);
  if (refusal !== undefined) return refusal;

  const prev = { index: message.prevLogIndex, term: message.prevLogTerm };
  // Compacted entries were committed, so a position before the base always matches.
  if (prev.index >= server.log.base.index && !server.log.contains(prev)) {
    const { from: leaderId, prevLogIndex, prevLogTerm } = message;
    server.emit({
      type: "appendRefused",
      leaderId,
      prevLogIndex,
      prevLogTerm,
      ownTerm: server.log.termAt(prev.index),
    });
    reject(server, message);
    return undefined;
  }
  const news = entriesToStore(server, message.entries);
  const first = news[0];
  if (first !== undefined && first.index <= server.commitIndex) return "contradictsCommitted";
  if (first !== undefined && first.index <= server.log.lastIndex)
    truncate(server, first.index, message.from);
  server.append(news);

  const verifiedIndex = prev.index + message.entries.length;
  commitUpTo(server, Math.min(message.leaderCommit, verifiedIndex));
  accept(server, message, verifiedIndex);
  return undefined;
}

/** Follows the sender if its term is current. Returns why not otherwise. Thesis 3.4. */
export function recognizeLeader(
  server: Server,
  { from, term, nextWithinMs }: Pick<HeartbeatRequest, "from" | "term" | "nextWithinMs">,
): IgnoredReason | undefined {
  if (term < server.term) return "olderTerm";
  if (term > server.term) moveToTerm(server, term);
  // Election Safety: a term has at most one leader.
  if (server.leaderId !== undefined && server.leaderId !== from) return "malformed";
  server.becomeFollower(from);
  server.failedOffers.delete(from);
  const sinceMs = server.now - (server.leaderContactAt ?? server.now);
  server.pace.onLeaderContact({ sinceMs, term, nextWithinMs }, server.now);
  server.leaderContactAt = server.now;
  server.restartElectionTimer();
  return undefined;
}

/**
 * Returns the entries from the first one that is missing here or has another term. A delayed message whose entries are all in
 * the log must not truncate what follows them. Thesis figure 3.1, steps 3 and 4.
 */
function entriesToStore(server: Server, entries: readonly Entry[]): readonly Entry[] {
  const firstNew = entries.findIndex(
    (entry) =>
      entry.index >= server.log.base.index && server.log.termAt(entry.index) !== entry.term,
  );
  return firstNew === -1 ? [] : entries.slice(firstNew);
}

function truncate(server: Server, fromIndex: number, leaderId: string): void {
  server.emit({ type: "entriesTruncated", fromIndex, lastIndex: server.log.lastIndex, leaderId });
  server.truncateFrom(fromIndex);
}

/** Acknowledges the leader's log up to `matchIndex` as soon as that is durable here. */
export function accept(
  server: Server,
  message: { readonly from: NodeId },
  matchIndex: number,
): void {
  server.sendWhenDurable({
    type: "appendResponse",
    from: server.id,
    to: message.from,
    term: server.term,
    accepted: true,
    matchIndex,
  });
}

/** Refuses with the last position that may match. Thesis 3.5, last paragraph. */
function reject(server: Server, { from, prevLogIndex, prevLogTerm }: AppendRequest): void {
  const hint = server.log.lastPositionAtMost({ index: prevLogIndex, term: prevLogTerm });
  const refusal = {
    accepted: false,
    prevLogIndex,
    hintIndex: hint.index,
    hintTerm: hint.term,
  } as const;
  server.sendWhenDurable({ type: "appendResponse", ...server.headerTo(from), ...refusal });
}
