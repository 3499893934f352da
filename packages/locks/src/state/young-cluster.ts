// The rule for clusters without disks. A new ephemeral cluster knows no lock of the cluster that it
// has replaced, and a holder of that cluster works until its time to live is over.

import type { Context } from "@quorate/state";

/** Returns the time until the cluster may grant a lock with this time to live; 0 if it may now. */
export function untilOldEnoughMs(ttlMs: number, { isEphemeral, elapsedMs }: Context): number {
  return isEphemeral === true ? Math.max(0, ttlMs - elapsedMs) : 0;
}
