// Generates the benchmark figures in the documentation from `published.json`.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { chartOf, roughRatio } from "./chart.ts";
import type { Figure, Outcome } from "./figures.ts";
import { describeRuns } from "./report.ts";
import { readmeRows } from "./rows.ts";
import { rowsOf, type Run, withRun } from "./runs.ts";

/** Holds the runs that the documentation shows: one without delays, and one with them. */
const publishedFile = join(root, "tooling/bench/published.json");
const betweenMarks = /(?<=<!-- bench:start -->)[^]*(?=<!-- bench:end -->)/;
const ratioCells = /(?<=\| )[\d.]+×[^|]*\| [\d.]+×[^|]*(?= \|$)/gm;

type OutcomeLabels = Readonly<Record<Outcome, string>>;
const english: OutcomeLabels = { win: " (win)", loss: " (loss)", tie: " (tie)" };
const chinese: OutcomeLabels = { win: "（领先）", loss: "（落后）", tie: "（持平）" };

/** Replaces the published run of the same kind, and updates the documents that show them. */
export function publish(run: Run): void {
  const runs = withRun(publishedRuns(), run);
  writeFileSync(publishedFile, `${JSON.stringify(runs, undefined, 2)}\n`);
  for (const [path, text] of Object.entries(documentsOf(runs))) {
    writeFileSync(join(root, path), text);
  }
}

export function publishedRuns(): readonly Run[] {
  return JSON.parse(readFileSync(publishedFile, "utf8"));
}

/** Returns what each document should contain, keyed by its path in the repository. */
export function documentsOf(runs: readonly Run[]): Readonly<Record<string, string>> {
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const results = "docs/explanation/benchmarks.md";
  return {
    "README.md": withRatios(read("README.md"), runs),
    "README.zh-CN.md": withRatios(read("README.zh-CN.md"), runs, { labels: chinese }),
    "docs/benchmarks.svg": chartOf(rowsOf(runs)),
    [results]: withTables(read(results), describeRuns(runs)),
  };
}

/** Replaces the text between a document's `bench:start` and `bench:end` markers. */
export function withTables(text: string, tables: string): string {
  if (!betweenMarks.test(text)) {
    throw new Error("the page is missing the <!-- bench:start --> and <!-- bench:end --> markers");
  }
  return text.replace(betweenMarks, () => `\n${tables}\n`);
}

/** Fills in the last two columns of a README's table, leaving its labels as they are. */
export function withRatios(
  text: string,
  runs: readonly Run[],
  { titles = readmeRows, labels = english } = {},
): string {
  const found = text.match(ratioCells)?.length ?? 0;
  if (found !== titles.length) {
    throw new Error(
      `the README has ${found} rows of ratios, but \`readmeRows\` lists ${titles.length}`,
    );
  }
  const rows = rowsOf(runs);
  const remaining = titles.values();
  return text.replaceAll(ratioCells, () => {
    const wanted = remaining.next().value;
    const { plain, delayed } = rows.find(({ title }) => title === wanted) ?? {};
    const cellOf = ({ ratio, outcome }: Partial<Figure> = {}): string => {
      if (ratio === undefined || outcome === undefined) {
        throw new Error(`the README needs results for "${wanted}" with and without \`--delays\``);
      }
      return roughRatio(ratio) + labels[outcome];
    };
    return `${cellOf(plain)} | ${cellOf(delayed)}`;
  });
}
