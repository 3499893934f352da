// Collects the problems of a configuration, so that one start reports all of them. It also suggests
// the correct spelling of a misspelled word.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { closestMatch } from "leven";

/** A mistake that prevents the start. */
export type Problem = {
  /** The key, such as `members.n1.peer`. Empty for the configuration as a whole. */
  readonly path: string;
  /** Continues the path, as in "is missing". */
  readonly message: string;
  /** True for the message of a library, which names its option itself. */
  readonly isComplete?: boolean;
  readonly hint: string;
  /** Default: `QUORATE_CONFIG_INVALID`. */
  readonly code?: string;
  readonly reason?: string;
};

export const seeExample = 'See the example in the guide "Configure nodes" of Quorate.';
const whereToCorrect = "Set the keys in the file of --config FILE, with flags, or with variables.";

export class Problems {
  /** Risks that do not prevent the start. */
  readonly warnings: string[] = [];
  readonly #problems: Problem[] = [];
  readonly #source: string;

  /** `source` names the configuration in the error, for example by its file. */
  constructor(source: string) {
    this.#source = source;
  }

  add({ code = "QUORATE_CONFIG_INVALID", ...problem }: Problem): void {
    this.#problems.push({ code, ...problem });
  }

  /**
   * Returns the result of a library's check, or undefined after adding its error as a problem.
   * `furtherHints` has the remedies that only the command line offers, by the name of the option.
   */
  collect<Result>(
    check: () => Result,
    furtherHints: Readonly<Record<string, string>> = {},
  ): Result | undefined {
    try {
      return check();
    } catch (error) {
      if (!isQuorateError(error)) throw error;
      const { code, message, details } = error;
      const path = String(details["option"]);
      const hint = path in furtherHints ? `${error.hint}. ${furtherHints[path]}` : error.hint;
      const reason = typeof details["reason"] === "string" ? { reason: details["reason"] } : {};
      this.add({ code, ...reason, path, message, hint, isComplete: true });
      return undefined;
    }
  }

  warn(warning: string): void {
    this.warnings.push(warning);
  }

  /** Returns true if this key, or a key or an item within it, has a problem. */
  has(key: string): boolean {
    const isWithin = (path: string) => path.startsWith(`${key}[`) || path.startsWith(`${key}.`);
    return this.#problems.some(({ path }) => path === key || isWithin(path));
  }

  throwIfAny(): void {
    if (this.#problems.length > 0) {
      throw this.toError();
    }
  }

  /**
   * Returns one error for all problems. It has the code of the first problem. If there are several
   * problems, the message lists each with its hint.
   */
  toError(): QuorateError {
    const problems = this.#problems;
    const [first] = problems;
    const isSingle = first !== undefined && problems.length === 1;
    return new QuorateError({
      code: first?.code ?? "QUORATE_CONFIG_INVALID",
      reason: first?.reason,
      message: `${this.#source}: ${isSingle ? describeProblem(first) : listProblems(problems)}`,
      hint: isSingle ? first.hint : `${whereToCorrect}\n${seeExample}`,
      details: { problems },
    });
  }
}

/** Returns `; did you mean "…"?`, or an empty string if no candidate is similar to the word. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const meant = nearest(word, candidates);
  return meant === undefined ? "" : `; did you mean "${meant}"?`;
}

/** Returns the most similar candidate, if the difference could be a typo. Ignores the case. */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  const maxDistance = Math.max(2, Math.floor(word.length / 3));
  const lowerCase = candidates.map((candidate) => candidate.toLowerCase());
  const match = closestMatch(word.toLowerCase(), lowerCase, { maxDistance });
  return candidates.find((candidate) => candidate.toLowerCase() === match);
}

function describeProblem({ path, message, isComplete }: Problem): string {
  return path === "" || isComplete === true ? message : `${path}: ${message}`;
}

function listProblems(problems: readonly Problem[]): string {
  const lines = [`${problems.length} mistakes`];
  for (const [at, problem] of problems.entries()) {
    lines.push(`  ${describeProblem(problem)}`);
    // Neighbours with the same hint share it, and the hint of the error refers to the example.
    const isRepeated = problem.hint === problems[at + 1]?.hint || problem.hint === seeExample;
    if (!isRepeated) lines.push(`    ${problem.hint}`);
  }
  return lines.join("\n");
}
