// Finds the watches affected by a write. This takes one lookup for the exact key, plus one for each
// distinct prefix length being watched in the table, regardless of how many watches there are.

import type { Read } from "./read-set.ts";

type Readers<Reader> = Map<string, Set<Reader>>;

type TableIndex<Reader> = {
  readonly keys: Readers<Reader>;
  readonly prefixesByLength: Map<number, Readers<Reader>>;
};

/** Maps each key or prefix to the readers that depend on it. */
export class ReadIndex<Reader> {
  readonly #tables = new Map<string, TableIndex<Reader>>();
  readonly #onWritten: (reader: Reader) => void;

  constructor(onWritten: (reader: Reader) => void) {
    this.#onWritten = onWritten;
  }

  add(reader: Reader, { table, key, isPrefix }: Read): void {
    const index = this.#tables.getOrInsertComputed(table, () => ({
      keys: new Map(),
      prefixesByLength: new Map(),
    }));
    const readers = isPrefix
      ? index.prefixesByLength.getOrInsertComputed(key.length, () => new Map())
      : index.keys;
    readers.getOrInsertComputed(key, () => new Set()).add(reader);
  }

  delete(reader: Reader, { table, key, isPrefix }: Read): void {
    const index = this.#tables.get(table);
    if (index === undefined) return;
    const { keys, prefixesByLength } = index;
    const readers = isPrefix ? prefixesByLength.get(key.length) : keys;
    if (readers === undefined) return;
    readers.get(key)?.delete(reader);
    if (readers.get(key)?.size === 0) readers.delete(key);
    if (isPrefix && readers.size === 0) prefixesByLength.delete(key.length);
    if (keys.size === 0 && prefixesByLength.size === 0) this.#tables.delete(table);
  }

  /**
   * Calls `onWritten` for every reader of a key, and removes the matching entries from the index.
   * If they were kept, a thousand writes under the same prefix would notify each of its readers a
   * thousand times.
   */
  written(table: string, key: string): void {
    const index = this.#tables.get(table);
    if (index === undefined) return;
    if (index.keys.size > 0) this.#notify(index.keys, key);
    for (const [length, readers] of index.prefixesByLength) {
      if (length <= key.length) this.#notify(readers, key.slice(0, length));
    }
  }

  #notify(readers: Readers<Reader>, key: string): void {
    const found = readers.get(key);
    if (found === undefined) return;
    readers.delete(key);
    for (const reader of found) this.#onWritten(reader);
  }
}
