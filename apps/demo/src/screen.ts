// Draws the interactive demo's terminal display: the nodes, write counts, keyboard shortcuts and
// recent events. Each frame overwrites the previous one.

import { styleText } from "node:util";
import type { NodeStatus } from "@quorate/counter";
import type { Condition } from "./recorder.ts";

type Statuses = ReadonlyMap<
  string,
  Pick<NodeStatus, "role" | "term" | "commitIndex" | "lastApplied">
>;

type NodeRow = { readonly id: string; readonly url: string; readonly condition: Condition };

/** Everything displayed in one frame. */
export type Picture = {
  readonly title: string;
  readonly rows: readonly NodeRow[];
  readonly statuses: Statuses;
  readonly acknowledged: number;
  readonly perSecond: number;
  readonly inFlight: number;
  readonly events: readonly string[];
  readonly keys: string;
  /** The dashboard's URL. */
  readonly page: string;
};

/** The number of event lines in each frame. */
export const shownEvents = 8;

/**
 * Returns the lines of a frame. There are always the same number, so that each frame exactly covers
 * the previous one.
 */
export function linesOf(picture: Picture, width: number = Infinity): readonly string[] {
  const { acknowledged, perSecond, inFlight } = picture;
  const events = picture.events.flatMap((line) => wrap(line, width)).slice(-shownEvents);
  return [
    picture.title,
    "",
    styleText("bold", columns("NODE", "ROLE", "TERM", "COMMIT", "APPLIED", "ADDRESS")),
    ...picture.rows.map((row) => nodeLine(row, picture.statuses)),
    "",
    `writes acknowledged = ${acknowledged} (${perSecond}/s), in flight = ${inFlight}`,
    `keys  ${picture.keys}`,
    `Dashboard  ${picture.page}`,
    "",
    ...events,
    ...Array.from({ length: shownEvents - events.length }, () => ""),
  ];
}

/** Draws a frame over the last `drawnLines` lines, and returns the number of lines drawn. */
export function draw(output: NodeJS.WriteStream, picture: Picture, drawnLines: number): number {
  // A terminal reports 0 columns if its size was never set.
  const width = output.columns || 80;
  const lines = linesOf(picture, width);
  const up = drawnLines === 0 ? "" : `\u001b[${drawnLines}A`;
  // Truncate long lines. If the terminal wrapped them, the next frame wouldn't move the cursor up
  // far enough.
  const text = lines.map((line) => `${cut(line, width)}\u001b[K\n`).join("");
  output.write(`${up}\r${text}`);
  return lines.length;
}

function nodeLine({ id, url, condition }: NodeRow, statuses: Statuses): string {
  const status = statuses.get(id);
  if (condition === "down" || condition === "paused" || status === undefined) {
    const word = condition === "running" ? "starting" : condition;
    return styleText("dim", columns(id, word, "-", "-", "-", url));
  }
  const { role, term, commitIndex, lastApplied } = status;
  const address = condition === "cut off" ? `${url}  cut off` : url;
  const line = columns(
    id,
    role === "leader" ? "LEADER" : role,
    term,
    commitIndex,
    lastApplied,
    address,
  );
  return role === "leader" ? styleText("green", line) : line;
}

function columns(...cells: readonly (string | number)[]): string {
  const [id = "", role = "", term = "", commit = "", applied = "", address] = cells.map(String);
  const numbers = `${term.padStart(5)} ${commit.padStart(8)} ${applied.padStart(8)}`;
  return `  ${id.padEnd(5)} ${role.padEnd(12)} ${numbers}   ${address}`;
}

/** Wraps a long event at a clause boundary, and indents the continuation to clear the timestamp. */
function wrap(line: string, width: number): readonly string[] {
  if (line.length < width) return [line];
  const ends = ["; ", ". ", ": "].map((mark) => line.lastIndexOf(mark, width - 2) + 1);
  const end = ends.find((each) => each > 0);
  return end === undefined
    ? [line]
    : [line.slice(0, end), ...wrap(" ".repeat(18) + line.slice(end), width)];
}

/**
 * Truncates a line to fit `width`. Lines with escape codes are left alone, which is safe because
 * only the short table rows have them.
 */
function cut(line: string, width: number): string {
  return line.includes("\u001b") || line.length < width
    ? line
    : line.slice(0, Math.max(0, width - 1));
}
