// Old entries: when they leave memory, and how they are read back. The core never waits for the
// disk. It requests entries from the driver, and receives them later as an input.

import type { LogRead } from "../data/ready.ts";
import type { LogReadPurpose, Server } from "../state/server.ts";
import type { Entry } from "../data/types.ts";

/**
 * Bytes of entries that stay in memory after all peers have them, because the next leader's peers
 * may lag slightly.
 */
const SPARE_BYTES = 64 * 1024;

/**
 * Evicts entries that are durable and applied here. Entries that all peers have are evicted early,
 * because short-lived objects are cheap to collect. Entries that a peer lacks stay up to
 * `maxCachedBytes`.
 */
export function evictApplied(server: Server): void {
  const { maxCachedBytes } = server.options.limits;
  const unneededHere = Math.min(server.lastApplied, server.durability.durableIndex);
  const unneededAnywhere = Math.min(unneededHere, lowestMatchIndex(server));
  server.log.evict(unneededAnywhere, Math.min(SPARE_BYTES, maxCachedBytes));
  server.log.evict(unneededHere, maxCachedBytes);
}

/**
 * Evicts committed entries that wait for a slow state machine, beyond `maxCachedBytes`. Otherwise
 * they would fill the memory during a long `apply` or install. They are read again from storage.
 */
export function evictBacklog(server: Server): void {
  if (server.lastApplied >= server.applyingIndex) return;
  const upTo = Math.min(server.commitIndex, server.durability.durableIndex);
  server.log.evict(upTo, server.options.limits.maxCachedBytes);
}

/**
 * Returns the last index that all peers have. Returns Infinity unless this server leads, because
 * only a leader sends entries.
 */
function lowestMatchIndex({ role }: Server): number {
  if (role.name !== "leader") return Number.POSITIVE_INFINITY;
  let least = Number.POSITIVE_INFINITY;
  for (const { matchIndex } of role.peers.values()) least = Math.min(least, matchIndex);
  return least;
}

/** Requests the entries from `firstIndex` to `lastIndex` (inclusive) from the driver. */
export function requestLogRead(
  server: Server,
  purpose: LogReadPurpose,
  range: Omit<LogRead, "logReadId">,
): void {
  server.lastLogReadId += 1;
  server.logReadPurposes.set(server.lastLogReadId, purpose);
  server.output.logReads.push({ logReadId: server.lastLogReadId, ...range });
}

/** True while a read of entries to apply is pending. */
export function isReadingForApply(server: Server): boolean {
  return [...server.logReadPurposes.values()].some((purpose) => purpose.for === "apply");
}

/**
 * True if entries from storage are consecutive and still in the log. Entries with a gap must reach
 * neither a peer nor the state machine, even if the storage is faulty.
 */
export function areInLog(server: Server, entries: readonly Entry[]): boolean {
  return entries.every(
    (entry, place) => entry.index - place === entries[0]?.index && server.log.contains(entry),
  );
}
