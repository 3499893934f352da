// Generates the benchmark figures in the documentation from `published.json`.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { chartOf, roughRatio } from "./chart.ts";
import type { Figure, Outcome } from "./figures.ts";
import { type Language, readmeRows } from "./readme-rows.ts";
import { describeRuns, summarizeRuns } from "./report.ts";
import { rowsOf, type Run, withRun } from "./runs.ts";

/** Holds the runs that the documentation shows: one without delays, and one with them. */
const publishedFile = join(root, "tooling/bench/published.json");
const betweenMarks = /(?<=<!-- bench:start -->)[^]*(?=<!-- bench:end -->)/;
const linesWithRatios = /(?:^\|.*\| [\d.]+×[^|]*\| [\d.]+×[^|]*\|\n)+/m;

const outcomeLabels: Readonly<Record<Language, Readonly<Record<Outcome, string>>>> = {
  english: { win: " (win)", loss: " (loss)", tie: " (tie)" },
  chinese: { win: "（领先）", loss: "（落后）", tie: "（持平）" },
};

/** Merges a run into the published results, and updates the documents that show them. */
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
    "README.md": withRatios(read("README.md"), runs, "english"),
    "README.zh-CN.md": withRatios(read("README.zh-CN.md"), runs, "chinese"),
    "docs/benchmarks.svg": chartOf(rowsOf(runs)),
    [results]: withTables(read(results), `${summarizeRuns(runs)}\n\n${describeRuns(runs)}`),
  };
}

/** Replaces the text between a document's `bench:start` and `bench:end` markers. */
export function withTables(text: string, tables: string): string {
  if (!betweenMarks.test(text)) {
    throw new Error("the page is missing the <!-- bench:start --> and <!-- bench:end --> markers");
  }
  return text.replace(betweenMarks, () => `\n${tables}\n`);
}

/**
 * Replaces the body of a README's table. A row is left out until it has been measured both with and
 * without delays.
 */
export function withRatios(text: string, runs: readonly Run[], language: Language): string {
  if (!linesWithRatios.test(text)) throw new Error("the README is missing its table of ratios");
  const cellOf = ({ ratio, outcome }: Partial<Figure> = {}): string | undefined => {
    if (ratio === undefined || outcome === undefined) return undefined;
    return roughRatio(ratio) + outcomeLabels[language][outcome];
  };
  const measured = rowsOf(runs);
  const lines = readmeRows.flatMap((row) => {
    const { plain, delayed } = measured.find(({ title }) => title === row.title) ?? {};
    const cells = [...row[language], cellOf(plain), cellOf(delayed)];
    return cells.includes(undefined) ? [] : `| ${cells.join(" | ")} |\n`;
  });
  return text.replace(linesWithRatios, () => lines.join(""));
}
