// Draws the chart in the README, which shows every comparison with another system as a ratio.
import type { Figure } from "./figures.ts";

/** One workload's results on a single host, and with simulated delays. Either may be missing. */
export interface ChartRow {
  readonly plain?: Figure | undefined;
  readonly delayed?: Figure | undefined;
}

export const altText =
  "Benchmark results for Quorate compared with hashicorp/raft, etcd, Redis and PostgreSQL";

const WIDTH = 880;
const LINE_HEIGHT = 20;
/** The scale is logarithmic, so 2× and 0.5× get equally long bars. */
const PIXELS_PER_DOUBLING = 19;
const MAX_BAR_WIDTH = 76;
const colours = {
  win: "#0b655e",
  loss: "#c2570c",
  tie: "#59636e",
  faint: "#59636e",
  stripe: "#f3f5f7",
};
/** `x` is the position of 1×, where the bars start. */
const columns = [
  { set: "plain", heading: "One host", x: 540 },
  { set: "delayed", heading: "Simulated deployment", x: 765 },
] as const;

export function chartOf(rows: readonly ChartRow[]): string {
  const shown = rows.filter((row) => anyFigureOf(row)?.other?.isOtherSystem);
  const { rates = [], costs = [] } = Object.groupBy(shown, (row) =>
    anyFigureOf(row)?.isRate ? "rates" : "costs",
  );
  const lines = [
    `<text x="16">Each bar is Quorate's result divided by the other system's, on a logarithmic ` +
      `scale up to ${2 ** (MAX_BAR_WIDTH / PIXELS_PER_DOUBLING)}×. ` +
      "Wins point to the right, and losses to the left.</text>",
    ...section("Throughput (higher is better)", rates),
    ...section("Latency and resource usage (lower is better)", costs),
  ];
  const height = LINE_HEIGHT * (lines.length + 1.5);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" ` +
      'font-family="sans-serif" font-size="12" fill="#1f2328">',
    `<title>${altText}</title><rect width="${WIDTH}" height="${height}" rx="8" fill="#fff"/>`,
    ...lines.map((line, at) => `<g transform="translate(0 ${26 + LINE_HEIGHT * at})">${line}</g>`),
    "</svg>\n",
  ].join("\n");
}

function section(title: string, rows: readonly ChartRow[]): readonly string[] {
  if (rows.length === 0) return [];
  const headings = columns.map(
    ({ heading, x }) => `<text x="${x}" text-anchor="middle">${heading}</text>`,
  );
  const header = `<text x="16">${title}</text>${headings.join("")}`;
  return ["", `<g font-size="14" font-weight="700">${header}</g>`, ...rows.map(lineOf)];
}

function lineOf(row: ChartRow, at: number): string {
  const { title = "", other } = anyFigureOf(row) ?? {};
  const fill = at % 2 === 0 ? colours.stripe : "none";
  const stripe = `<rect x="8" y="-14" width="${WIDTH - 16}" height="20" fill="${fill}"/>`;
  const system = `<tspan fill="${colours.faint}">· ${other?.label}</tspan>`;
  const bars = columns.map(({ set, x }) => barOf(row[set], x));
  return `${stripe}<text x="16">${title} ${system}</text>${bars.join("")}`;
}

function barOf(figure: Figure | undefined, x: number): string {
  const { ratio, outcome, isRate } = figure ?? {};
  if (ratio === undefined || outcome === undefined) return "";
  const isBetter = ratio > 1 === isRate;
  const doublings = Math.abs(Math.log2(ratio));
  const width = Math.min(MAX_BAR_WIDTH, Math.max(1, Math.round(PIXELS_PER_DOUBLING * doublings)));
  const left = isBetter ? x : x - width;
  // The label goes on the opposite side of 1× from the bar, where there's always room.
  const position = isBetter ? `x="${x - 5}" text-anchor="end"` : `x="${x + 5}"`;
  const bar = `<rect x="${left}" y="-10" width="${width}" height="12" fill="${colours[outcome]}"/>`;
  return `${bar}<text ${position}>${roughRatio(ratio)} ${outcome}</text>`;
}

/** Formats a ratio with two significant digits, such as `0.30×`. */
export function roughRatio(ratio: number): string {
  const digits = { minimumSignificantDigits: 2, maximumSignificantDigits: 2 };
  return `${ratio.toLocaleString("en", digits)}×`;
}

function anyFigureOf({ plain, delayed }: ChartRow): Figure | undefined {
  return plain ?? delayed;
}
