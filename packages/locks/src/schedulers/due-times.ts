// Finds past due times for schedulers that can only calculate the next one. The search uses the
// scheduler's own calendar, so that the guard and the scheduler always agree about time zones and
// daylight saving time.

/**
 * Returns the first due time later than `after`. Both are Unix timestamps in milliseconds that fall
 * on a whole second.
 */
export type NextDueAt = (after: number) => number;

const SECOND_MS = 1000;
/**
 * How far back to search. A job scheduled for 29 February can go eight years between runs, and
 * because the step size doubles, the search may need twice that range.
 */
const MAX_LOOK_BACK_MS = 18 * 366 * 24 * 60 * 60 * SECOND_MS;

/** Returns the first whole second strictly after `timeMs`. */
export function nextSecond(timeMs: number): number {
  return (Math.floor(timeMs / SECOND_MS) + 1) * SECOND_MS;
}

/**
 * Returns the last due time earlier than `before`, or undefined if there isn't one. `before` must
 * fall on a whole second.
 */
export function lastDueAt(next: NextDueAt, before: number): number | undefined {
  const last = search(next, before);
  if (last === undefined) return undefined;
  // When daylight saving time ends, one hour is repeated. A search that starts within that hour can
  // find a time that a running scheduler would skip, which would make the job run twice or be
  // reported as missed. To avoid that, only accept `last` if the scheduler would reach it from the
  // preceding due time.
  const earlier = search(next, last);
  return earlier !== undefined && next(earlier) > last ? earlier : last;
}

/** Searches backwards, doubling the step size until it finds a due time. */
function search(next: NextDueAt, before: number): number | undefined {
  let noneAfter = before;
  for (let stepMs = SECOND_MS; stepMs < MAX_LOOK_BACK_MS; stepMs *= 2) {
    const found = next(before - stepMs);
    if (found < before) return bisect(next, { found, noneAfter, before });
    noneAfter = before - stepMs;
  }
  return undefined;
}

/**
 * Returns the last due time earlier than `before`, which is either `found` or somewhere between
 * `found` and `noneAfter`. This uses binary search because stepping through every due time would
 * take 3,600 steps for a pattern like `* * 3 * * *`.
 */
function bisect(
  next: NextDueAt,
  range: { readonly found: number; readonly noneAfter: number; readonly before: number },
): number {
  let { found, noneAfter } = range;
  const isLater = (dueAt: number) => found < dueAt && dueAt < range.before;
  for (let following = next(found); isLater(following); following = next(found)) {
    found = following;
    const middle = nextSecond((found + noneAfter) / 2);
    const candidate = next(middle);
    if (isLater(candidate)) {
      found = candidate;
    } else {
      noneAfter = middle;
    }
  }
  return found;
}
