// Tables, durations and counts, as every command prints them.

type Cell = string | number | undefined | { readonly bold: string };

/** East Asian scripts and emoji, which take two columns of a terminal. */
const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60\p{Emoji_Presentation}]/gu;

/** Returns columns with two blanks between them and none at the ends of lines. An undefined cell is a dash. */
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

/** Cells come from the nodes. Control characters are replaced, so that they cannot forge rows or control the terminal. */
function textOf(cell: Cell): string {
  return String((cell instanceof Object ? cell.bold : cell) ?? "-").replaceAll(
    /\p{Cc}/gu,
    "\uFFFD",
  );
}

function widthOf(text: string): number {
  return text.replaceAll(/\p{Mn}/gu, "").replaceAll(wide, "..").length;
}

export function durationText(ms: number | undefined): string | undefined {
  if (ms === undefined) return undefined;
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`;
}

export function countText(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns a text such as "3 voters and 1 learner". */
export function membersText({
  voters,
  all,
}: {
  readonly voters: number;
  readonly all: number;
}): string {
  return `${countText(voters, "voter")}${all === voters ? "" : ` and ${countText(all - voters, "learner")}`}`;
}
