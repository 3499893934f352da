// Formats tables, durations, sizes and counts in the same way for all commands.

type Cell = string | number | undefined | { readonly bold: string };

/** East Asian scripts and emoji, which take two columns of a terminal. */
const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60\p{Emoji_Presentation}]/gu;

/** Returns the lines of a table, with two spaces between columns. An undefined cell is a dash. */
export function tableText(head: readonly string[], body: readonly (readonly Cell[])[]): string {
  const rows = [head, ...body];
  const widths = head.map((_, column) =>
    Math.max(...rows.map((row) => widthOf(textOf(row[column])))),
  );
  const padded = (cell: Cell, column: number): string => {
    const text = textOf(cell);
    const shown = cell instanceof Object ? `\u001b[1m${text}\u001b[22m` : text;
    return shown + " ".repeat((widths[column] ?? 0) - widthOf(text));
  };
  return rows.map((row) => `${row.map(padded).join("  ").trimEnd()}\n`).join("");
}

/**
 * Replaces control characters, so that text from a node cannot forge rows or control a terminal.
 */
function textOf(cell: Cell): string {
  const content = cell instanceof Object ? cell.bold : cell;
  return String(content ?? "-").replaceAll(/\p{Cc}/gu, "\uFFFD");
}

function widthOf(text: string): number {
  return text.replaceAll(/\p{Mn}/gu, "").replaceAll(wide, "..").length;
}

export function durationText(ms: number | undefined): string | undefined {
  if (ms === undefined) return undefined;
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`;
}

export function bytesText(bytes: number): string {
  if (bytes < 1024) return `${bytes} bytes`;
  if (bytes < 1024 * 1024) return `${(bytes / 1024).toFixed(1)} KiB`;
  return `${(bytes / 1024 / 1024).toFixed(1)} MiB`;
}

export function countText(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns a text such as "3 voters and 1 learner". */
export function membersText(counts: { readonly voters: number; readonly all: number }): string {
  const voters = countText(counts.voters, "voter");
  const learners = counts.all - counts.voters;
  return learners === 0 ? voters : `${voters} and ${countText(learners, "learner")}`;
}
