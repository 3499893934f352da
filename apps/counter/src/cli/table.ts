// Tables, durations and counts, as every command prints them.

import { stripVTControlCharacters } from "node:util";

type Row = readonly (string | number | undefined)[];

/** Returns columns with two blanks between them and none at the ends of lines. An undefined cell is a dash. */
export function tableText(head: Row, body: readonly Row[]): string {
  const rows = [head, ...body].map((row) => row.map((cell) => String(cell ?? "-")));
  const widthOf = (cell = ""): number => stripVTControlCharacters(cell).length;
  const widths = head.map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]))));
  const padded = (cell: string, column: number): string => cell + " ".repeat((widths[column] ?? 0) - widthOf(cell));
  return rows.map((row) => `${row.map(padded).join("  ").trimEnd()}\n`).join("");
}

export function durationText(ms: number | undefined): string | undefined {
  if (ms === undefined) return undefined;
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`;
}

export function countText(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns a text such as "3 voters and 1 learner". */
export function membersText({ voters, all }: { readonly voters: number; readonly all: number }): string {
  return `${countText(voters, "voter")}${all === voters ? "" : ` and ${countText(all - voters, "learner")}`}`;
}
