// The leader's side of calls/write-sequence.ts. It knows the last write that it has run for each
// session. Forgetting one is safe: the next write is then sent again.

import type { SequenceMark } from "./requests.ts";

const MAX_SEQUENCES = 4096;

export class Sequences {
  readonly #lastNumbers = new Map<string, number>();

  /** Returns false if the write would overtake its predecessor. Otherwise it counts as run. */
  admit({ id, number, follows }: SequenceMark): boolean {
    if (follows && this.#lastNumbers.get(id) !== number - 1) return false;
    if (this.#lastNumbers.size >= MAX_SEQUENCES) this.clear();
    this.#lastNumbers.set(id, number);
    return true;
  }

  /** Call it when pending writes are undone. They may run again, in any order. */
  clear(): void {
    this.#lastNumbers.clear();
  }
}
