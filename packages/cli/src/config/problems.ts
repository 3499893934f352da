// Collects configuration errors so that they can all be reported at once, rather than one per
// startup attempt. Also suggests corrections for misspelled words.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { escapeLine, hideSecrets } from "@quorate/contracts/internal";
import { closestMatch } from "leven";

/** A configuration error that prevents the node from starting. */
export type Problem = {
  /**
   * The config key, such as `members.n1.peer`. Empty if the error applies to the whole
   * configuration.
   */
  readonly path: string;
  /** The text printed after the path and a colon, such as "required key is missing". */
  readonly message: string;
  /**
   * True if the message already names the option, as library errors do, so it doesn't need the path
   * as a prefix.
   */
  readonly isComplete?: boolean;
  readonly hint: string;
  /** Defaults to `QUORATE_CONFIG_INVALID`. */
  readonly code?: string;
  readonly reason?: string;
};

export const seeExample = 'For an example, see Quorate\'s "Configure nodes" guide.';
const whereToCorrect =
  "You can set these keys in a config file (`--config FILE`), with flags, or with environment " +
  "variables.";

export class Problems {
  /** Risky settings that don't prevent the node from starting. */
  readonly warnings: string[] = [];
  readonly #problems: Problem[] = [];
  readonly #source: string;

  /** `source` identifies the configuration in error messages, for example by its file name. */
  constructor(source: string) {
    this.#source = source;
  }

  add({ code = "QUORATE_CONFIG_INVALID", ...problem }: Problem): void {
    const texts = { path: hideSecrets(problem.path), message: hideSecrets(problem.message) };
    this.#problems.push({ code, ...problem, ...texts });
  }

  /**
   * Runs a library's validation function and returns its result. If validation fails, records the
   * error as a problem and returns undefined. `furtherHints` maps option names to extra hints that
   * only apply to the CLI.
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

  /** Returns true if a problem has been recorded for this key or anything nested under it. */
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
   * Combines all the problems into one error, using the first problem's code. If there's more than
   * one, the message lists each problem with its hint.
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

/** Returns a `; did you mean "…"?` suffix, or an empty string if no candidate is close enough. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const meant = nearest(word, candidates);
  return meant === undefined ? "" : `; did you mean "${meant}"?`;
}

/**
 * Returns the closest candidate, ignoring case, as long as the difference is small enough to be a
 * typo.
 */
function nearest(word: string, candidates: readonly string[]): string | undefined {
  const maxDistance = Math.max(2, Math.floor(word.length / 3));
  const lowerCase = candidates.map((candidate) => candidate.toLowerCase());
  const match = closestMatch(word.toLowerCase(), lowerCase, { maxDistance });
  return candidates.find((candidate) => candidate.toLowerCase() === match);
}

function describeProblem({ path, message, isComplete }: Problem): string {
  return path === "" || isComplete === true ? message : `${path}: ${message}`;
}

function listProblems(problems: readonly Problem[]): string {
  const lines = [`${problems.length} errors`];
  for (const [at, problem] of problems.entries()) {
    lines.push(`  ${describeProblem(problem)}`);
    // Print a hint only once when consecutive problems share it. Skip `seeExample` too, because the
    // combined error's hint already includes it.
    const isRepeated = problem.hint === problems[at + 1]?.hint || problem.hint === seeExample;
    if (!isRepeated) lines.push(`    ${problem.hint}`);
  }
  return lines.map(escapeLine).join("\n");
}
