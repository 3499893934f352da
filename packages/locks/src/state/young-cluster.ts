// The rule for clusters without disks: a new cluster waits before it grants a lock.
//
// A new ephemeral cluster has no record of the locks of the cluster that it replaces. A holder of
// the old cluster keeps working until its time to live is over, so an earlier grant would create a
// second holder.

import type { Context } from "@quorate/state";

/**
 * Returns the time until the cluster may grant a lock with this time to live, or 0 if it may grant
 * the lock now.
 */
export function untilOldEnoughMs(ttlMs: number, { isEphemeral, elapsedMs }: Context): number {
  return isEphemeral === true ? Math.max(0, ttlMs - elapsedMs) : 0;
}
