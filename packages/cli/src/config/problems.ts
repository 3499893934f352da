// Collects all problems of a configuration, so that one start reports all of them, and suggests words for misspelled ones.

import { QuorateError } from "@quorate/contracts";

export const seeExample = "See the example in the README.";

export class Problems {
  /** Risks that do not prevent the start. */
  readonly warnings: string[] = [];
  readonly #mistakes: Readonly<Record<"code" | "path" | "message" | "hint", string>>[] = [];

  /** True if a mistake was added for exactly this path. */
  has(path: string): boolean {
    return this.#mistakes.some((mistake) => mistake.path === path);
  }

  /** `path` is that of a key, such as `members.n1.peer`; empty for the file as a whole. */
  add(path: string, message: string, hint: string, code = "QUORATE_CONFIG_INVALID"): void {
    this.#mistakes.push({ code, path, message, hint });
  }

  /** Throws one error for all mistakes; its code is that of the first. */
  throwIfAny(source: string): void {
    const [first] = this.#mistakes;
    if (first === undefined) return;
    const lines = this.#mistakes.map(({ path, message }) =>
      path === "" ? message : `${path}: ${message}`,
    );
    const message = `${source}: ${(lines.length === 1 ? lines : [`${lines.length} mistakes`, ...lines]).join("\n  ")}`;
    const hint = [...new Set(this.#mistakes.map((mistake) => mistake.hint))].join("\n");
    throw new QuorateError({
      code: first.code,
      message,
      hint,
      details: { problems: this.#mistakes },
    });
  }
}

/** Returns the end of a message about an unknown word; empty without a suggestion. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const meant = nearest(word, candidates);
  return meant === undefined ? "" : `; did you mean "${meant}"?`;
}

/** The candidate with the fewest edits from `word`, or undefined if none is close enough to be a typing mistake. */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  const maxEdits = Math.max(2, Math.floor(word.length / 3));
  const rated = candidates.map((name) => ({
    name,
    edits: editDistance(word.toLowerCase(), name.toLowerCase()),
  }));
  return rated.toSorted((a, b) => a.edits - b.edits).find(({ edits }) => edits <= maxEdits)?.name;
}

/** Levenshtein distance, one row at a time. Long words are truncated to bound the time. */
function editDistance(left: string, right: string): number {
  const a = left.slice(0, 64);
  const b = right.slice(0, 64);
  let row = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const substituted = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, substituted));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
