// What the steps of a watch are charged, in ms. A virtual clock stands still during a turn, so a
// budget that relied on measurements alone would never run out in a simulation.

import type { ReadSet } from "./read-set.ts";

const RUN_MS = 0.01;
const LOOKUP_MS = 0.002;
/** The length of a scan is not reported. This is the time for a few hundred records. */
const SCAN_MS = 0.25;
const DELIVERY_MS = 0.01;
const BYTE_MS = 0.000_01;

/** A query whose run costs more than this is expensive. */
export const maxCheapRunMs = 0.5;

/** Returns the measured time of a run, or an estimate if the clock stood still. */
export function costOfRun(run: {
  readonly measuredMs: number;
  readonly reads: ReadSet;
  readonly sizeBytes: number;
}): number {
  const { measuredMs, reads, sizeBytes } = run;
  if (measuredMs > 0) return measuredMs;
  return RUN_MS + reads.lookups * LOOKUP_MS + reads.scans * SCAN_MS + sizeBytes * BYTE_MS;
}

/**
 * Returns at least an estimate, with any clock. A watcher usually only resolves a promise, and the
 * answer is encoded and sent after the measurement, but in the same turn.
 */
export function costOfDelivery(delivery: {
  readonly measuredMs: number;
  readonly sizeBytes: number;
}): number {
  return Math.max(delivery.measuredMs, DELIVERY_MS + delivery.sizeBytes * BYTE_MS);
}
