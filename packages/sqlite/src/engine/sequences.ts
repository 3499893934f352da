// The leader side of calls/write-sequence.ts, which remembers the last write run for each session.
// It's safe to forget a session, because the client will just resend its next write.

import type { SequenceMark } from "./requests.ts";

const MAX_SEQUENCES = 4096;

export class Sequences {
  readonly #lastNumbers = new Map<string, number>();

  /** Records a write as having run, or returns false if it arrived ahead of its predecessor. */
  admit({ id, number, follows }: SequenceMark): boolean {
    if (follows && this.#lastNumbers.get(id) !== number - 1) return false;
    if (this.#lastNumbers.size >= MAX_SEQUENCES) this.clear();
    this.#lastNumbers.set(id, number);
    return true;
  }

  /** Call this when pending writes are undone, because they may then be rerun in any order. */
  clear(): void {
    this.#lastNumbers.clear();
  }
}
