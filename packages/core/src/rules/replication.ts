// Log replication. Thesis 3.5, with the batching and pipelining of 10.2.
//
// The leader appends a command to its log and sends it to its peers, together with the index and
// term of the entry before it. A follower accepts entries only if its log contains that previous
// entry. By induction, two logs that share an entry are identical up to it (Log Matching).
//
// Example: S1 led term 1 and has [a, b]. S2 leads term 2 with [a, c, d]. If S1 compared only the
// index, it would append d and apply b where S2 applies c. But the terms of b and c differ, so S1
// rejects d. S2 goes back one entry, and S1 replaces b.
//
// The file follows an entry from the proposal to the follower's log, and the response back.

import type { AppendRequest, AppendResponse, HeartbeatRequest } from "../data/message.ts";
import type { IgnoredReason, ProposeResult } from "../data/ready.ts";
import type { Entry, NodeId } from "../data/types.ts";
import { entriesWithin, sizeOf } from "../state/log.ts";
import type { Progress } from "../state/progress.ts";
import type { Leader } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { advanceCommit, commitUpTo } from "./commit.ts";
import { requestLogRead } from "./log-reads.ts";

/** Appends a command to the leader's log. A rejected command is never applied. */
export function proposeCommand(server: Server, data: Uint8Array): ProposeResult {
  const leader = server.role;
  if (leader.name !== "leader") {
    return { accepted: false, reason: "notLeader", leaderId: server.leaderId };
  }
  const { maxCommandBytes, maxUncommittedBytes } = server.options.limits;
  if (data.byteLength > maxCommandBytes) {
    return { accepted: false, reason: "tooLarge", leaderId: server.id };
  }
  if (leader.transfer !== undefined) {
    return { accepted: false, reason: "transferring", leaderId: leader.transfer.to };
  }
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

/**
 * Sends each peer the entries that it lacks, within the limits for unacknowledged messages. Called
 * once per turn, so the proposals of that turn share their messages.
 */
export function replicate(server: Server, leader: Leader): void {
  const { log, options } = server;
  for (const [peer, progress] of leader.peers) {
    while (progress.nextIndex <= log.lastIndex && !progress.isPaused(options.limits)) {
      sendEntries(server, peer, progress);
    }
  }
}

function sendEntries(server: Server, peer: NodeId, progress: Progress): void {
  if (requestSnapshotIfBehind(server, peer, progress)) return;
  const { maxAppendBytes } = server.options.limits;
  const lastIndex = progress.lastIndexToSend(server.log.lastIndex);
  const entries = server.log.slice(progress.nextIndex, lastIndex, maxAppendBytes);
  if (entries === undefined) requestFromStorage(server, peer, progress);
  else sendAppend(server, peer, progress, entries);
}

/** Sends `entries`, which begin at the peer's nextIndex. */
export function sendAppend(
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
  const lastIndex = prevLogIndex + entries.length;
  const bytes = entries.reduce((sum, entry) => sum + sizeOf(entry), 0);
  progress.sentCommit = Math.max(progress.sentCommit, Math.min(server.commitIndex, lastIndex));
  progress.onSent(lastIndex, bytes);
}

/** Appends entries if the log contains their predecessor. Thesis figure 3.1 (AppendEntries RPC). */
export function onAppendRequest(server: Server, message: AppendRequest): IgnoredReason | undefined {
  // Step 1: reject a leader of an older term.
  const rejection = recognizeLeader(server, message);
  if (rejection === "olderTerm") reject(server, message);
  if (rejection !== undefined) return rejection;

  // Step 2: the consistency check. Compacted entries were committed, so they always match.
  const prev = { index: message.prevLogIndex, term: message.prevLogTerm };
  if (prev.index >= server.log.base.index && !server.log.contains(prev)) {
    reportMismatch(server, message);
    reject(server, message);
    return undefined;
  }

  // Steps 3 and 4: delete conflicting entries, and append the new entries.
  const newEntries = entriesToStore(server, message.entries);
  const first = newEntries[0];
  if (first !== undefined) {
    if (first.index <= server.commitIndex) return "contradictsCommitted";
    if (first.index <= server.log.lastIndex) truncate(server, first.index, message.from);
  }
  server.append(newEntries);

  // Step 5: commit only what this message has verified. Later entries may be from an old leader.
  const verifiedIndex = prev.index + message.entries.length;
  commitUpTo(server, Math.min(message.leaderCommit, verifiedIndex));
  acknowledge(server, message.from, verifiedIndex);
  return undefined;
}

/** Follows the sender if its term is current, or returns why it is not the leader. Thesis 3.4. */
export function recognizeLeader(
  server: Server,
  message: Pick<HeartbeatRequest, "from" | "term" | "nextWithinMs">,
): IgnoredReason | undefined {
  const { from, term } = message;
  if (term < server.term) return "olderTerm";
  if (term > server.term) server.adoptTerm(term);
  // A term has at most one leader (Election Safety), so a second sender cannot be a correct server.
  if (server.leaderId !== undefined && server.leaderId !== from) return "malformed";
  server.becomeFollower(from);
  server.failedOffers.forget(from);
  server.adaptive.onLeaderContact(server, message);
  server.leaderContactAt = server.now;
  server.restartElectionTimer();
  return undefined;
}

/**
 * Returns the entries from the first entry that is missing here or has another term. A delayed
 * message whose entries are all in the log must not truncate the entries after them.
 */
function entriesToStore(server: Server, entries: readonly Entry[]): readonly Entry[] {
  const firstNew = entries.findIndex(
    (entry) =>
      entry.index >= server.log.base.index && server.log.termAt(entry.index) !== entry.term,
  );
  return firstNew === -1 ? [] : entries.slice(firstNew);
}

function truncate(server: Server, fromIndex: number, leaderId: NodeId): void {
  server.emit({ type: "entriesTruncated", fromIndex, lastIndex: server.log.lastIndex, leaderId });
  server.truncateFrom(fromIndex);
}

/** Acknowledges the leader's log up to `matchIndex` as soon as that part is durable here. */
export function acknowledge(server: Server, leaderId: NodeId, matchIndex: number): void {
  const { holderId } = server.lease;
  server.sendWhenDurable({
    type: "appendResponse",
    from: server.id,
    to: leaderId,
    term: server.term,
    accepted: true,
    matchIndex,
    ...(holderId !== undefined && { holderId }),
  });
}

/** Rejects a request, and names the last position that may match. Thesis 3.5, last paragraph. */
function reject(server: Server, { from, prevLogIndex, prevLogTerm }: AppendRequest): void {
  const hint = server.log.lastPositionAtMost({ index: prevLogIndex, term: prevLogTerm });
  server.sendWhenDurable({
    type: "appendResponse",
    ...server.headerTo(from),
    accepted: false,
    prevLogIndex,
    hintIndex: hint.index,
    hintTerm: hint.term,
  });
}

function reportMismatch(server: Server, { from, prevLogIndex, prevLogTerm }: AppendRequest): void {
  const ownTerm = server.log.termAt(prevLogIndex);
  server.emit({ type: "appendRejected", leaderId: from, prevLogIndex, prevLogTerm, ownTerm });
}

/** Advances the peer's matchIndex, or moves its nextIndex back after a rejection. Thesis 3.5. */
export function onAppendResponse(
  server: Server,
  leader: Leader,
  progress: Progress,
  message: AppendResponse,
): IgnoredReason | undefined {
  if (message.accepted) {
    if (message.matchIndex > server.log.lastIndex) return "malformed";
    leader.leases.onAcknowledged(message);
    if (progress.onAccepted(message.matchIndex)) advanceCommit(server, leader);
    return undefined;
  }
  // Both sides skip whole terms, so the number of probes grows with the terms, not with the
  // entries.
  const { hintIndex: index, hintTerm: term } = message;
  const isBehindLog = index < server.log.base.index;
  const resumeAfter = isBehindLog ? index : server.log.lastPositionAtMost({ index, term }).index;
  return progress.onRejected(message.prevLogIndex, resumeAfter) ? undefined : "staleResponse";
}

// Peers that are behind.

/** Probes whether the position before nextIndex matches, without sending entries. */
export function sendEmptyAppend(server: Server, peer: NodeId, progress: Progress): void {
  if (progress.mode === "snapshot" || requestSnapshotIfBehind(server, peer, progress)) return;
  sendAppend(server, peer, progress, []);
}

/** Requests a snapshot and returns true if the peer needs compacted entries. Thesis 5.1. */
function requestSnapshotIfBehind(server: Server, peer: NodeId, progress: Progress): boolean {
  const { firstIndex } = server.log;
  if (progress.nextIndex >= firstIndex) return false;
  server.emit({ type: "peerBehindLog", peer, nextIndex: progress.nextIndex, firstIndex });
  server.output.snapshotNeeded.push(peer);
  progress.awaitSnapshot();
  return true;
}

/** Requests entries that are no longer in memory. They arrive later in {@link onEntriesForPeer}. */
function requestFromStorage(server: Server, peer: NodeId, progress: Progress): void {
  progress.logReadPending = true;
  const lastIndex = progress.lastIndexToSend(server.log.lastIndex);
  const range = { firstIndex: progress.nextIndex, lastIndex };
  const { maxAppendBytes: maxBytes } = server.options.limits;
  requestLogRead(server, { for: "peer", peer, term: server.term }, { ...range, maxBytes });
}

/** Sends entries that were read from storage in `term`, if the peer still needs them. */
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
  if (!isNext || progress.isPaused(server.options.limits)) return;
  // A storage counts only the data of entries. Thousands of tiny entries would make a message that
  // the transport rejects, at every attempt, and the peer would never catch up.
  const range = { start: 0, end: entries.length, maxBytes: server.options.limits.maxAppendBytes };
  sendAppend(server, peer, progress, entriesWithin(entries, range));
}
