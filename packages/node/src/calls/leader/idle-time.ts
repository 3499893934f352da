// When an idle leader logs its time.
//
// The next leader continues from the time of the last batch. If an idle leader never logged its
// time, repeated elections would postpone an expiry for ever.

const MIN_INTERVAL_MS = 1000;
const MAX_INTERVAL_MS = 60_000;

/** All values are `elapsedMs`. */
type IdleFacts = {
  readonly termBeganMs: number;
  readonly loggedMs: number;
  /** The earliest deadline of an engine; Infinity without any. */
  readonly deadlineMs: number;
  /** True if there are sessions or keys. Their expiry only frees memory, so it is not urgent. */
  readonly hasAnswers: boolean;
};

/** Returns the `elapsedMs` at which the leader seals a batch even without calls; or Infinity. */
export function nextLoggingMs({
  termBeganMs,
  loggedMs,
  deadlineMs,
  hasAnswers,
}: IdleFacts): number {
  if (deadlineMs === Infinity) return hasAnswers ? loggedMs + MAX_INTERVAL_MS : Infinity;
  // An election loses at most half of a term, and a quarter of the time until the deadline.
  const intervalMs = Math.min(loggedMs - termBeganMs, (deadlineMs - loggedMs) / 4, MAX_INTERVAL_MS);
  return loggedMs + Math.max(MIN_INTERVAL_MS, Math.floor(intervalMs));
}
