// Formats results as tables, and writes the report for a single run.
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { Comparison } from "./against.ts";
import { altText, chartOf } from "./chart.ts";
import { deployedDelays, describeDelays } from "./delays/delays.ts";
import type { Figure } from "./figures.ts";
import { type Result, SAMPLE_LENGTH } from "./measure.ts";
import { summaryRows } from "./rows.ts";
import { type ReportRow, rowsOf, type Run } from "./runs.ts";

interface Setting {
  readonly runs: number;
  readonly sampleMs: number;
  readonly hasDelays: boolean;
  readonly versions: readonly string[];
  /** The disk's own fsync time, which excludes any simulated delay. */
  readonly fsyncMs: number;
}

const outcomeLabels = { win: "Win", loss: "Loss", tie: "Tie" };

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

/** Prints a run's tables, and writes them to `reports/` along with the chart. */
export function writeReport(run: Run): void {
  const tables = describeRuns([run]);
  const folder = join(root, "tooling/bench/reports");
  const file = join(folder, "benchmarks.md");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "benchmarks.svg"), chartOf(rowsOf([run])));
  writeFileSync(file, `# Benchmarks\n\n![${altText}](benchmarks.svg)\n\n${tables}\n`);
  console.log(`\n${tables}\n\nFull report with chart: ${file}`);
}

/** Formats the main wins and losses as one short table. */
export function summarizeRuns(runs: readonly Run[]): string {
  const rows = rowsOf(runs).filter(({ title }) => summaryRows.includes(title));
  return `## Main wins and losses\n\n${tableOf(rows)}`;
}

/** Formats the results as Markdown tables, followed by the conditions of each run. */
export function describeRuns(runs: readonly Run[]): string {
  const bySection = Map.groupBy(rowsOf(runs), ({ heading }) => heading);
  const tables = [...bySection].map(([heading, rows]) => `## ${heading}\n\n${tableOf(rows)}`);
  return [...tables, "## Conditions", runs.map(listItemOf).join("\n")].join("\n\n");
}

function listItemOf({ commit, conditions, hasDelays, isPartial, figures }: Run): string {
  const kind = hasDelays ? "Simulated deployment" : "One host";
  const name = isPartial ? `${kind}, rows measured separately` : kind;
  const rows = isPartial ? figures.map(({ title }) => `- ${title}`) : [];
  const lines = [`- **${name}:** commit ${commit}, ${conditions}`, ...rows];
  return lines.join("\n").replaceAll("\n", "\n  ");
}

/** Formats one section's table, leaving out any column that would be empty. */
function tableOf(rows: readonly ReportRow[]): string {
  const columns = [
    ["Workload", ...rows.map(labelOf)],
    ["Compared with", ...rows.map(({ plain, delayed }) => (plain ?? delayed)?.other?.label ?? "")],
    ["One host", ...rows.map(({ plain }) => cellOf(plain))],
    ["Simulated deployment", ...rows.map(({ delayed }) => cellOf(delayed))],
  ];
  const shown = columns.filter(([, ...cells]) => cells.some((cell) => cell !== ""));
  const lineAt = (at: number) => shown.map((cells) => cells[at] ?? "");
  return markdown(Array.from({ length: 1 + rows.length }, (_, at) => lineAt(at)));
}

function labelOf({ title, plain, delayed }: ReportRow): string {
  const { unit, isRate } = plain ?? delayed ?? {};
  return `${title} (${unit}, ${isRate ? "higher" : "lower"} is better)`;
}

function cellOf(figure: Figure | undefined): string {
  if (figure === undefined) return "";
  const { value, other, ratio, outcome } = figure;
  if (other === undefined) return short(value);
  const values = `${short(value)} vs. ${short(other.value)}`;
  if (ratio === undefined || outcome === undefined) return values;
  return `**${outcomeLabels[outcome]}** ${short(ratio)}× (${values})`;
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

export function describeConditions(setting: Setting): string {
  const { runs, sampleMs, hasDelays, versions, fsyncMs } = setting;
  const date = new Date().toISOString().slice(0, 10);
  const cores = `${availableParallelism()} cores (${cpus()[0]?.model})`;
  const loadSeconds = (SAMPLE_LENGTH * sampleMs) / 1000;
  const flag = `\`--sample-ms ${sampleMs}\``;
  const delays = hasDelays ? `, with ${describeDelays(deployedDelays)}` : "";
  const beforeDelay = hasDelays ? ", before the added delay" : "";
  const programs = [`Node.js ${process.versions.node}`, ...versions];
  return [
    `on ${date}. Median of ${runs} rounds, each lasting at least ${loadSeconds} s (${flag}).`,
    `The servers and the load generator shared ${cores}${delays}.`,
    `A 4 KiB write and fsync took ${short(fsyncMs)} ms (median${beforeDelay}).`,
    `Software: ${programs.join(", ")}.`,
  ].join("\n");
}

export function currentCommit(): string {
  try {
    const options = { cwd: root, encoding: "utf8", stdio: "pipe" } as const;
    return execFileSync("git", ["rev-parse", "--short", "HEAD"], options).trim();
  } catch {
    return "(unknown commit)";
  }
}

function precise(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

function short(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 3 });
}
