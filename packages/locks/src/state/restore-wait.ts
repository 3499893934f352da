// The wait of a restored cluster for the holders of the lost cluster.
//
// The lost cluster may have granted any lock after its backup, so all locks wait. No record has the
// time to live of such a grant, and the bound of 24 hours is too long to wait for. So a claim waits
// for the longest time to live in the history of the backup. It also waits for its own, because
// the same code may have made its first request after the backup.

import type { WritableTables } from "@quorate/state";
import { MAX_TTL_MS } from "./inputs.ts";
import type { tokenTables } from "./tokens.ts";

type Writable = WritableTables<typeof tokenTables>;

const LONGEST_TTL = "longestTtlMs";
/** The age of this record is the time since the restore. Like a claim, it survives a restart. */
const RESTORE = "restore";

export function noteGrant({ lockCounters }: Writable, ttlMs: number): void {
  if (ttlMs > (lockCounters.get(LONGEST_TTL) ?? 0)) lockCounters.set(LONGEST_TTL, ttlMs);
}

export function beginRestoreWait({ lockCounters }: Writable): void {
  // The extra millisecond covers the rounding of `elapsedMs`.
  lockCounters.set(RESTORE, 0, { ttlMs: MAX_TTL_MS + 1 });
}

export function endRestoreWait({ lockCounters }: Writable, _input: undefined): void {
  lockCounters.delete(RESTORE);
}

/** Returns the time until a claim with this time to live may get a token, usually 0. */
export function restoreWaitMs({ lockCounters }: Writable, ttlMs: number): number {
  const ageMs = MAX_TTL_MS - (lockCounters.remainingMs(RESTORE) ?? 0);
  const longestMs = Math.max(ttlMs, lockCounters.get(LONGEST_TTL) ?? 0);
  return Math.max(0, longestMs - ageMs);
}
