// Decides whether one part of a history is linearizable.
//
// Operations of unknown outcome can make the exact search very large. If it takes long, a smaller
// search runs beside it, in which these operations may take effect repeatedly. The smaller search
// allows more orders, so it can prove only "not linearizable".

import type { Model } from "../model.ts";
import { buildProblem, type Problem, type Searched } from "./problem.ts";
import { Search, type SearchVerdict } from "./search.ts";

/** The number of steps that the exact search runs alone. */
const headStartSteps = 5000;

/** The searches for one part. They run in slices, so that several parts can take turns. */
export class Decision {
  readonly #problem: Problem;
  readonly #exact: Search;
  #smaller: Search | undefined;
  /**
   * False if there are no unknown operations, or the smaller search has found an order, which
   * proves nothing.
   */
  #needsSmaller: boolean;
  #smallerSteps = 0;

  constructor(problem: Problem) {
    this.#problem = problem;
    this.#exact = new Search(problem);
    this.#needsSmaller = problem.operations.length > problem.knownCount;
  }

  /** Continues each of the two searches for at most `maxSteps` steps. */
  run(maxSteps: number): SearchVerdict {
    const verdict = this.#exact.run(maxSteps);
    if (verdict !== "running" || !this.#needsSmaller || this.#exact.steps < headStartSteps) {
      return verdict;
    }
    this.#smaller ??= new Search(this.#problem, { reusesUnknown: true });
    const smaller = this.#smaller.run(maxSteps);
    this.#smallerSteps = this.#smaller.steps;
    if (smaller !== "linearizable") return smaller;
    this.#needsSmaller = false;
    this.#smaller = undefined;
    return "running";
  }

  /** Steps taken so far by both searches. */
  get steps(): number {
    return this.#exact.steps + this.#smallerSteps;
  }

  /** Memory taken, in bytes; an estimate. */
  get sizeBytes(): number {
    return this.#exact.sizeBytes + (this.#smaller?.sizeBytes ?? 0) + this.#problem.sizeBytes();
  }
}

/**
 * Runs a decision without interruption. Returns "running" if `maxSteps` did not suffice. The
 * operations must not include any that the model ignores.
 */
export function decide<State>(
  model: Model<State>,
  operations: readonly Searched[],
  maxSteps: number,
): SearchVerdict {
  const decision = new Decision(buildProblem(model, operations));
  let verdict = decision.run(Math.min(maxSteps, headStartSteps));
  while (verdict === "running" && decision.steps < maxSteps) verdict = decision.run(headStartSteps);
  return verdict;
}
