// After a restore, delays granting locks until any that were granted by the old cluster should have
// expired.
//
// The old cluster could have granted any lock after the backup was taken, so the wait applies to
// all locks. We have no record of those grants' TTLs, and the 24-hour maximum is too long to wait.
// Instead, a claim waits for the longest TTL ever granted before the backup, or for its own TTL if
// that's longer, since the code requesting it may have run for the first time after the backup.

import type { WritableTables } from "@quorate/state";
import { MAX_TTL_MS } from "./inputs.ts";
import type { tokenTables } from "./tokens.ts";

type Writable = WritableTables<typeof tokenTables>;

const LONGEST_TTL = "longestTtlMs";
/**
 * Key of a record whose age tells us how long ago the restore happened. Like a claim's TTL, this
 * survives restarts.
 */
const RESTORE = "restore";

export function noteGrant({ lockCounters }: Writable, ttlMs: number): void {
  if (ttlMs > (lockCounters.get(LONGEST_TTL) ?? 0)) lockCounters.set(LONGEST_TTL, ttlMs);
}

export function beginRestoreWait({ lockCounters }: Writable): void {
  // The extra millisecond makes up for `elapsedMs` being rounded down.
  lockCounters.set(RESTORE, 0, { ttlMs: MAX_TTL_MS + 1 });
}

export function endRestoreWait({ lockCounters }: Writable, _input: undefined): void {
  lockCounters.delete(RESTORE);
}

/**
 * Returns how long a claim with the given TTL must wait before it can be granted. This is 0 unless
 * the cluster was recently restored.
 */
export function restoreWaitMs({ lockCounters }: Writable, ttlMs: number): number {
  const ageMs = MAX_TTL_MS - (lockCounters.remainingMs(RESTORE) ?? 0);
  const longestMs = Math.max(ttlMs, lockCounters.get(LONGEST_TTL) ?? 0);
  return Math.max(0, longestMs - ageMs);
}
