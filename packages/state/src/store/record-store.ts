// The committed records of all tables, as bytes outside of the JavaScript heap. From the bottom up:
//
//   pages.ts, slots.ts, chunks.ts   memory without fragmentation
//   layout.ts, keys.ts, records.ts  the bytes of one record
//   tree.ts, indexes.ts             records by key and by deadline
//   recent-records.ts               a cache in front of the tree
//   snapshot*.ts                    the state of one moment, read while writes go on
//
// The pages in use exceed `sizeBytes` by at most one page for each size of slot, about 4 MiB.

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
  /** Stores a copy of the value. The key must not be longer than `maxKeyLength`. */
  set(key: string, value: Uint8Array, deadlineMs: number | undefined): void;
  /** Returns true if the key existed. */
  delete(key: string): boolean;
  /**
   * Yields the records from `firstKey` (inclusive) in ascending order. The store must not change
   * during the iteration.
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

  /** The number of records in all tables. */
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

  /** The earliest deadline, or `Infinity` if no record has one. */
  get nextDeadlineMs(): number {
    const first = this.#live.byDeadline.first();
    return first === NONE ? Infinity : (this.#live.records.deadlineOf(first) ?? Infinity);
  }

  /** Returns a table, and creates it if necessary. Snapshots leave out empty tables. */
  table(name: string): RecordTable {
    let table = this.#tables.get(name);
    if (table === undefined) {
      table = new Table(this.#live, this.#live.table(name), this.#snapshots);
      this.#tables.set(name, table);
    }
    return table;
  }

  /** Returns the tables that have records, in the order of their names. */
  tables(): readonly RecordTable[] {
    const filled = this.#live.tables().filter(({ size }) => size > 0);
    return filled.map(({ name }) => this.table(name));
  }

  /**
   * Yields the records that have a deadline, ordered by deadline, table and key. The store must not
   * change during the iteration.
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
   * Returns the current state in chunks of about 64 KiB. A record is never split, and equal states
   * give equal chunks.
   *
   * Writes may continue, and save copies of the old records for the snapshot. So read the iterator
   * to its end, or call `return`. `next` throws `QUORATE_STATE_CORRUPT` if a record is corrupted.
   */
  snapshot(): IterableIterator<Uint8Array> {
    const snapshot: Snapshot = new Snapshot(this.#live, this.#pool, () => {
      this.#snapshots.delete(snapshot);
    });
    this.#snapshots.add(snapshot);
    return snapshot;
  }

  /**
   * Adds the next chunk of a snapshot to a store that has had no other writes. The caller must
   * compare `checksum` at the end, to detect a lost chunk.
   *
   * Throws `QUORATE_SNAPSHOT_CORRUPT`. The store must then be discarded.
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
      throw new RangeError(`a key has ${key.length} code units; the limit is ${maxKeyLength}`);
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
