// Decides whether one part of a history is linearizable.
//
// Operations with unknown outcomes can make the exact search very large. If it doesn't finish
// quickly, we run a smaller, relaxed search alongside it, in which those operations can take effect
// any number of times. Because the relaxed search allows more orders, it can only prove that a
// history is *not* linearizable.

import type { Model } from "../model.ts";
import { buildProblem, type Problem, type Searched } from "./problem.ts";
import { Search, type SearchVerdict } from "./search.ts";

/** How many steps the exact search runs before the relaxed search starts. */
const headStartSteps = 5000;

/** Runs the searches for one part in short slices, so that multiple parts can be interleaved. */
export class Decision {
  readonly #problem: Problem;
  readonly #exact: Search;
  #smaller: Search | undefined;
  /**
   * False once the relaxed search can't help, either because every operation has a known outcome or
   * because it has already found an order, which proves nothing.
   */
  #needsSmaller: boolean;
  #smallerSteps = 0;

  constructor(problem: Problem) {
    this.#problem = problem;
    this.#exact = new Search(problem);
    this.#needsSmaller = problem.operations.length > problem.knownCount;
  }

  /** Advances both searches by up to `maxSteps` steps each. */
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

  /** The total number of steps taken by both searches. */
  get steps(): number {
    return this.#exact.steps + this.#smallerSteps;
  }

  /** Estimated memory use, in bytes. */
  get sizeBytes(): number {
    return this.#exact.sizeBytes + (this.#smaller?.sizeBytes ?? 0) + this.#problem.sizeBytes();
  }
}

/**
 * Searches until there's a verdict, or returns "running" if `maxSteps` isn't enough. The caller
 * must already have filtered out any operations that the model ignores.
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
