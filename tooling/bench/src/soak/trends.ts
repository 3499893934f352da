// Checks whether resource usage levels off during a soak test by comparing the last two quarters of
// the run.
import { median, type Sample } from "../measure.ts";

const peak = (values: readonly number[]): number => Math.max(...values);

/**
 * Disk usage rises and falls in cycles, so it's summarized by its peak. The median would depend on
 * where in the cycle each quarter began.
 */
const quantities = [
  /** `main` and `worker` are the amount of data in each thread's heap. */
  { name: "main", unit: "MiB", level: median },
  { name: "worker", unit: "MiB", level: median },
  { name: "code", unit: "MiB", level: median },
  { name: "external", unit: "MiB", level: median },
  { name: "rss", unit: "MiB", level: median },
  { name: "handles", unit: "handles", level: median },
  { name: "files", unit: "descriptors", level: median },
  { name: "disk", unit: "MiB", level: peak },
  { name: "archive", unit: "MiB", level: peak },
] as const;

/** A node's resource usage at a single point in time. */
export type Reading = Readonly<Record<(typeof quantities)[number]["name"], number>>;

/**
 * For each quantity, returns the highest level that any node had in the last quarter of the run,
 * and the largest growth since the previous quarter. Requires at least four readings per node,
 * oldest first.
 */
export function trendsOf(histories: readonly (readonly Reading[])[]): Sample {
  const details: Record<string, readonly [number, string]> = {};
  for (const { name, unit, level } of quantities) {
    const series = histories.map((history) => history.map((reading) => reading[name]));
    const { last, growth } = trendOf(series, level);
    details[name] = [last, unit];
    details[`${name}-growth`] = [growth, unit];
  }
  const heaps = histories.map((history) => history.map(({ main, worker }) => main + worker));
  return { value: trendOf(heaps, median).growth, details };
}

function trendOf(series: readonly (readonly number[])[], level: typeof median) {
  const levels = series.map((values) => {
    const quarter = Math.floor(values.length / 4);
    const before = level(values.slice(-2 * quarter, -quarter));
    return { before, last: level(values.slice(-quarter)) };
  });
  return {
    last: peak(levels.map(({ last }) => last)),
    growth: peak(levels.map(({ before, last }) => last - before)),
  };
}
