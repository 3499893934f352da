// Formats results as tables, writes the report's tables and chart, and copies them into the
// documentation.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { Comparison } from "./against.ts";
import { type Figure, figuresOf, sections } from "./figures.ts";
import { type Result, SAMPLE_LENGTH, type Series } from "./measure.ts";

/**
 * The results of one benchmark run, along with a description of its date, hardware and software
 * versions.
 */
export interface Run {
  readonly conditions: string;
  readonly figures: readonly Figure[];
}

interface Setting {
  readonly runs: number;
  readonly sampleMs: number;
  readonly versions: readonly string[];
}

/**
 * Records the runs shown in the documentation, so that a partial run can update a few rows and keep
 * the rest.
 */
const publishedFile = join(root, "tooling/bench/published.json");
const betweenMarks = /(?<=<!-- bench:start -->)[^]*(?=<!-- bench:end -->)/;
const altText =
  "Benchmark results for Quorate compared with hashicorp/raft, etcd, Redis and PostgreSQL";

export function describeResults(results: readonly Result[]): string {
  const rows = results.map(({ name, unit, median, min, max, ratio, ratio_to }) => {
    return [
      name,
      ...[median, min, max].map(precise),
      unit,
      ratio === undefined ? "" : `${ratio} × ${ratio_to}`,
    ];
  });
  return table(3, [["benchmark", "median", "min", "max", "unit", "ratio"], ...rows]);
}

/** Formats a table that compares the working tree against `commit`. */
export function describeComparisons(comparisons: readonly Comparison[], commit: string): string {
  const rows = comparisons.map(({ name, unit, ratio: { median, min, max }, here, there }) => {
    return [
      name,
      ...[median, min, max].map((value) => value.toFixed(3)),
      precise(here),
      precise(there),
      unit,
    ];
  });
  return table(5, [["benchmark", "ratio", "min", "max", "here", commit, "unit"], ...rows]);
}

/**
 * Prints the report and writes it to `reports/`. Does nothing if none of the report's rows were
 * measured.
 */
export function publishReport(
  series: readonly Series[],
  { toDocuments, ...setting }: Setting & { readonly toDocuments: boolean },
): void {
  const run = { conditions: describeConditions(setting), figures: figuresOf(series) };
  if (run.figures.length === 0) return;
  const tables = describeRuns([run]);
  const folder = join(root, "tooling/bench/reports");
  const file = join(folder, "benchmarks.md");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "benchmarks.svg"), pictureOf(run.figures));
  writeFileSync(file, `# Benchmarks\n\n![${altText}](benchmarks.svg)\n\n${tables}\n`);
  console.log(`\n${tables}\n\nFull report with chart: ${file}`);
  if (toDocuments) {
    const published: readonly Run[] = JSON.parse(readFileSync(publishedFile, "utf8"));
    writeDocuments(withRun(published, run));
  }
}

/** Appends a run, and removes any figures that it supersedes from the earlier runs. */
export function withRun(earlier: readonly Run[], run: Run): readonly Run[] {
  const replaced = new Set(run.figures.map(({ title }) => title));
  const remaining = earlier.map(({ conditions, figures }) => ({
    conditions,
    figures: figures.filter(({ title }) => !replaced.has(title)),
  }));
  return [...remaining.filter(({ figures }) => figures.length > 0), run];
}

/**
 * Formats the results as Markdown tables, followed by a numbered list of the runs that the rows
 * came from.
 */
export function describeRuns(runs: readonly Run[]): string {
  const tables = tablesOf(runs).map(({ heading, figures }) => {
    const rows = figures.map((figure) => [...cellsOf(figure), `${figure.runNumber}`]);
    return markdown([[heading, "Quorate", "Compared with", "Ratio", "Run"], ...rows]);
  });
  const list = runs.map(
    ({ conditions }, at) => `${at + 1}. ${conditions.replaceAll("\n", "\n   ")}`,
  );
  const legend = "The numbers in the Run column refer to these benchmark runs:";
  return [...tables, legend, list.join("\n")].join("\n\n");
}

/** Groups the figures from all runs by report section. */
function tablesOf(runs: readonly Run[]) {
  const all = runs.flatMap(({ figures }, at) =>
    figures.map((figure) => ({ ...figure, runNumber: at + 1 })),
  );
  const tables = sections.map(({ heading, rows }) => ({
    heading,
    figures: rows.flatMap((row) => all.filter(({ title }) => title === row.title)),
  }));
  return tables.filter(({ figures }) => figures.length > 0);
}

