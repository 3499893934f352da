// Decides when an idle leader logs its time in an empty effect batch.
//
// The next leader continues from the `elapsedMs` of the last batch. If an idle leader never logged
// its time, each election would set the time back, and a record might never expire.

const MIN_INTERVAL_MS = 1000;
const MAX_INTERVAL_MS = 60_000;

/** All times are values of `elapsedMs`. */
type IdleDetails = {
  readonly termBeganMs: number;
  readonly loggedMs: number;
  /** The earliest deadline of an engine; Infinity if there is none. */
  readonly deadlineMs: number;
  /** True if there are sessions or keys. Their expiry only frees memory, so it is not urgent. */
  readonly hasResults: boolean;
};

/** Returns the `elapsedMs` at which the leader seals an empty batch; Infinity for never. */
export function nextLoggingMs({
  termBeganMs,
  loggedMs,
  deadlineMs,
  hasResults,
}: IdleDetails): number {
  if (deadlineMs === Infinity) return hasResults ? loggedMs + MAX_INTERVAL_MS : Infinity;
  // With this interval, an election loses at most half of the term's duration, and at most a
  // quarter of the time until the deadline.
  const intervalMs = Math.min(loggedMs - termBeganMs, (deadlineMs - loggedMs) / 4, MAX_INTERVAL_MS);
  return loggedMs + Math.max(MIN_INTERVAL_MS, Math.floor(intervalMs));
}
