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
  /** Set if the run used `--new-rows`, so it only adds to the full run of the same kind. */
  readonly isPartial?: true;
  readonly figures: readonly Figure[];
}

/** One workload's results without and with delays. At least one of them is present. */
export interface ReportRow {
  readonly heading: string;
  readonly title: string;
  readonly plain: Figure | undefined;
  readonly delayed: Figure | undefined;
}

/**
 * A full run replaces every run of the same kind. A partial run only adds the missing rows, so that
 * nobody can rerun a single row until it wins. The runs without delays come first.
 */
export function withRun(earlier: readonly Run[], run: Run): readonly Run[] {
  const kept = earlier.filter(({ hasDelays }) => run.isPartial || hasDelays !== run.hasDelays);
  const taken = titlesIn(kept, run.hasDelays === true);
  const figures = run.figures.filter(({ title }) => !taken.includes(title));
  const all = [...kept, { ...run, figures }];
  return [...runsOfKind(all, false), ...runsOfKind(all, true)];
}

/** Returns the titles of the rows that have a result with, or without, delays. */
export function titlesIn(runs: readonly Run[], hasDelays: boolean): readonly string[] {
  return figuresIn(runs, hasDelays).map(({ title }) => title);
}

/** Returns the rows that have results, in the order they appear in the report. */
export function rowsOf(runs: readonly Run[]): readonly ReportRow[] {
  const plainFigures = figuresIn(runs, false);
  const delayedFigures = figuresIn(runs, true);
  const all = sections.flatMap(({ heading, rows }) =>
    rows.map(({ title }) => {
      const figureIn = (figures: readonly Figure[]) => figures.find((each) => each.title === title);
      return { heading, title, plain: figureIn(plainFigures), delayed: figureIn(delayedFigures) };
    }),
  );
  return all.filter(({ plain, delayed }) => plain !== undefined || delayed !== undefined);
}

function figuresIn(runs: readonly Run[], hasDelays: boolean): readonly Figure[] {
  return runsOfKind(runs, hasDelays).flatMap(({ figures }) => figures);
}

function runsOfKind(runs: readonly Run[], hasDelays: boolean): readonly Run[] {
  return runs.filter((run) => (run.hasDelays ?? false) === hasDelays);
}
