// Identifies a mutant by its line of code, as in `if (⟦index <= last → index < last⟧) return;`.
// Unlike a line number, this description stays valid when other parts of the file change.

import type { MutantResult } from "@stryker-mutator/api/core";

const MAX_CODE_LENGTH = 70;

type Mutant = Pick<MutantResult, "location" | "replacement">;

/** Returns a unique description for each of a file's mutants, in source order. */
export function describeAll<M extends Mutant>(
  mutants: readonly M[],
  source: string,
): Map<M, string> {
  const lines = source.split("\n");
  const counts = new Map<string, number>();
  const descriptions = new Map<M, string>();
  for (const mutant of mutants.toSorted(byPosition)) {
    const description = describe(mutant, lines);
    const count = (counts.get(description) ?? 0) + 1;
    counts.set(description, count);
    descriptions.set(mutant, count === 1 ? description : `${description} (${count})`);
  }
  return descriptions;
}

function byPosition({ location: { start: a } }: Mutant, { location: { start: b } }: Mutant) {
  return a.line - b.line || a.column - b.column;
}

/** In `location`, lines and columns are 1-based and the end position is exclusive. */
function describe({ location, replacement }: Mutant, lines: readonly string[]): string {
  const { start, end } = location;
  const text = lines.slice(start.line - 1, end.line).join("\n");
  const from = start.column - 1;
  const to = text.lastIndexOf("\n") + end.column;
  const change = `⟦${shortened(text.slice(from, to))} → ${shortened(replacement)}⟧`;
  return (text.slice(0, from) + change + text.slice(to)).trim();
}

function shortened(code: string): string {
  const line = code.replaceAll(/\s+/g, " ");
  return line.length > MAX_CODE_LENGTH ? `${line.slice(0, MAX_CODE_LENGTH)}…` : line;
}
