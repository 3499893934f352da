// The records in a local copy. Writes are staged out of sight, and then published together in one
// synchronous step, so that a reader can never see only some of them.

import { type Change, type Data, isSameData } from "@quorate/state";
import { copyData } from "@quorate/state/internal";

export class Records {
  readonly #published = new Map<string, Data>();
  /** The next value for each key, or undefined if it's going to be deleted. */
  #staged = new Map<string, Data | undefined>();
  /** True if the staged writes are a full copy, which replaces every published record. */
  #isReplacing = false;

  get size(): number {
    return this.#published.size;
  }

  has(key: string): boolean {
    return this.#published.has(key);
  }

  get(key: string): Data | undefined {
    const value = this.#published.get(key);
    return Object.isFrozen(value) ? value : copyData(value);
  }

  sortedKeys(): string[] {
    return [...this.#published.keys()].toSorted();
  }

  /** Discards the staged writes. The ones that follow must add up to a full copy. */
  startOver(): void {
    this.#staged = new Map();
    this.#isReplacing = true;
  }

  stage({ writes }: Change<Data>): void {
    for (const { key, value } of writes) {
      freeze(value);
      // Forget a key that came and went unseen, so that short-lived keys can't pile up.
      if (value === undefined && !this.#published.has(key)) this.#staged.delete(key);
      else this.#staged.set(key, value);
    }
  }

  /** Makes the staged writes visible, and returns their keys. */
  publish(): readonly string[] {
    if (this.#isReplacing) this.#stageDifferences();
    const staged = this.#staged;
    this.#staged = new Map();
    this.#isReplacing = false;
    for (const [key, value] of staged) {
      if (value === undefined) this.#published.delete(key);
      else this.#published.set(key, value);
    }
    return Object.freeze([...staged.keys()]);
  }

  /** Reduces a full copy to what it changes, so that listeners aren't told about the rest. */
  #stageDifferences(): void {
    for (const [key, value] of this.#published) {
      const next = this.#staged.get(key);
      if (isSameData(value, next)) this.#staged.delete(key);
      else this.#staged.set(key, next);
    }
  }
}

/**
 * Deeply freezes a value so that every reader can share it. A byte array can't be frozen, so
 * whatever contains one is left unfrozen too, which tells `get` to copy it.
 */
function freeze(value: Data | undefined): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (value instanceof Uint8Array || !Object.values(value).every(freeze)) return false;
  Object.freeze(value);
  return true;
}
