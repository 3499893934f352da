// Evicts old entries from memory and reads them back when they're needed. The core never blocks on
// the disk. Instead, it asks the driver for the entries and receives them later as another input.

import type { LogRead } from "../data/ready.ts";
import type { LogReadPurpose, Server } from "../state/server.ts";
import type { Entry } from "../data/types.ts";

/**
 * How many bytes of entries to keep in memory even after every peer has them. If this server
 * becomes leader, some of its peers may be slightly behind.
 */
const SPARE_BYTES = 64 * 1024;

/**
 * Evicts entries that this server has persisted and applied. Entries that every peer has are
 * evicted early, because short-lived objects are cheaper to garbage collect. Entries that a peer
 * still needs are kept, up to `maxCachedBytes`.
 */
export function evictApplied(server: Server): void {
  const { maxCachedBytes } = server.options.limits;
  const unneededHere = Math.min(server.lastApplied, server.durability.durableIndex);
  const unneededAnywhere = Math.min(unneededHere, lowestMatchIndex(server));
  server.log.evict(unneededAnywhere, Math.min(SPARE_BYTES, maxCachedBytes));
  server.log.evict(unneededHere, maxCachedBytes);
}

/**
 * Evicts committed entries that are waiting for a slow state machine once they exceed
 * `maxCachedBytes`. Otherwise they could exhaust memory during a long `apply` or snapshot install.
 * They're read back from storage when the state machine is ready for them.
 */
export function evictBacklog(server: Server): void {
  if (server.lastApplied >= server.applyingIndex) return;
  const upTo = Math.min(server.commitIndex, server.durability.durableIndex);
  server.log.evict(upTo, server.options.limits.maxCachedBytes);
}

/**
 * Returns the highest index that every peer has. Only leaders send entries, so this returns
 * Infinity in any other role.
 */
function lowestMatchIndex({ role }: Server): number {
  if (role.name !== "leader") return Number.POSITIVE_INFINITY;
  let least = Number.POSITIVE_INFINITY;
  for (const { matchIndex } of role.peers.values()) least = Math.min(least, matchIndex);
  return least;
}

/** Asks the driver to load the entries from `firstIndex` to `lastIndex` (inclusive). */
export function requestLogRead(
  server: Server,
  purpose: LogReadPurpose,
  range: Omit<LogRead, "logReadId">,
): void {
  server.lastLogReadId += 1;
  server.logReadPurposes.set(server.lastLogReadId, purpose);
  server.output.logReads.push({ logReadId: server.lastLogReadId, ...range });
}

/** Returns true if the driver is already loading entries for the state machine. */
export function isReadingForApply(server: Server): boolean {
  return [...server.logReadPurposes.values()].some((purpose) => purpose.for === "apply");
}

/**
 * Returns true if entries loaded from storage are consecutive and still in the log. This stops a
 * faulty storage adapter from passing entries with gaps to a peer or the state machine.
 */
export function areInLog(server: Server, entries: readonly Entry[]): boolean {
  return entries.every(
    (entry, place) => entry.index - place === entries[0]?.index && server.log.contains(entry),
  );
}
