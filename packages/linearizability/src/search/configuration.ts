// A configuration of the search: the operations that have taken effect, and the state after them. Every change can be undone.

import { at, itemAt, bitWords, flipBit, hasBit, scramble } from "./cells.ts";
import { none, type Problem } from "./problem.ts";

/** The fields that `remove` cannot restore: finding them again would be a search of its own. */
export type Mark = Pick<Configuration, "state" | "firstPending" | "lastKnown" | "lastCalled">;

/** Taken effect or not, per operation, with what the search asks about it kept up to date. */
export class Configuration {
  readonly #problem: Problem;
  /** A ring of the pending operations in the order of their calls. The number after the last operation closes it. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  /** How many pending operations require a state, per state that some operation requires. */
  readonly #requiring: number[] = [];
  /** Bits of the operations of known outcome that have taken effect. */
  readonly known: Uint32Array;
  /** Bits of the operations of unknown outcome that have taken effect. */
  readonly unknown: Uint32Array;
  /** Number of the present state. */
  state: number;
  /** The pending operation of known outcome that returned first: it must take effect before any call after its return. */
  firstPending = 0;
  /** The highest operation of known outcome that has taken effect, or `none`. */
  lastKnown: number = none;
  /** The latest call of an operation of known outcome and with an effect that has taken effect, or `none`. */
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
    for (let place = 1; place < ring.length; place += 1)
      this.#link(at(ring, place - 1), at(ring, place));
  }

  /** The pending operation that was called next after a pending one, or `none`. By default, the first of all. */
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

  /** Whether one of some operations, given in the order of their numbers, is pending and was called before a position. */
  hasPending(operations: readonly number[], calledBefore: number = Infinity): boolean {
    // The latest are the likeliest to be pending, and none before `firstPending` is.
    for (let place = operations.length - 1; place >= 0; place -= 1) {
      const operation = at(operations, place);
      if (operation < this.firstPending) return false;
      const { called, until } = itemAt(this.#problem.operations, operation);
      if (called < calledBefore && until >= this.lastCalled && !this.has(operation)) return true;
    }
    return false;
  }

  /**
   * Whether a pending operation may still come to the state that it requires. Some other, called before its return, must
   * produce that state, and it must be reached from the present one, or from one that such an operation sets.
   */
  canServe(operation: number): boolean {
    const { operations, isReachable, producersOf, settersFor } = this.#problem;
    const { required, returned } = itemAt(operations, operation);
    if (required === none || required === this.state) return true;
    if (producersOf !== undefined && !this.hasPending(producersOf(required), returned))
      return false;
    return isReachable(this.state, required) || this.hasPending(settersFor(required), returned);
  }

  /** Whether a pending operation requires a state that was left, and no pending one can bring that state back. */
  isStranded(left: number): boolean {
    const producers =
      (this.#requiring[left] ?? 0) > 0 ? this.#problem.producersOf?.(left) : undefined;
    return producers !== undefined && !this.hasPending(producers);
  }

  /** Whether no pending operation can observe the present state, which one of unknown outcome produced. */
  isUnseen(): boolean {
    const witnesses = this.#problem.witnessesOf?.(this.state);
    return witnesses !== undefined && !this.hasPending(witnesses);
  }

  /** Lets a pending operation take effect; the state is the caller's to set. */
  add(operation: number): void {
    const { operations, knownCount } = this.#problem;
    this.#flip(operation, 1);
    this.#link(at(this.#previous, operation), at(this.#next, operation));
    if (operation >= knownCount) return;
    const { isReadOnly, called } = itemAt(operations, operation);
    this.lastKnown = Math.max(this.lastKnown, operation);
    if (!isReadOnly) this.lastCalled = Math.max(this.lastCalled, called);
    while (this.firstPending < knownCount && hasBit(this.known, this.firstPending))
      this.firstPending += 1;
  }

  /** Takes back the operation that was added last. The caller then restores the mark that it took before. */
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
    if (operation >= knownCount) return flipBit(this.unknown, operation - knownCount);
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
