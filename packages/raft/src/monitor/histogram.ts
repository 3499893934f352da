// A histogram that's stored as plain data, so that it can be passed between worker threads.

const DURATIONS_MS = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000];

/**
 * Counts values in buckets. Each bucket's upper bound is inclusive, and the last bucket is
 * unbounded.
 */
export type Histogram = {
  readonly bounds: readonly number[];
  readonly counts: number[];
  sum: number;
};

export function newHistogram(bounds: readonly number[] = DURATIONS_MS): Histogram {
  return { bounds, counts: [0, ...bounds.map(() => 0)], sum: 0 };
}

export function addTo(histogram: Histogram, value: number, count = 1): void {
  const { bounds, counts } = histogram;
  let bucket = 0;
  while (value > (bounds[bucket] ?? Infinity)) bucket += 1;
  counts[bucket] = (counts[bucket] ?? 0) + count;
  histogram.sum += value * count;
}
