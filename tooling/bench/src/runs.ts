// Combines a run on one host and a run with simulated delays into the report's rows.
import type { Figure } from "./figures.ts";
import { sections } from "./rows.ts";

/** The results of one benchmark run. */
export interface Run {
  readonly commit: string;
  /** Describes the date, hardware and software versions. */
  readonly conditions: string;
  /** Set if the run used `--delays`. */
  readonly hasDelays?: true;
  readonly figures: readonly Figure[];
}

/** One workload's results without and with delays. At least one of them is present. */
export interface ReportRow {
  readonly heading: string;
  readonly title: string;
  readonly plain: Figure | undefined;
  readonly delayed: Figure | undefined;
}

/** Replaces the run of the same kind. The run without delays comes first. */
export function withRun(earlier: readonly Run[], run: Run): readonly Run[] {
  const others = earlier.filter(({ hasDelays }) => hasDelays !== run.hasDelays);
  return run.hasDelays ? [...others, run] : [run, ...others];
}

/** Returns the rows that have results, in the order they appear in the report. */
export function rowsOf(runs: readonly Run[]): readonly ReportRow[] {
  const plainRun = runs.find(({ hasDelays }) => !hasDelays);
  const delayedRun = runs.find(({ hasDelays }) => hasDelays);
  const all = sections.flatMap(({ heading, rows }) =>
    rows.map(({ title }) => {
      const figureIn = (run: Run | undefined) => run?.figures.find((each) => each.title === title);
      return { heading, title, plain: figureIn(plainRun), delayed: figureIn(delayedRun) };
    }),
  );
  return all.filter(({ plain, delayed }) => plain !== undefined || delayed !== undefined);
}
