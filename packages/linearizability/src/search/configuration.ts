// A configuration is a point in the search: the set of operations that have taken effect, and the
// resulting state. All other operations are *pending*. Every change can be undone, so the search
// can backtrack without copying. The term comes from Lowe's paper and is unrelated to Raft
// configurations.

import { at, itemAt, bitWords, flipBit, hasBit, scramble } from "./cells.ts";
import { none, type Problem } from "./problem.ts";

/**
 * The fields that `remove` can't restore cheaply, which the search saves before each move instead.
 */
export type Mark = Pick<Configuration, "state" | "firstPending" | "lastKnown" | "lastCalled">;

export class Configuration {
  readonly #problem: Problem;
  /**
   * A circular doubly linked list of the pending operations, in call order. The list's sentinel
   * node is at index `operations.length`.
   */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  /** The number of pending operations that require each state. */
  readonly #requiring: number[] = [];
  /** A bit set of the operations with known outcomes that have taken effect. */
  readonly known: Uint32Array;
  /** A bit set of the operations with unknown outcomes that have taken effect. */
  readonly unknown: Uint32Array;
  /** The current state, as numbered by `buildProblem`. */
  state: number;
  /**
   * The earliest-returning pending operation with a known outcome. It has to take effect before any
   * operation that was called after it returned.
   */
  firstPending = 0;
  /** The highest-numbered operation in `known`, or `none` if the set is empty. */
  lastKnown: number = none;
  /**
   * The latest call position of any write in `known`, or `none` if there isn't one. An optional
   * operation can no longer take effect once this passes its `until` position.
   */
  lastCalled: number = none;
  /** The number of operations in `known`. */
  knownCount = 0;
  /** A hash of `known`, updated incrementally. */
  hash = 0;

  constructor(problem: Problem) {
    const { operations, knownCount, byCall } = problem;
    this.#problem = problem;
    this.state = problem.initial;
    this.known = bitWords(knownCount);
    this.unknown = bitWords(operations.length - knownCount);
    for (const { required } of operations) this.#changeRequiring(required, 1);
    this.#next = new Int32Array(operations.length + 1);
    this.#previous = new Int32Array(operations.length + 1);
    const ring = [operations.length, ...byCall, operations.length];
    for (let place = 1; place < ring.length; place += 1) {
      this.#link(at(ring, place - 1), at(ring, place));
    }
  }

  /**
   * Returns the pending operation that follows `operation` in call order, or `none` if it's the
   * last. With no argument, returns the first pending operation.
   */
  calledAfter(operation: number = this.#problem.operations.length): number {
    const next = at(this.#next, operation);
    return next === this.#problem.operations.length ? none : next;
  }

  /** Returns true if the operation has taken effect. */
  has(operation: number): boolean {
    const { knownCount } = this.#problem;
    return operation < knownCount
      ? hasBit(this.known, operation)
      : hasBit(this.unknown, operation - knownCount);
  }

  /**
   * Returns true if any of the given operations is still pending and was called before
   * `calledBefore`. `operations` must be sorted in ascending order.
   */
  hasPending(operations: readonly number[], calledBefore: number = Infinity): boolean {
    // Search backwards, since later operations are more likely to be pending. We can stop at
    // `firstPending` because everything before it has already taken effect.
    for (let place = operations.length - 1; place >= 0; place -= 1) {
      const operation = at(operations, place);
      if (operation < this.firstPending) return false;
      const { called, until } = itemAt(this.#problem.operations, operation);
      if (called < calledBefore && until >= this.lastCalled && !this.has(operation)) return true;
    }
    return false;
  }

  /**
   * Returns true if the state that a pending operation requires is still attainable.
   *
   * Unless we're already in that state, another operation has to produce it before this one
   * returns. It must also be reachable, either from the current state or from a state that a
   * pending operation sets.
   */
  canServe(operation: number): boolean {
    const { operations, isReachable, producersOf, settersFor } = this.#problem;
    const { required, returned } = itemAt(operations, operation);
    if (required === none || required === this.state) return true;
    if (producersOf !== undefined && !this.hasPending(producersOf(required), returned)) {
      return false;
    }
    return isReachable(this.state, required) || this.hasPending(settersFor(required), returned);
  }

  /**
   * Returns true if a pending operation requires the state we just left, but no pending operation
   * can bring that state back.
   */
  isStranded(left: number): boolean {
    const producers =
      (this.#requiring[left] ?? 0) > 0 ? this.#problem.producersOf?.(left) : undefined;
    return producers !== undefined && !this.hasPending(producers);
  }

  /**
   * Returns true if no pending operation can observe the current state. This is checked right after
   * applying an operation with an unknown outcome.
   */
  isUnseen(): boolean {
    const witnesses = this.#problem.witnessesOf?.(this.state);
    return witnesses !== undefined && !this.hasPending(witnesses);
  }

  /**
   * Marks a pending operation as having taken effect. The caller is responsible for updating
   * `state`.
   */
  add(operation: number): void {
    const { operations, knownCount } = this.#problem;
    this.#flip(operation, 1);
    this.#link(at(this.#previous, operation), at(this.#next, operation));
    if (operation >= knownCount) return;
    const { isReadOnly, called } = itemAt(operations, operation);
    this.lastKnown = Math.max(this.lastKnown, operation);
    if (!isReadOnly) this.lastCalled = Math.max(this.lastCalled, called);
    while (this.firstPending < knownCount && hasBit(this.known, this.firstPending)) {
      this.firstPending += 1;
    }
  }

  /**
   * Undoes the most recent `add`. The caller must then `restore` the mark it saved before that
   * `add`.
   */
  remove(operation: number): void {
    this.#flip(operation, -1);
    this.#link(at(this.#previous, operation), operation);
    this.#link(operation, at(this.#next, operation));
  }

  mark(): Mark {
    const { state, firstPending, lastKnown, lastCalled } = this;
    return { state, firstPending, lastKnown, lastCalled };
  }

  restore(mark: Mark): void {
    this.state = mark.state;
    this.firstPending = mark.firstPending;
    this.lastKnown = mark.lastKnown;
    this.lastCalled = mark.lastCalled;
  }

  #flip(operation: number, change: 1 | -1): void {
    const { operations, knownCount } = this.#problem;
    if (operation >= knownCount) {
      flipBit(this.unknown, operation - knownCount);
      return;
    }
    flipBit(this.known, operation);
    this.knownCount += change;
    this.hash ^= scramble(operation);
    this.#changeRequiring(itemAt(operations, operation).required, -change);
  }

  #changeRequiring(state: number, change: number): void {
    if (state !== none) this.#requiring[state] = (this.#requiring[state] ?? 0) + change;
  }

  #link(first: number, second: number): void {
    this.#next[first] = second;
    this.#previous[second] = first;
  }
}
