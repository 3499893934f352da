// Finds past due times with a scheduler that can only calculate the next due time. The search uses
// the scheduler's own calendar, so that the guard and the scheduler agree on time zones and summer
// time.

/** Returns the first due time after `after`. Both times are whole seconds, in ms since 1970. */
export type NextDueAt = (after: number) => number;

const SECOND_MS = 1000;
/**
 * The limit of the search. A job for 29 February waits up to eight years, and the doubling steps
 * may need twice that range.
 */
const MAX_LOOK_BACK_MS = 18 * 366 * 24 * 60 * 60 * SECOND_MS;

/** Returns the first whole second after a time. */
export function nextSecond(timeMs: number): number {
  return (Math.floor(timeMs / SECOND_MS) + 1) * SECOND_MS;
}

/** Returns the last due time before a whole second, or undefined if there is none. */
export function lastDueAt(next: NextDueAt, before: number): number | undefined {
  const last = search(next, before);
  if (last === undefined) return undefined;
  // When summer time ends, an hour occurs twice. A search that begins within that hour can find a
  // time that a running scheduler skips. The job would then run twice, or report that time as
  // missed. So accept `last` only if the scheduler reaches it from the due time before it.
  const earlier = search(next, last);
  return earlier !== undefined && next(earlier) > last ? earlier : last;
}

/** Looks back in doubling steps until it finds a due time. */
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
 * Returns the last due time before `before`. It is `found`, or lies between `found` and
 * `noneAfter`. Visiting each due time instead of bisecting would take 3,600 steps for
 * `* * 3 * * *`.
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
