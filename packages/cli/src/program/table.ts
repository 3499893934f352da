// Formats tables, durations and counts consistently across all commands.

type Cell = string | number | undefined | { readonly bold: string };

/** Formats a table with two spaces between columns. Undefined cells are shown as a dash. */
export async function tableText(
  head: readonly string[],
  body: readonly (readonly Cell[])[],
): Promise<string> {
  // A static import would add 30 ms to every command, including the one that starts a node.
  const { default: stringWidth } = await import("string-width");
  const rows = [head, ...body];
  const widths = head.map((_, column) =>
    Math.max(...rows.map((row) => stringWidth(textOf(row[column])))),
  );
  const padded = (cell: Cell, column: number): string => {
    const text = textOf(cell);
    const shown = cell instanceof Object ? `\u001b[1m${text}\u001b[22m` : text;
    return shown + " ".repeat((widths[column] ?? 0) - stringWidth(text));
  };
  return rows.map((row) => `${row.map(padded).join("  ").trimEnd()}\n`).join("");
}

/**
 * Returns a cell's text with control characters replaced, so that data from a node can't forge rows
 * or inject terminal escape sequences.
 */
function textOf(cell: Cell): string {
  const content = cell instanceof Object ? cell.bold : cell;
  return String(content ?? "-").replaceAll(/[\p{Cc}\u2028\u2029]/gu, "\uFFFD");
}

export function durationText(ms: number | undefined): string | undefined {
  if (ms === undefined) return undefined;
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`;
}

export function countText(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Formats member counts, for example "3 voters and 1 learner". */
export function membersText(counts: { readonly voters: number; readonly all: number }): string {
  const voters = countText(counts.voters, "voter");
  const learners = counts.all - counts.voters;
  return learners === 0 ? voters : `${voters} and ${countText(learners, "learner")}`;
}
