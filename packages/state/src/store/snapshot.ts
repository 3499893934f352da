// Reads a point-in-time view of the store without blocking writes, using copy-on-write. A cursor
// walks the live records in table and key order, skipping keys that were added after the snapshot
// began. Before a write changes a record that the cursor hasn't reached yet, the snapshot saves a
// copy, which is freed once the cursor passes it.
//
// The memory overhead is therefore one copy of each unread record that has changed. No matter how
// many writes there are, it never exceeds the size of the unread part of the snapshot.

import { QuorateError } from "@quorate/contracts";
import { isSameChecksum, recordChecksum } from "./checksum.ts";
import { IndexedRecords, type TableIndex } from "./indexes.ts";
import { type Address, type BlockPool, NONE } from "./pages.ts";
import { ChunkWriter } from "./snapshot-format.ts";
import type { RecordContent } from "./records.ts";

export class Snapshot implements IterableIterator<Uint8Array> {
  readonly #live: IndexedRecords;
  /**
   * Copies of records that have changed since the snapshot began. They're kept in separate pages so
   * that freeing a copy can't move a live record while a query or command holds a view into it.
   */
  readonly #saved: IndexedRecords;
  readonly #generation: number;
  readonly #tables: readonly TableIndex[];
  readonly #onRelease: () => void;
  /** The cursor, made up of an index into `#tables` and the lowest unread key in that table. */
  #tablePosition = 0;
  #firstUnreadKey = "";

  constructor(live: IndexedRecords, pool: BlockPool, onRelease: () => void) {
    this.#live = live;
    this.#saved = new IndexedRecords(pool);
    this.#tables = live.tables();
    this.#onRelease = onRelease;
    this.#generation = live.generation;
    live.generation += 1;
  }

  /**
   * Saves a copy of a live record if the snapshot still needs it. Must be called before the record
   * is updated or deleted.
   */
  preserve(table: TableIndex, key: string, record: Address): void {
    const wasAddedLater = table.byKey.generationOf(record) > this.#generation;
    if (wasAddedLater || !this.#isUnread(table, key)) return;
    const savedTable = this.#saved.table(table.name);
    if (this.#saved.find(savedTable, key) !== NONE) return;
    this.#saved.insert(savedTable, this.#live.records.read(record, key));
  }

  [Symbol.iterator](): this {
    return this;
  }

  next(): IteratorResult<Uint8Array, undefined> {
    try {
      const chunk = this.#readChunk();
      return chunk.length === 0 ? this.return() : { done: false, value: chunk };
    } catch (error) {
      // Clean up here, because a `for...of` loop doesn't call `return` when `next` throws.
      this.return();
      throw error;
    }
  }

  return(): IteratorResult<Uint8Array, undefined> {
    this.#tablePosition = this.#tables.length;
    this.#saved.records.pages.close();
    this.#onRelease();
    return { done: true, value: undefined };
  }

  #isUnread(table: TableIndex, key: string): boolean {
    const current = this.#tables[this.#tablePosition];
    if (current === undefined) return false;
    return table === current ? key >= this.#firstUnreadKey : table.name > current.name;
  }

  #readChunk(): Uint8Array {
    const chunk = new ChunkWriter();
    for (;;) {
      const table = this.#tables[this.#tablePosition];
      if (table === undefined) return chunk.finish();
      for (const record of this.#unreadRecords(table)) {
        verify(table.name, record);
        chunk.add(table.name, record);
        if (chunk.isFull) {
          this.#firstUnreadKey = `${record.key}\0`;
          return chunk.finish();
        }
      }
      this.#tablePosition += 1;
      this.#firstUnreadKey = "";
    }
  }

  /**
   * Merges a table's live records with its saved copies. If a key appears in both, the saved copy
   * wins.
   */
  *#unreadRecords(table: TableIndex): Iterable<RecordContent> {
    const { records } = this.#live;
    const savedTable = this.#saved.table(table.name);
    let savedKey = this.#firstSavedKey(savedTable);
    const position = records.atKey(this.#firstUnreadKey);
    for (const record of table.byKey.ascending(position, this.#generation)) {
      const key = records.keyOf(record);
      let isHidden = false;
      while (savedKey !== undefined && savedKey <= key) {
        isHidden = savedKey === key;
        yield* this.#takeFirstSaved(savedTable);
        savedKey = this.#firstSavedKey(savedTable);
      }
      if (!isHidden) yield records.read(record, key);
    }
    while (savedTable.size > 0) yield* this.#takeFirstSaved(savedTable);
  }

  #firstSavedKey(savedTable: TableIndex): string | undefined {
    const first = savedTable.byKey.first();
    return first === NONE ? undefined : this.#saved.records.keyOf(first);
  }

  /**
   * Yields the first saved record and then frees it. The `finally` ensures that it's freed even if
   * the chunk fills up and iteration stops here.
   */
  *#takeFirstSaved(savedTable: TableIndex): Iterable<RecordContent> {
    const first = savedTable.byKey.first();
    try {
      yield this.#saved.records.read(first);
    } finally {
      this.#saved.remove(first);
    }
  }
}

/**
 * Throws `QUORATE_STATE_CORRUPT` if a record doesn't match its checksum, so that memory corruption
 * can't spread to disk or to other nodes.
 */
function verify(table: string, { key, value, deadlineMs, checksum }: RecordContent): void {
  if (isSameChecksum(checksum, recordChecksum(table, key, value, deadlineMs))) return;
  throw new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: `checksum mismatch for an in-memory record in table ${JSON.stringify(table)}`,
    hint: "restart this node; if the error happens again, check the host for faulty memory",
  });
}
