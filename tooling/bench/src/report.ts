// Formats results as tables, and writes the report on the service: a table, a picture, and the
// figures in the README and the documents.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { Comparison } from "./against.ts";
import { type Figure, figuresOf } from "./figures.ts";
import type { Result, Series } from "./measure.ts";

const betweenMarks = /(?<=<!-- bench:start -->)[^]*(?=<!-- bench:end -->)/;
const altText = "Throughput, latency and resource use of Quorate beside etcd and Redis";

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

/** Formats the comparison of the working tree with `commit` as a table. */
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

/** Prints the report and writes it to `reports/`. Does nothing if the service was not measured. */
export function publishReport(
  series: readonly Series[],
  {
    toDocuments,
    versions,
  }: { readonly toDocuments: boolean; readonly versions: readonly string[] },
): void {
  const figures = figuresOf(series);
  if (figures.length === 0) return;
  const cells = [["What", "Quorate", "Compared with", "Ratio"], ...figures.map(cellsOf)];
  const conditions = describeConditions(series[0]?.samples.length ?? 0, versions);
  const report = `![${altText}](benchmarks.svg)\n\n${markdown(cells)}\n\n${conditions}`;
  const folder = join(root, "tooling/bench/reports");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "benchmarks.svg"), pictureOf(figures));
  writeFileSync(join(folder, "benchmarks.md"), `# Benchmarks\n\n${report}\n`);
  console.log(
    `\n${table(3, cells)}\n\n${conditions}\nWith a picture: ${join(folder, "benchmarks.md")}`,
  );
  if (!toDocuments) return;
  writeFileSync(join(root, "docs/benchmarks.svg"), pictureOf(figures));
  // The guide is one folder below its picture.
  replaceFigures(join(root, "docs/understand/scaling.md"), report.replace("](", "](../"));
  const picture = `![${altText}](docs/benchmarks.svg)`;
  const summary = `${picture}\n\n${conditions}\n[All figures](docs/understand/scaling.md).`;
  for (const name of readdirSync(root)) {
    if (/^README.*\.md$/.test(name)) replaceFigures(join(root, name), summary);
  }
}

/** Replaces the text between the two marks of a document. */
export function replaceFigures(file: string, figures: string): void {
  const text = readFileSync(file, "utf8");
  if (!betweenMarks.test(text)) {
    throw new Error(`${file} lacks the lines <!-- bench:start --> and <!-- bench:end -->`);
  }
  const replaced = text.replace(betweenMarks, () => `\n${figures}\n`);
  writeFileSync(file, replaced);
}

/** Returns an SVG with two bars for each comparison: rates on the left, costs on the right. */
export function pictureOf(figures: readonly Figure[]): string {
  const shown = figures.filter(
    ({ value, other, unit }) => value > 0 && (other !== undefined || unit === "ms"),
  );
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
    ...column(16, "More is better", rates),
    ...column(450, "Less is better", costs),
    "</svg>\n",
  ].join("\n");
}

function barsOf({ title, unit, value, other }: Figure): string {
  const bar = (y: number, fill: string, shown: NonNullable<Figure["other"]>): string => {
    // A time without a comparison is drawn on a scale of one second.
    const width = Math.ceil((220 * shown.value) / Math.max(value, other?.value ?? 1000));
    const label = `${shown.label}: ${short(shown.value)} ${unit}`;
    const text = `<text x="${width + 6}" y="${y + 11}">${label}</text>`;
    return `<rect y="${y}" width="${width}" height="14" rx="2" fill="${fill}"/>${text}`;
  };
  const ours = bar(8, "#0969da", { label: "Quorate", value });
  const theirs = other === undefined ? "" : bar(25, "#afb8c1", other);
  return `<text font-weight="700">${title}</text>${ours}${theirs}`;
}

function cellsOf({ title, unit, value, other }: Figure): readonly string[] {
  const ratio = other === undefined || other.value === 0 ? "" : `${short(value / other.value)}×`;
  return [
    title,
    `${short(value)} ${unit}`,
    other ? `${other.label}: ${short(other.value)}` : "",
    ratio,
  ];
}

/** Aligns the columns. The `numberColumns` columns after the first are aligned to the right. */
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

function describeConditions(runs: number, versions: readonly string[]): string {
  const date = new Date().toISOString().slice(0, 10);
  const servers = "three servers, values of 128 bytes";
  const cores = `${availableParallelism()} cores (${cpus()[0]?.model})`;
  const programs = [`Node ${process.versions.node}`, ...versions];
  return [
    `Medians of ${runs} runs of \`pnpm bench service\` on ${date}: ${servers},`,
    `fsync before every answer. Servers and load share ${cores}.`,
    `${programs.join(", ")}.`,
  ].join("\n");
}

function precise(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

function short(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 3 });
}
