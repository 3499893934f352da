// Combines benchmark runs from different dates, with and without delays, into the report's rows.
import { type Figure, sections } from "./figures.ts";

/** The results of one benchmark run. */
export interface Run {
  /** Describes the date, hardware and software versions. */
  readonly conditions: string;
  /** Set if the run used `--delays`. */
  readonly hasDelays?: true;
  readonly figures: readonly Figure[];
}

/** A figure, along with the position of the run that it came from, starting at 1. */
export type NumberedFigure = Figure & { readonly runNumber: number };

/** One workload's results without and with delays. At least one of them is present. */
export interface ReportRow {
  readonly heading: string;
  readonly title: string;
  readonly plain: NumberedFigure | undefined;
  readonly delayed: NumberedFigure | undefined;
}

/** Appends a run, and removes any figures that it supersedes from earlier runs of the same kind. */
export function withRun(earlier: readonly Run[], run: Run): readonly Run[] {
  const replaced = new Set(run.figures.map(({ title }) => title));
  const remaining = earlier.map((old) => {
    if (old.hasDelays !== run.hasDelays) return old;
    return { ...old, figures: old.figures.filter(({ title }) => !replaced.has(title)) };
  });
  return [...remaining.filter(({ figures }) => figures.length > 0), run];
}

/** Returns the rows that have results, in the order they appear in the report. */
export function rowsOf(runs: readonly Run[]): readonly ReportRow[] {
  const numbered = runs.flatMap(({ figures, hasDelays = false }, at) =>
    figures.map((figure) => ({ ...figure, hasDelays, runNumber: at + 1 })),
  );
  const all = sections.flatMap(({ heading, rows }) =>
    rows.map(({ title }) => {
      const figures = numbered.filter((figure) => figure.title === title);
      const plain = figures.find(({ hasDelays }) => !hasDelays);
      const delayed = figures.find(({ hasDelays }) => hasDelays);
      return { heading, title, plain, delayed };
    }),
  );
  return all.filter(({ plain, delayed }) => plain !== undefined || delayed !== undefined);
}
