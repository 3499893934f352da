// Maintains the indexes over the records, along with running totals of their sizes and checksums.
// Each table has a tree ordered by key, and one extra tree orders all records that have a deadline.

import type { Checksum } from "./checksum.ts";
import { field } from "./layout.ts";
import { type Address, type BlockPool, NONE } from "./pages.ts";
import { bucketOf, RecentRecords } from "./recent-records.ts";
import { type RecordContent, Records } from "./records.ts";
import { type Order, Tree } from "./tree.ts";

export type TableIndex = {
  /** Only meaningful within this process, because each node numbers its tables independently. */
  readonly id: number;
  readonly name: string;
  readonly byKey: Tree;
  size: number;
};

export const atStart: Order = () => -1;
const atEnd: Order = () => 1;

export class IndexedRecords {
  readonly records: Records;
  readonly byDeadline: Tree;
  /**
   * The generation assigned to newly inserted keys, incremented whenever a snapshot starts. A key
   * keeps its generation until it's deleted, so a snapshot can tell which keys were added after it
   * began.
   */
  generation = 0;
  size = 0;
  sizeBytes = 0;
  #firstLane = 0;
  #secondLane = 0;
  readonly #recent = new RecentRecords();
  readonly #tablesById: TableIndex[] = [];
  readonly #tablesByName = new Map<string, TableIndex>();
  #sortedTables: readonly TableIndex[] = [];

  constructor(pool: BlockPool) {
    this.records = new Records(pool, (from, to) => this.#onMove(from, to));
    this.byDeadline = new Tree(this.records.pages, field.deadlineNode);
  }

  get checksum(): Checksum {
    return [this.#firstLane, this.#secondLane];
  }

  table(name: string): TableIndex {
    let table = this.#tablesByName.get(name);
    if (table === undefined) {
      const byKey = new Tree(this.records.pages, field.keyNode);
      table = { id: this.#tablesById.length, name, byKey, size: 0 };
      this.#tablesById.push(table);
      this.#tablesByName.set(name, table);
    }
    return table;
  }

  /**
   * Returns all tables, including empty ones, sorted by name. The returned array is never modified,
   * so callers can hold on to it.
   */
  tables(): readonly TableIndex[] {
    if (this.#sortedTables.length < this.#tablesById.length) {
      const added = this.#tablesById.slice(this.#sortedTables.length);
      const almostSorted = this.#sortedTables.concat(added);
      this.#sortedTables = almostSorted.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    }
    return this.#sortedTables;
  }

  tableOf(record: Address): TableIndex {
    const table = this.#tablesById[this.records.tableIdOf(record)];
    if (table === undefined) {
      throw new RangeError(`the record at address ${record} doesn't belong to any table`);
    }
    return table;
  }

  find(table: TableIndex, key: string): Address {
    const position = this.records.atKey(key);
    const place = bucketOf(table.id, key);
    const recent = this.#recent.get(place);
    const isOfTable = recent !== NONE && this.records.tableIdOf(recent) === table.id;
    if (isOfTable && position(recent) === 0) return recent;
    const record = table.byKey.find(position);
    this.#recent.set(place, record);
    return record;
  }

  /** Inserts a record. The key must not already exist in the table. */
  insert(table: TableIndex, content: RecordContent): void {
    this.#add(table, content, this.records.atKey(content.key));
  }

  /** Appends a record. The key must sort after every existing key in the table. */
  append(table: TableIndex, content: RecordContent): void {
    this.#add(table, content, atEnd);
  }

  /** Replaces a record's content. The new content must have the same key. */
  update(old: Address, content: RecordContent): void {
    this.#unregister(old);
    if (this.records.canOverwrite(old, content)) {
      this.records.overwrite(old, content);
      this.#register(old);
      return;
    }
    // Free the old record last, because freeing moves other records and the new value may be a view
    // into one of them.
    const table = this.tableOf(old);
    const record = this.records.create(table.id, content);
    table.byKey.replace(record, this.records.atKey(content.key));
    this.#register(record);
    this.#free(old);
  }

  remove(record: Address): void {
    const table = this.tableOf(record);
    table.byKey.remove(this.records.atKeyOf(record));
    table.size -= 1;
    this.#unregister(record);
    this.#free(record);
  }

  #free(record: Address): void {
    this.#recent.clear();
    this.records.free(record);
  }

  #add(table: TableIndex, content: RecordContent, position: Order): void {
    const record = this.records.create(table.id, content);
    table.byKey.insert(record, position, this.generation);
    table.size += 1;
    this.#register(record);
  }

  /** Adds a record to the running totals and, if it has a deadline, to the deadline index. */
  #register(record: Address): void {
    this.#count(record, 1);
    const position = this.#atDeadlineOf(record);
    if (position !== undefined) this.byDeadline.insert(record, position, 0);
  }

  #unregister(record: Address): void {
    this.#count(record, -1);
    const position = this.#atDeadlineOf(record);
    if (position !== undefined) this.byDeadline.remove(position);
  }

  #count(record: Address, sign: 1 | -1): void {
    const checksum = this.records.checksumOf(record);
    this.#firstLane = (this.#firstLane + sign * checksum[0]) | 0;
    this.#secondLane = (this.#secondLane + sign * checksum[1]) | 0;
    this.sizeBytes += sign * this.records.sizeOf(record);
    this.size += sign;
  }

  #onMove(from: Address, to: Address): void {
    this.tableOf(from).byKey.replace(to, this.records.atKeyOf(from));
    const position = this.#atDeadlineOf(from);
    if (position !== undefined) this.byDeadline.replace(to, position);
  }

  /**
   * Breaks ties between equal deadlines by table name and then key, so that the order is the same
   * on every node.
   */
  #atDeadlineOf(record: Address): Order | undefined {
    const deadlineMs = this.records.deadlineOf(record);
    if (deadlineMs === undefined) return undefined;
    const table = this.tableOf(record);
    const atKey = this.records.atKeyOf(record);
    return (other) => {
      const otherMs = this.records.deadlineOf(other) ?? Infinity;
      if (deadlineMs !== otherMs) return deadlineMs < otherMs ? -1 : 1;
      const otherTable = this.tableOf(other);
      if (table !== otherTable) return table.name < otherTable.name ? -1 : 1;
      return atKey(other);
    };
  }
}
