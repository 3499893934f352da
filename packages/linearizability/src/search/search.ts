// The search for a valid order: depth first over the orders in which the operations may have taken
// effect (Wing and Gong), with a cache of visited configurations (Lowe). choices.ts selects the
// operations that can be next.

import { at, itemAt } from "./cells.ts";
import { type Move, movesOf } from "./choices.ts";
import { Configuration, type Mark } from "./configuration.ts";
import type { Problem } from "./problem.ts";
import { Visited } from "./visited.ts";

/** The result of a search, or "running" if it needs more steps. */
export type SearchVerdict = "linearizable" | "not-linearizable" | "running";

/**
 * One level of the search's stack: the operations that led to it, the mark from before these
 * operations, and the moves that remain to be tried.
 */
type Level = {
  readonly taken: readonly number[];
  readonly mark: Mark;
  readonly moves: Iterator<Move | undefined, void>;
};

/** A search that runs in slices. */
export class Search {
  readonly #problem: Problem;
  readonly #reusesUnknown: boolean;
  readonly #configuration: Configuration;
  readonly #visited = new Visited();
  readonly #levels: Level[] = [];
  #longest: readonly number[] = [];
  #longestKnown = -1;
  #verdict: SearchVerdict = "running";
  /** Steps taken so far. */
  steps = 0;

  /**
   * With `reusesUnknown`, an operation of unknown outcome may take effect any number of times. That
   * search is much smaller. Its "not-linearizable" also holds for the exact search, but its
   * "linearizable" proves nothing.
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

  /** Continues for at most `maxSteps` steps. A step tries one move. */
  run(maxSteps: number): SearchVerdict {
    const end = this.steps + maxSteps;
    for (; this.steps < end && this.#verdict === "running"; this.steps += 1) {
      this.#verdict = this.#step();
    }
    return this.#verdict;
  }

  /** Memory taken by this search alone, in bytes. */
  get sizeBytes(): number {
    return this.#visited.sizeBytes;
  }

  /**
   * The longest valid order so far, as operation numbers. It is complete if the verdict is
   * "linearizable".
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
   * Adds a level for the current configuration. Returns false instead if it was already visited.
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
