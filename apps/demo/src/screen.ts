// The interactive display: nodes, load, latest events and keys. Each update overwrites the previous one.

import { styleText } from "node:util";
import type { NodeStatus } from "@quorate/counter";
import type { Condition } from "./recorder.ts";

type Statuses = ReadonlyMap<
  string,
  Pick<NodeStatus, "role" | "term" | "commitIndex" | "lastApplied">
>;

type NodeRow = { readonly id: string; readonly url: string; readonly condition: Condition };

/** Everything that a picture shows. */
export type Picture = {
  readonly title: string;
  readonly rows: readonly NodeRow[];
  readonly statuses: Statuses;
  readonly acknowledged: number;
  readonly perSecond: number;
  readonly underWay: number;
  readonly events: readonly string[];
  readonly keys: string;
  /** The address of the page. */
  readonly page: string;
};

/** Event lines in the picture. */
export const shownEvents = 8;

/** The lines of a picture; equally many each time, so that it can be drawn over the last one. */
export function linesOf(picture: Picture, width: number = Infinity): readonly string[] {
  const events = picture.events.flatMap((line) => wrap(line, width)).slice(-shownEvents);
  return [
    picture.title,
    "",
    styleText("bold", columns("NODE", "ROLE", "TERM", "COMMIT", "APPLIED", "ADDRESS")),
    ...picture.rows.map((row) => nodeLine(row, picture.statuses)),
    "",
    `writes acknowledged = ${picture.acknowledged} (${picture.perSecond}/s), under way = ${picture.underWay}`,
    `keys  ${picture.keys}`,
    `Dashboard  ${picture.page}`,
    "",
    ...events,
    ...Array.from({ length: shownEvents - events.length }, () => ""),
  ];
}

/** Draws a picture over the previous one, which had `drawnLines` lines, and returns the number of its own. */
export function draw(output: NodeJS.WriteStream, picture: Picture, drawnLines: number): number {
  const lines = linesOf(picture, output.columns);
  const up = drawnLines === 0 ? "" : `\u001b[${drawnLines}A`;
  // Each line is cut to the terminal's width: a wrapped line would break the count of lines to go up.
  output.write(`${up}\r${lines.map((line) => `${cut(line, output.columns)}\u001b[K\n`).join("")}`);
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
  return `  ${id.padEnd(5)} ${role.padEnd(12)} ${term.padStart(5)} ${commit.padStart(8)} ${applied.padStart(8)}   ${address}`;
}

/** Breaks a long event after its semicolons, and aligns the rest behind the time. */
function wrap(line: string, width: number): readonly string[] {
  const end = line.length < width ? 0 : line.lastIndexOf("; ", width - 2) + 1;
  return end === 0
    ? [line]
    : [line.slice(0, end), ...wrap(" ".repeat(18) + line.slice(end), width)];
}

/** Cuts plain text; styled lines are made of short cells and left alone. */
function cut(line: string, width: number): string {
  return line.includes("\u001b") || line.length < width
    ? line
    : line.slice(0, Math.max(0, width - 1));
}