function writeDocuments(runs: readonly Run[]): void {
  const figures = tablesOf(runs).flatMap((each) => each.figures);
  writeFileSync(publishedFile, `${JSON.stringify(runs, undefined, 2)}\n`);
  writeFileSync(join(root, "docs/benchmarks.svg"), pictureOf(figures));
  replaceFigures(join(root, "docs/explanation/benchmarks.md"), describeRuns(runs));
}

/** Replaces the text between a document's `bench:start` and `bench:end` markers. */
export function replaceFigures(file: string, figures: string): void {
  const text = readFileSync(file, "utf8");
  if (!betweenMarks.test(text)) {
    throw new Error(`"${file}" is missing the <!-- bench:start --> and <!-- bench:end --> markers`);
  }
  const replaced = text.replace(betweenMarks, () => `\n${figures}\n`);
  writeFileSync(file, replaced);
}

/**
 * Returns an SVG chart that compares Quorate with other systems, with throughput on the left and
 * costs on the right.
 */
export function pictureOf(figures: readonly Figure[]): string {
  const otherSystem = /^(hashicorp|etcd|Redis|PostgreSQL)/;
  const shown = figures.filter(({ other }) => otherSystem.test(other?.label ?? ""));
  const { rates = [], costs = [] } = Object.groupBy(shown, ({ unit }) =>
    unit.endsWith("/s") ? "rates" : "costs",
  );
  const height = 48 + 64 * Math.max(rates.length, costs.length);
  const column = (x: number, heading: string, members: readonly Figure[]) => [
    `<text x="${x}" y="26" font-size="15" font-weight="700">${heading}</text>`,
    ...members.map(
      (figure, at) => `<g transform="translate(${x} ${54 + 64 * at})">${barsOf(figure)}</g>`,
    ),
  ];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 880 ${height}" ` +
      'font-family="sans-serif" font-size="12" fill="#1f2328">',
    `<title>${altText}</title><rect width="880" height="${height}" rx="8" fill="#fff"/>`,
    ...column(16, "Higher is better", rates),
    ...column(450, "Lower is better", costs),
    "</svg>\n",
  ].join("\n");
}

function barsOf({ title, unit, value, other }: Figure): string {
  const bar = (y: number, fill: string, shown: NonNullable<Figure["other"]>): string => {
    const width = Math.ceil((220 * shown.value) / Math.max(value, other?.value ?? 0));
    const label = `${shown.label}: ${short(shown.value)} ${unit}`;
    const text = `<text x="${width + 6}" y="${y + 11}">${label}</text>`;
    return `<rect y="${y}" width="${width}" height="14" rx="2" fill="${fill}"/>${text}`;
  };
  const ours = bar(8, "#0b655e", { label: "Quorate", value });
  const theirs = other === undefined ? "" : bar(25, "#afb8c1", other);
  return `<text font-weight="700">${title}</text>${ours}${theirs}`;
}

function cellsOf({ title, unit, value, other, ratio }: Figure): readonly string[] {
  return [
    title,
    `${short(value)} ${unit}`,
    other ? `${other.label}: ${short(other.value)}` : "",
    ratio === undefined ? "" : `${short(ratio)}×`,
  ];
}

/**
 * Formats rows as an aligned table. The `numberColumns` columns that follow the first one are
 * right-aligned.
 */
function table(numberColumns: number, rows: readonly (readonly string[])[]): string {
  const aligned = (cell: string, column: number): string => {
    const width = Math.max(...rows.map((row) => row[column]?.length ?? 0));
    return column >= 1 && column <= numberColumns ? cell.padStart(width) : cell.padEnd(width);
  };
  return rows.map((row) => row.map(aligned).join("  ").trimEnd()).join("\n");
}

function markdown([head = [], ...body]: readonly (readonly string[])[]): string {
  return [head, head.map(() => "---"), ...body].map((row) => `| ${row.join(" | ")} |`).join("\n");
}

function describeConditions({ runs, sampleMs, versions }: Setting): string {
  const date = new Date().toISOString().slice(0, 10);
  const cores = `${availableParallelism()} cores (${cpus()[0]?.model})`;
  const loadSeconds = (SAMPLE_LENGTH * sampleMs) / 1000;
  const flag = `\`--sample-ms ${sampleMs}\``;
  const programs = [`Node.js ${process.versions.node}`, ...versions];
  return [
    `${date}: median of ${runs} rounds, each lasting at least ${loadSeconds} s (${flag}).`,
    `The servers and the load generator shared ${cores}.`,
    `Software: ${programs.join(", ")}.`,
  ].join("\n");
}

function precise(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

function short(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 3 });
}
