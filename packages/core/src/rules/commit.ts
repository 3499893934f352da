// When an entry is committed, and how commitment reaches the state machine. Thesis 3.5, 3.6.2.

import { membersOf } from "../data/configuration.ts";
import { assert, required } from "../data/errors.ts";
import { sizeOf } from "../state/log.ts";
import { isReadingForApply, requestLogRead } from "./log-reads.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { ProposalOutcome } from "../data/ready.ts";
import { type Leader, progressOf, type Server } from "../state/server.ts";
import type { Entry, EntryId } from "../data/types.ts";

/** The leader's rule: durable on a majority **and** of the leader's own term. Thesis 3.6.2, figure 3.7. */
export function advanceCommit(server: Server, leader: Leader): void {
  const stored = storedByMajority(server, leader);
  // An old entry on a majority can still be overwritten; it is committed by committing one of the own term after it.
  if (stored <= server.commitIndex || server.log.termAt(stored) !== server.term) return;
  const sizeBytes = ownCommandBytes(server, leader, stored);
  leader.uncommittedBytes -= sizeBytes;
  commitUpTo(server, stored);
  server.pace.onCommit(server.now, sizeBytes);
}

/** Returns the last index that is durable on a majority. */
export function storedByMajority(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.durability.durableIndex : progressOf(leader, voter).matchIndex,
  );
}

/** Raises the commit index; it never falls and never passes the end of the log. */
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
  if (server.configurations.asOf(index).index > previous) noteMembership(server);
}

/** Returns the size of this leader's uncommitted commands up to the index `upTo`. */
function ownCommandBytes(server: Server, leader: Leader, upTo: number): number {
  const firstOwn = Math.max(server.commitIndex + 1, leader.firstOwnIndex);
  const entries = server.log.slice(firstOwn, upTo, Number.POSITIVE_INFINITY);
  let sizeBytes = 0;
  for (const entry of required(entries, "an uncommitted entry")) {
    sizeBytes += entry.kind === "command" ? sizeOf(entry) : 0;
  }
  return sizeBytes;
}

/**
 * Returns the next entries to apply: committed, durable here, and not handed over yet. The next batch follows when the
 * driver has reported this one as applied. Thesis figure 3.1 (lastApplied).
 */
export function takeCommitted(server: Server): readonly Entry[] {
  if (server.lastApplied < server.handedOver) return [];
  const firstIndex = server.handedOver + 1;
  const lastIndex = Math.min(server.commitIndex, server.durability.durableIndex);
  if (firstIndex > lastIndex) return [];
  const { maxApplyBytes: maxBytes } = server.options.limits;
  const fetched = server.fetchedForApply;
  const entries = fetched.length > 0 ? fetched : server.log.slice(firstIndex, lastIndex, maxBytes);
  if (entries === undefined) {
    if (!isReadingForApply(server))
      requestLogRead(server, { for: "apply" }, { firstIndex, lastIndex, maxBytes });
    return [];
  }
  server.fetchedForApply = [];
  server.handedOver = required(entries.at(-1), "a committed entry").index;
  return entries;
}

/** Receives old entries from storage. Keeps them for the next batch if they are still the next ones to apply. */
export function onEntriesForApply(server: Server, entries: readonly Entry[]): void {
  if (entries[0]?.index === server.handedOver + 1) server.fetchedForApply = entries;
}

/**
 * Returns the outcome of a proposal. An entry that was removed from this log is not lost yet: another server may hold it
 * and win an election. It is lost once another entry is committed at its index.
 */
export function outcomeOf(server: Server, proposal: EntryId): ProposalOutcome {
  const term = server.log.termAt(proposal.index);
  const isSettled = proposal.index <= server.commitIndex;
  if (term === proposal.term) return isSettled ? "committed" : "pending";
  return isSettled && term !== undefined ? "lost" : "indeterminate";
}

/** Checks the membership of this server after a configuration was committed. */
function noteMembership(server: Server): void {
  const { id, configurations, commitIndex, isRemoved } = server;
  const { index, configuration } = configurations.asOf(commitIndex);
  // Compaction may have dropped the configurations that contained this server.
  const hasLeft =
    !membersOf(configuration).includes(id) &&
    (isRemoved || configurations.hasRemoved(id, commitIndex));
  server.removal = hasLeft ? "committed" : undefined;
  if (hasLeft && !isRemoved) server.emit({ type: "removed", index });
}
