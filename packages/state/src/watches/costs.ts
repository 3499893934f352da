// The costs in ms that the steps of a watch charge to the budget of `work-queue.ts`. Estimates are
// needed besides measurements, because a virtual clock stands still during a turn. In a simulation,
// a measured budget would never run out.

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
 * Returns the measured time of a delivery, but at least an estimate. A watcher usually only
 * resolves a promise. Its result is then encoded and sent in the same turn, but after the
 * measurement.
 */
export function costOfDelivery(delivery: {
  readonly measuredMs: number;
  readonly sizeBytes: number;
}): number {
  return Math.max(delivery.measuredMs, DELIVERY_MS + delivery.sizeBytes * BYTE_MS);
}
