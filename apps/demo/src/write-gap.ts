// The longest pause between two acknowledged writes.

export type Period = { readonly fromMs: number; readonly toMs: number };

/** The length of `largestGap`, in ms. */
export function largestGapMs(acknowledgedAtMs: readonly number[], window: Period): number {
  const { fromMs, toMs } = largestGap(acknowledgedAtMs, window);
  return toMs - fromMs;
}

/** The largest gap between consecutive acknowledgements that touches the window. Without a later one, it ends with the window. */
export function largestGap(acknowledgedAtMs: readonly number[], window: Period): Period {
  const before = acknowledgedAtMs.findLast((atMs) => atMs <= window.fromMs) ?? window.fromMs;
  const after = acknowledgedAtMs.find((atMs) => atMs >= window.toMs) ?? window.toMs;
  const inside = acknowledgedAtMs.filter((atMs) => atMs > window.fromMs && atMs < window.toMs);
  const gaps = [...inside, after].map((toMs, each) => ({ fromMs: inside[each - 1] ?? before, toMs }));
  return gaps.reduce((largest, gap) => (gap.toMs - gap.fromMs > largest.toMs - largest.fromMs ? gap : largest));
}

/** The middle value; of an even count the mean of the two in the middle. Undefined for none. */
export function median(values: readonly number[]): number | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle];
  const lower = sorted.length % 2 === 0 ? sorted[middle - 1] : upper;
  return upper === undefined || lower === undefined ? undefined : (lower + upper) / 2;
}
