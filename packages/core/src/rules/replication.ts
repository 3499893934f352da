// Log replication by the leader: appends proposals, probes for the last matching position, streams entries. Thesis 3.5, 10.2.1.

import { advanceCommit } from "./commit.ts";
import { sizeOf } from "../state/log.ts";
import { requestLogRead } from "./log-reads.ts";
import type { AppendResponse } from "../data/message.ts";
import type { Progress } from "../state/progress.ts";
import type { IgnoredReason, ProposeResult } from "../data/ready.ts";
import type { Leader, Server } from "../state/server.ts";
import type { Entry, NodeId } from "../data/types.ts";

/** Appends a command to the leader's log. A refused command is never applied. */
export function proposeCommand(server: Server, data: Uint8Array): ProposeResult {
  const leader = server.role;
  if (leader.name !== "leader")
    return { accepted: false, reason: "notLeader", leaderId: server.leaderId };
  const { maxCommandBytes, maxUncommittedBytes } = server.options.limits;
  if (data.byteLength > maxCommandBytes)
    return { accepted: false, reason: "tooLarge", leaderId: server.id };
  if (leader.transfer !== undefined)
    return { accepted: false, reason: "transferring", leaderId: leader.transfer.to };
  const entry: Entry = {
    index: server.log.lastIndex + 1,
    term: server.term,
    kind: "command",
    data,
  };
  if (leader.uncommittedBytes + sizeOf(entry) > maxUncommittedBytes) {
    return { accepted: false, reason: "busy", leaderId: server.id };
  }
  server.append([entry]);
  leader.uncommittedBytes += sizeOf(entry);
  return { accepted: true, index: entry.index, term: entry.term };
}

/** Sends missing entries to every peer, as far as its window allows. Called once per turn, which batches proposals. */
export function replicate(server: Server, leader: Leader): void {
  for (const [peer, progress] of leader.peers) {
    while (
      progress.nextIndex <= server.log.lastIndex &&
      !progress.isPaused(server.options.limits)
    ) {
      sendEntries(server, peer, progress);
    }
  }
}

/**
 * Sends a new commit index to peers that have the whole log, so that they need not wait for the next entries or heartbeat.
 * Called once per turn.
 */
export function announceCommit(server: Server, leader: Leader): void {
  const { commitIndex } = server;
  if (commitIndex < server.log.lastIndex || server.now < server.pace.announceAt) return;
  for (const [to, progress] of leader.peers) {
    if (
      progress.sentCommit >= commitIndex ||
      progress.matchIndex < commitIndex ||
      progress.replacedForMs > 0
    )
      continue;
    progress.sentCommit = commitIndex;
    server.send({
      type: "heartbeatRequest",
      from: server.id,
      to,
      term: server.term,
      commitIndex,
      round: 0,
    });
  }
}

/**
 * Sends removed members the committed entry that removed them. Each gets one message, which may be lost. Members that miss it
 * learn of their removal when others refuse them. Not in the thesis, where removed members are not informed.
 */
export function dismissLeaving(server: Server, leader: Leader): void {
  if (leader.leaving.size === 0) return;
  for (const [peer, progress] of leader.leaving) {
    const { maxAppendBytes } = server.options.limits;
    const entries = server.log.slice(progress.nextIndex, server.commitIndex, maxAppendBytes);
    if (progress.mode === "replicate" && entries !== undefined)
      sendAppend(server, peer, progress, entries);
  }
  leader.leaving.clear();
}

function sendEntries(server: Server, peer: NodeId, progress: Progress): void {
  if (needsSnapshot(server, peer, progress)) return;
  const { maxAppendBytes } = server.options.limits;
  const entries = server.log.slice(progress.nextIndex, server.log.lastIndex, maxAppendBytes);
  if (entries === undefined) requestFromStorage(server, peer, progress);
  else sendAppend(server, peer, progress, entries);
}

/** Probes whether the position before nextIndex matches, without sending entries. */
export function sendEmptyAppend(server: Server, peer: NodeId, progress: Progress): void {
  if (progress.mode !== "snapshot" && !needsSnapshot(server, peer, progress))
    sendAppend(server, peer, progress, []);
}

/** Returns true if the peer needs compacted entries, and requests a snapshot for it. Thesis 5.3. */
function needsSnapshot(server: Server, peer: NodeId, progress: Progress): boolean {
  const { firstIndex } = server.log;
  if (progress.nextIndex >= firstIndex) return false;
  server.emit({ type: "peerBehindLog", peer, nextIndex: progress.nextIndex, firstIndex });
  server.output.snapshotNeeded.push(peer);
  progress.needsSnapshot();
  return true;
}

function sendAppend(
  server: Server,
  peer: NodeId,
  progress: Progress,
  entries: readonly Entry[],
): void {
  const prevLogIndex = progress.nextIndex - 1;
  const prevLogTerm = server.log.termAt(prevLogIndex);
  if (prevLogTerm === undefined) return;
  server.send({
    type: "appendRequest",
    from: server.id,
    to: peer,
    term: server.term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: server.commitIndex,
  });
  const bytes = entries.reduce((sum, entry) => sum + sizeOf(entry), 0);
  progress.sentCommit = Math.max(
    progress.sentCommit,
    Math.min(server.commitIndex, prevLogIndex + entries.length),
  );
  progress.onSent(prevLogIndex + entries.length, bytes);
}

/** Requests entries that are no longer in memory. They arrive later as an input. */
function requestFromStorage(server: Server, peer: NodeId, progress: Progress): void {
  progress.logReadPending = true;
  const range = { firstIndex: progress.nextIndex, lastIndex: server.log.lastIndex };
  const { maxAppendBytes: maxBytes } = server.options.limits;
  requestLogRead(server, { for: "peer", peer, term: server.term }, { ...range, maxBytes });
}

/** Sends entries that were read from storage, if the peer still needs them. */
export function onEntriesForPeer(
  server: Server,
  peer: NodeId,
  term: number,
  entries: readonly Entry[],
): void {
  if (server.role.name !== "leader" || server.term !== term) return;
  const progress = server.role.peers.get(peer);
  if (progress === undefined) return;
  progress.logReadPending = false;
  const isNext = entries[0]?.index === progress.nextIndex;
  if (isNext && !progress.isPaused(server.options.limits))
    sendAppend(server, peer, progress, entries);
}

/** Handles the response to an append request. Thesis 3.5. */
export function onAppendResponse(
  server: Server,
  leader: Leader,
  progress: Progress,
  message: AppendResponse,
): IgnoredReason | undefined {
  if (message.accepted) {
    if (message.matchIndex > server.log.lastIndex) return "malformed";
    if (progress.onAccepted(message.matchIndex)) advanceCommit(server, leader);
    return undefined;
  }
  // Both sides skip whole terms, so the number of probes is bounded by the number of terms, not of entries.
  const { hintIndex: index, hintTerm: term } = message;
  const isBehindLog = index < server.log.base.index;
  const resumeAfter = isBehindLog ? index : server.log.lastPositionAtMost({ index, term }).index;
  return progress.onRejected(message.prevLogIndex, resumeAfter) ? undefined : "staleResponse";
}
