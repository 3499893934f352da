// The results as a table for people.
import type { Result } from "./benchmark.ts";
import type { Comparison } from "./pairs.ts";

export function describeResults(results: readonly Result[]): string {
  return table(3, [
    ["benchmark", "median", "min", "max", "unit", "ratio"],
    ...results.map(({ name, unit, median, min, max, ratio, ratio_to }) => [
      name,
      grouped(median),
      grouped(min),
      grouped(max),
      unit,
      ratio === undefined ? "" : `${ratio} × ${ratio_to}`,
    ]),
  ]);
}

/** `commit` is the version that this one was compared with. */
export function describeComparisons(comparisons: readonly Comparison[], commit: string): string {
  return table(5, [
    ["benchmark", "ratio", "min", "max", "here", commit, "unit"],
    ...comparisons.map(({ name, unit, ratio, here, there }) => [
      name,
      ...[ratio.median, ratio.min, ratio.max].map((value) => value.toFixed(3)),
      grouped(here),
      grouped(there),
      unit,
    ]),
  ]);
}

/** Aligns the columns. Those after the first are `numbers` columns of numbers, then words. */
export function table(numbers: number, rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows
    .map((row) =>
      row
        .map((cell, column) => {
          const width = widths[column] ?? 0;
          return column >= 1 && column <= numbers ? cell.padStart(width) : cell.padEnd(width);
        })
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}

function grouped(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}
