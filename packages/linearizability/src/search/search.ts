// Searches for a valid order using a depth-first search over the orders in which the operations
// could have taken effect (Wing and Gong), with a cache of visited configurations (Lowe). The
// candidates at each step come from choices.ts.

import { at, itemAt } from "./cells.ts";
import { type Move, movesOf } from "./choices.ts";
import { Configuration, type Mark } from "./configuration.ts";
import type { Problem } from "./problem.ts";
import { Visited } from "./visited.ts";

/** The result of a search, or "running" if it needs more steps. */
export type SearchVerdict = "linearizable" | "not-linearizable" | "running";

/**
 * A frame on the search stack. It holds the operations that were applied to get here, the mark
 * needed to undo them, and the moves that haven't been tried yet.
 */
type Level = {
  readonly taken: readonly number[];
  readonly mark: Mark;
  readonly moves: Iterator<Move | undefined, void>;
};

/** A resumable search that runs a limited number of steps at a time. */
export class Search {
  readonly #problem: Problem;
  readonly #reusesUnknown: boolean;
  readonly #configuration: Configuration;
  readonly #visited = new Visited();
  readonly #levels: Level[] = [];
  #longest: readonly number[] = [];
  #longestKnown = -1;
  #verdict: SearchVerdict = "running";
  steps = 0;

  /**
   * If `reusesUnknown` is set, an operation with an unknown outcome can take effect any number of
   * times, which makes the search space much smaller. A "not-linearizable" verdict from this
   * relaxed search also holds for the exact search, but a "linearizable" verdict proves nothing.
   */
  constructor(
    problem: Problem,
    { reusesUnknown = false }: { readonly reusesUnknown?: boolean } = {},
  ) {
    this.#problem = problem;
    this.#reusesUnknown = reusesUnknown;
    this.#configuration = new Configuration(problem);
    this.#descend([], this.#configuration.mark());
    for (let operation = 0; operation < problem.knownCount; operation += 1) {
      if (!this.#configuration.canServe(operation)) this.#verdict = "not-linearizable";
    }
  }

  /** Advances the search by up to `maxSteps` steps, trying one move per step. */
  run(maxSteps: number): SearchVerdict {
    const end = this.steps + maxSteps;
    for (; this.steps < end && this.#verdict === "running"; this.steps += 1) {
      this.#verdict = this.#step();
    }
    return this.#verdict;
  }

  /** Memory used by this search, in bytes, not counting the shared `Problem`. */
  get sizeBytes(): number {
    return this.#visited.sizeBytes;
  }

  /**
   * The longest valid order found so far, as a list of operation numbers. If the verdict is
   * "linearizable", this is a complete order.
   */
  get longest(): readonly number[] {
    this.#remember();
    return this.#longest;
  }

  #step(): SearchVerdict {
    if (this.#configuration.firstPending === this.#problem.knownCount) return "linearizable";
    const { taken, mark, moves } = itemAt(this.#levels, this.#levels.length - 1);
    const next = moves.next();
    if (next.done !== true) {
      if (next.value !== undefined) this.#try(next.value);
      return "running";
    }
    this.#remember();
    this.#levels.pop();
    this.#undo(taken, mark);
    return this.#levels.length === 0 ? "not-linearizable" : "running";
  }

  #try({ operations, state }: Move): void {
    const { knownCount, bridge } = this.#problem;
    const configuration = this.#configuration;
    const mark = configuration.mark();
    const taken = this.#reusesUnknown
      ? operations.filter((operation) => operation < knownCount)
      : operations;
    for (const operation of taken) configuration.add(operation);
    configuration.state = state;
    const isSingleUnknown = bridge === undefined && at(operations, 0) >= knownCount;
    const isHopeless =
      (state !== mark.state && configuration.isStranded(mark.state)) ||
      (isSingleUnknown && configuration.isUnseen());
    if (isHopeless || !this.#descend(taken, mark)) this.#undo(taken, mark);
  }

  /**
   * Pushes a stack frame for the current configuration, or returns false if the configuration has
   * already been visited.
   */
  #descend(taken: readonly number[], mark: Mark): boolean {
    const comparesUnknown =
      !this.#reusesUnknown && this.#problem.operations.length > this.#problem.knownCount;
    if (!this.#visited.add(this.#configuration, comparesUnknown)) return false;
    this.#levels.push({
      taken,
      mark,
      moves: movesOf(this.#problem, this.#configuration, this.#reusesUnknown),
    });
    return true;
  }

  #undo(taken: readonly number[], mark: Mark): void {
    for (let place = taken.length - 1; place >= 0; place -= 1) {
      this.#configuration.remove(at(taken, place));
    }
    this.#configuration.restore(mark);
  }

  #remember(): void {
    if (this.#configuration.knownCount <= this.#longestKnown) return;
    this.#longestKnown = this.#configuration.knownCount;
    this.#longest = this.#levels.flatMap(({ taken }) => taken);
  }
}
