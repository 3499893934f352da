// Decides how long to keep a batch's idempotency keys. Every key is kept for at least
// `keyWindowMs`, and for up to `maxKeyWindowMs` while the long-lived keys fit in a small share of
// `maxResultBytes`. A logged window can't be shortened, so the leader gives new keys shorter
// windows as that share fills up.

import type { StateLimits } from "@quorate/state";
import type { ResultCache } from "../committed/result-cache.ts";

/**
 * Each window is used until the long-lived keys take up its share of `maxResultBytes`. The shorter
 * ones stop a burst of writes from reducing the window to its minimum for a whole day. There are
 * only a few, because the cache keeps a queue for each.
 */
const STEPS = [
  { windowMs: Infinity, share: 0.1 },
  { windowMs: 3_600_000, share: 0.11 },
  { windowMs: 600_000, share: 0.12 },
];
/** A batch may overshoot its step's share, but never this one. */
const MAX_SHARE = 0.15;

type Usage = {
  /** The memory used by keys whose window is longer than `keyWindowMs`. */
  readonly longLivedBytes: number;
  /** The memory that the batch's own keys will use. */
  readonly batchBytes: number;
};

/** Returns the window to log for a batch's keys. */
export function keyWindowFor(limits: StateLimits, { longLivedBytes, batchBytes }: Usage): number {
  const { keyWindowMs, maxKeyWindowMs, maxResultBytes } = limits;
  const step = STEPS.find(({ share }) => longLivedBytes < share * maxResultBytes);
  const fits = longLivedBytes + batchBytes <= MAX_SHARE * maxResultBytes;
  if (step === undefined || !fits) return keyWindowMs;
  return Math.max(keyWindowMs, Math.min(step.windowMs, maxKeyWindowMs));
}

/**
 * Returns the cache's size for comparison with `maxResultBytes`. Long-lived keys and sorted hashes
 * are left out, because they must never cause a write to be rejected.
 */
export function limitedBytesOf({ sizeBytes, keys }: ResultCache, limits: StateLimits): number {
  // An earlier leader may have been configured to give every key a long window, so cap the amount.
  const maxLongLivedBytes = MAX_SHARE * limits.maxResultBytes;
  const longLivedBytes = Math.min(keys.bytesKeptLongerThan(limits.keyWindowMs), maxLongLivedBytes);
  return sizeBytes - longLivedBytes - keys.sortedHashBytes;
}
