// Shows whether the readings of a long run level off, by comparing its last two quarters.
import { median, type Sample } from "../measure.ts";

const peak = (values: readonly number[]): number => Math.max(...values);

/** Disks fill and empty in cycles, so their medians would depend on the phase. */
const quantities = [
  /** The data in the heap of each thread. */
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

/** One node at one time. */
export type Reading = Readonly<Record<(typeof quantities)[number]["name"], number>>;

/**
 * Takes at least four readings of each node, oldest first. Returns the highest level of any node in
 * the last quarter, and the highest growth since the quarter before.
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
