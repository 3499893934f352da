// Decides when an idle leader should record the cluster time by logging an empty effect batch.
//
// A new leader resumes from the `elapsedMs` of the last batch. If idle leaders never logged the
// time, every election would turn the clock back, and records might never expire.

const MIN_INTERVAL_MS = 1000;
const MAX_INTERVAL_MS = 60_000;

/** All times are in cluster time (`elapsedMs`). */
type IdleDetails = {
  readonly termBeganMs: number;
  readonly loggedMs: number;
  /** The earliest deadline across all engines, or Infinity if there isn't one. */
  readonly deadlineMs: number;
  /**
   * True if there are any sessions or idempotency keys. Expiring them only frees memory, so it
   * isn't urgent.
   */
  readonly hasResults: boolean;
};

/**
 * Returns the `elapsedMs` at which the leader should next log an empty batch, or Infinity for
 * never.
 */
export function nextLoggingMs({
  termBeganMs,
  loggedMs,
  deadlineMs,
  hasResults,
}: IdleDetails): number {
  if (deadlineMs === Infinity) return hasResults ? loggedMs + MAX_INTERVAL_MS : Infinity;
  // Choose the interval so that an election turns the clock back by at most half the length of the
  // term so far, and at most a quarter of the time left until the deadline.
  const intervalMs = Math.min(loggedMs - termBeganMs, (deadlineMs - loggedMs) / 4, MAX_INTERVAL_MS);
  return loggedMs + Math.max(MIN_INTERVAL_MS, Math.floor(intervalMs));
}
