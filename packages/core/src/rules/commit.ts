// The commit rule, and how committed entries reach the state machine. Thesis 3.5, 3.6.2.
//
// An entry is committed when it is durable on a majority AND belongs to the leader's own term. All
// entries before it are then committed too. A majority alone is not enough (figure 3.7):
//
// 1. S1 leads term 2, copies entry 2 to S2, and crashes.
// 2. S5 leads term 3, appends a different entry 2 to its own log, and crashes.
// 3. S1 leads term 4 and copies its entry 2 to S3. Three of five servers now have that entry.
// 4. S1 crashes. S5 can still win, because its last term, 3, is later than that of S2, S3 and S4.
//    It overwrites entry 2 on all of them.
//
// So S1 must not commit entry 2 in step 3. Once an entry of term 4 is on a majority, S5 cannot win.

import { isReplaced } from "../additions/incarnations.ts";
import { assert, required } from "../data/errors.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { ProposalStatus } from "../data/ready.ts";
import type { Entry, EntryId } from "../data/types.ts";
import { sizeOf } from "../state/log.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { isReadingForApply, requestLogRead } from "./log-reads.ts";

/**
 * Commits the last entry that a majority has stored, if it belongs to the leader's term. Leases for
 * reads can delay that by a few milliseconds.
 */
export function advanceCommit(server: Server, leader: Leader): void {
  const stored = storedByMajority(server, leader);
  for (const peer of leader.peers.values()) peer.lag.update(server.now, peer.matchIndex, stored);
  const index = leader.leases.limitCommit(server, stored);
  if (index <= server.commitIndex || server.log.termAt(index) !== server.term) return;
  const sizeBytes = ownCommandBytes(server, leader, index);
  leader.uncommittedBytes -= sizeBytes;
  commitUpTo(server, index);
  server.commitNotices.onCommit(server, sizeBytes);
}

/**
 * Returns the last index that is durable on a majority. The leader writes in parallel with its
 * followers, so its own log counts only as far as it is on disk. Thesis 10.2.1.
 */
export function storedByMajority(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.durability.durableIndex : progressOf(leader, voter).matchIndex,
  );
}

/** Raises the commit index. It never decreases, and never passes the end of the log. */
export function commitUpTo(server: Server, index: number): void {
  if (index <= server.commitIndex) return;
  assert(
    index <= server.log.lastIndex,
    () => `commit of ${index}, but the log ends at ${server.log.lastIndex}`,
  );
  const previous = server.commitIndex;
  server.commitIndex = index;
  if (server.log.termAt(index) === server.term) server.backoff.reset();
  server.emit({ type: "commitAdvanced", commitIndex: index });
  if (server.configurations.asOf(index).index > previous) {
    server.removal.onConfigurationCommitted(server);
  }
}

/**
 * Commits up to the entry that a response has reported as committed. Called once per turn on a
 * follower, because the entries may arrive after that response.
 */
export function commitReported(server: Server): void {
  const { index, term } = server.commitNotices.reported;
  // Only a log that ends in the term of that entry is certain to agree with the log that has it.
  if (term === server.log.lastTerm) commitUpTo(server, Math.min(index, server.log.lastIndex));
}

/** Sends a new commit index to the peers that have the whole log. Called once per turn. */
export function announceCommit(server: Server, leader: Leader): void {
  const { id: from, term, commitIndex } = server;
  if (commitIndex < server.log.lastIndex || !server.commitNotices.isDue(server.now)) return;
  for (const [to, progress] of leader.peers) {
    const lacksOnlyCommit = progress.sentCommit < commitIndex && progress.matchIndex >= commitIndex;
    if (!lacksOnlyCommit || isReplaced(progress)) continue;
    progress.sentCommit = commitIndex;
    const notice = { commitIndex, round: 0, ...progress.store.heartbeatFields };
    server.send({ type: "heartbeatRequest", from, to, term, ...notice });
  }
}

/**
 * Returns the next entries to apply. They are committed and durable here. The next entries follow
 * when the driver has reported these as applied. Thesis figure 3.1 (lastApplied).
 */
export function takeCommitted(server: Server): readonly Entry[] {
  if (server.lastApplied < server.applyingIndex) return [];
  const firstIndex = server.applyingIndex + 1;
  const lastIndex = Math.min(server.commitIndex, server.durability.durableIndex);
  if (firstIndex > lastIndex) return [];
  const { maxApplyBytes: maxBytes } = server.options.limits;
  const fetched = server.fetchedForApply;
  const entries = fetched.length > 0 ? fetched : server.log.slice(firstIndex, lastIndex, maxBytes);
  if (entries === undefined) {
    if (!isReadingForApply(server)) {
      requestLogRead(server, { for: "apply" }, { firstIndex, lastIndex, maxBytes });
    }
    return [];
  }
  server.fetchedForApply = [];
  server.applyingIndex = required(entries.at(-1), "a committed entry").index;
  return entries;
}

/** Keeps old entries from storage, if they are still the next to apply. */
export function onEntriesForApply(server: Server, entries: readonly Entry[]): void {
  if (entries[0]?.index === server.applyingIndex + 1) server.fetchedForApply = entries;
}

/**
 * Returns the status of a proposal. An entry that was removed from this log is not lost yet,
 * because another server may have it and win an election. It is lost once another entry is
 * committed at its index.
 */
export function proposalStatus(server: Server, proposal: EntryId): ProposalStatus {
  const term = server.log.termAt(proposal.index);
  const isSettled = proposal.index <= server.commitIndex;
  if (term === proposal.term) return isSettled ? "committed" : "pending";
  return isSettled && term !== undefined ? "lost" : "indeterminate";
}

/** Returns the size of this leader's uncommitted commands up to the index `upTo`. */
function ownCommandBytes(server: Server, leader: Leader, upTo: number): number {
  const firstOwn = Math.max(server.commitIndex + 1, leader.termStartIndex);
  const entries = server.log.slice(firstOwn, upTo, Number.POSITIVE_INFINITY);
  let sizeBytes = 0;
  for (const entry of required(entries, "an uncommitted entry")) {
    sizeBytes += entry.kind === "command" ? sizeOf(entry) : 0;
  }
  return sizeBytes;
}
