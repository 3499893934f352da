// One point of the search: the set of operations that have taken effect, and the state after them.
// The other operations are "pending". Every change can be undone, so the search backtracks without
// copying. The term comes from Lowe's paper and has nothing to do with Raft's configurations.

import { at, itemAt, bitWords, flipBit, hasBit, scramble } from "./cells.ts";
import { none, type Problem } from "./problem.ts";

/** The fields that `remove` cannot restore cheaply. The search saves them before each move. */
export type Mark = Pick<Configuration, "state" | "firstPending" | "lastKnown" | "lastCalled">;

export class Configuration {
  readonly #problem: Problem;
  /**
   * A doubly linked ring of the pending operations, in the order of their calls. The number after
   * the last operation is the ring's head.
   */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  /** For each state, the number of pending operations that require it. */
  readonly #requiring: number[] = [];
  /** Bits of the operations of known outcome that have taken effect. */
  readonly known: Uint32Array;
  /** Bits of the operations of unknown outcome that have taken effect. */
  readonly unknown: Uint32Array;
  /** Number of the present state. */
  state: number;
  /**
   * The pending operation of known outcome that returned first. It must take effect before any
   * operation that was called after its return.
   */
  firstPending = 0;
  /** The highest operation of known outcome that has taken effect, or `none`. */
  lastKnown: number = none;
  /**
   * The latest call position among the writing operations of known outcome that have taken effect,
   * or `none`. An operation whose `until` is before this position can no longer take effect.
   */
  lastCalled: number = none;
  /** How many operations of known outcome have taken effect. */
  knownCount = 0;
  /** Hash of `known`. */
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
   * Returns the pending operation that was called next after `operation`, or `none`. Without an
   * argument, returns the first pending operation.
   */
  calledAfter(operation: number = this.#problem.operations.length): number {
    const next = at(this.#next, operation);
    return next === this.#problem.operations.length ? none : next;
  }

  /** Whether an operation has taken effect. */
  has(operation: number): boolean {
    const { knownCount } = this.#problem;
    return operation < knownCount
      ? hasBit(this.known, operation)
      : hasBit(this.unknown, operation - knownCount);
  }

  /**
   * Whether any of the operations is pending and was called before a position. The operations must
   * be in ascending order.
   */
  hasPending(operations: readonly number[], calledBefore: number = Infinity): boolean {
    // Search backwards: late operations are most likely pending, and none before `firstPending` is.
    for (let place = operations.length - 1; place >= 0; place -= 1) {
      const operation = at(operations, place);
      if (operation < this.firstPending) return false;
      const { called, until } = itemAt(this.#problem.operations, operation);
      if (called < calledBefore && until >= this.lastCalled && !this.has(operation)) return true;
    }
    return false;
  }

  /**
   * Whether a pending operation can still get the state that it requires.
   *
   * Unless that is the current state, another operation must produce it before this operation
   * returns. The state must also be reachable, from the current state or from a state that a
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
   * Whether a pending operation requires the state `left`, and no pending operation can restore it.
   */
  isStranded(left: number): boolean {
    const producers =
      (this.#requiring[left] ?? 0) > 0 ? this.#problem.producersOf?.(left) : undefined;
    return producers !== undefined && !this.hasPending(producers);
  }

  /**
   * Whether no pending operation can observe the current state, which an operation of unknown
   * outcome has just produced.
   */
  isUnseen(): boolean {
    const witnesses = this.#problem.witnessesOf?.(this.state);
    return witnesses !== undefined && !this.hasPending(witnesses);
  }

  /** Records that a pending operation has taken effect. The caller sets `state`. */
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
   * Undoes the last `add`. The caller must then restore the mark that it took before that `add`.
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
