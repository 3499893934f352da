// Stores the committed records of every table as bytes outside the JavaScript heap. The layers,
// from the bottom up, are:
//
//   pages.ts, slots.ts, chunks.ts   fragmentation-free memory allocation
//   layout.ts, keys.ts, records.ts  record encoding
//   tree.ts, indexes.ts             indexes by key and by deadline
//   recent-records.ts               a lookup cache in front of the tree
//   snapshot*.ts                    point-in-time snapshots that don't block writes
//
// Page usage exceeds `sizeBytes` by at most one page per slot size, or about 4 MiB in total.

import { maxKeyLength } from "../definition/table.ts";
import { type Checksum, recordChecksum } from "./checksum.ts";
import { atStart, IndexedRecords, type TableIndex } from "./indexes.ts";
import { BlockPool, NONE } from "./pages.ts";
import { corruptSnapshot, readChunk } from "./snapshot-format.ts";
import type { StoredRecord } from "./records.ts";
import { Snapshot } from "./snapshot.ts";

export { type Checksum, recordChecksum } from "./checksum.ts";
export { recordSize } from "./layout.ts";
export type { StoredRecord } from "./records.ts";

export type RecordTable = {
  readonly name: string;
  readonly size: number;
  get(key: string): StoredRecord | undefined;
  /** Stores a copy of `value`. The key must be no longer than `maxKeyLength`. */
  set(key: string, value: Uint8Array, deadlineMs: number | undefined): void;
  /** Returns true if the key existed. */
  delete(key: string): boolean;
  /**
   * Yields records in ascending key order, starting at `firstKey` (inclusive). The store must not
   * be modified during iteration.
   */
  from(firstKey: string): Iterable<StoredRecord>;
};

type Deadline = { readonly table: string; readonly key: string; readonly deadlineMs: number };

export class RecordStore {
  readonly #pool = new BlockPool();
  readonly #live = new IndexedRecords(this.#pool);
  readonly #tables = new Map<string, Table>();
  readonly #snapshots = new Set<Snapshot>();
  #lastLoaded: { readonly table: string; readonly key: string } | undefined;

  /** The total number of records across all tables. */
  get size(): number {
    return this.#live.size;
  }

  /** The sum of `recordSize` over all records. */
  get sizeBytes(): number {
    return this.#live.sizeBytes;
  }

  /** The sum of `recordChecksum` over all records. */
  get checksum(): Checksum {
    return this.#live.checksum;
  }

  /** Returns the named table, creating it if necessary. Empty tables are omitted from snapshots. */
  table(name: string): RecordTable {
    return this.#tables.getOrInsertComputed(
      name,
      () => new Table(this.#live, this.#live.table(name), this.#snapshots),
    );
  }

  /** Returns all non-empty tables, sorted by name. */
  tables(): readonly RecordTable[] {
    const filled = this.#live.tables().filter(({ size }) => size > 0);
    return filled.map(({ name }) => this.table(name));
  }

  /**
   * Yields every record that has a deadline, ordered by deadline, then table, then key. The store
   * must not be modified during iteration.
   */
  *byDeadline(): Iterable<Deadline> {
    const { records, byDeadline } = this.#live;
    for (const record of byDeadline.ascending(atStart)) {
      yield {
        table: this.#live.tableOf(record).name,
        key: records.keyOf(record),
        deadlineMs: records.deadlineOf(record) ?? Infinity,
      };
    }
  }

  /**
   * Returns a snapshot of the current state as chunks of about 64 KiB. Records are never split
   * across chunks, and the same state always produces the same chunks.
   *
   * Writes can continue while the snapshot is open, but they have to keep copies of the old records
   * for it, so either exhaust the iterator or call `return`. `next` throws `QUORATE_STATE_CORRUPT`
   * if it finds a corrupted record.
   */
  snapshot(): IterableIterator<Uint8Array> {
    const snapshot: Snapshot = new Snapshot(this.#live, this.#pool, () => {
      this.#snapshots.delete(snapshot);
    });
    this.#snapshots.add(snapshot);
    return snapshot;
  }

  /**
   * Loads the next chunk of a snapshot. The store must not have received any other writes. After
   * the last chunk, the caller must verify `checksum` to detect missing chunks.
   *
   * Throws `QUORATE_SNAPSHOT_CORRUPT` if the chunk is invalid, in which case the store must be
   * discarded.
   */
  load(chunk: Uint8Array): void {
    readChunk(chunk, (table, record) => {
      const { key } = record;
      const last = this.#lastLoaded;
      if (last !== undefined) {
        const isInOrder = table === last.table ? key > last.key : table > last.table;
        if (!isInOrder) throw corruptSnapshot("the records are out of order");
      }
      this.#live.append(this.#live.table(table), record);
      this.#lastLoaded = { table, key };
    });
  }
}

class Table implements RecordTable {
  readonly name: string;
  readonly #live: IndexedRecords;
  readonly #index: TableIndex;
  readonly #snapshots: ReadonlySet<Snapshot>;

  constructor(live: IndexedRecords, index: TableIndex, snapshots: ReadonlySet<Snapshot>) {
    this.name = index.name;
    this.#live = live;
    this.#index = index;
    this.#snapshots = snapshots;
  }

  get size(): number {
    return this.#index.size;
  }

  get(key: string): StoredRecord | undefined {
    const record = this.#live.find(this.#index, key);
    return record === NONE ? undefined : this.#live.records.read(record, key);
  }

  set(key: string, value: Uint8Array, deadlineMs: number | undefined): void {
    if (key.length > maxKeyLength) {
      throw new RangeError(
        `key is ${key.length} code units long, but the limit is ${maxKeyLength}`,
      );
    }
    const checksum = recordChecksum(this.name, key, value, deadlineMs);
    const content = { key, value, deadlineMs, checksum };
    const old = this.#live.find(this.#index, key);
    if (old === NONE) {
      this.#live.insert(this.#index, content);
      return;
    }
    for (const snapshot of this.#snapshots) snapshot.preserve(this.#index, key, old);
    this.#live.update(old, content);
  }

  delete(key: string): boolean {
    const old = this.#live.find(this.#index, key);
    if (old === NONE) return false;
    for (const snapshot of this.#snapshots) snapshot.preserve(this.#index, key, old);
    this.#live.remove(old);
    return true;
  }

  *from(firstKey: string): Iterable<StoredRecord> {
    const { records } = this.#live;
    for (const record of this.#index.byKey.ascending(records.atKey(firstKey))) {
      yield records.read(record);
    }
  }
}
