// A table as commands see it: the committed records, overlaid with the leader's pending writes.

import type { RecordTable, StoredRecord } from "../store/record-store.ts";
import { keyAfter, SortedKeys } from "./sorted-keys.ts";

/**
 * Read access to a table's records. Queries read the committed records, while commands read a
 * `PendingTable`.
 */
export type TableView = {
  readonly name: string;
  readonly size: number;
  get(key: string): StoredRecord | undefined;
  /** Yields records in ascending key order, starting at `firstKey` (inclusive). */
  from(firstKey: string): Iterable<StoredRecord>;
};

/** One call's write to one key. It's updated in place if the same call writes the key again. */
export type PendingWrite = {
  readonly table: PendingTable;
  readonly key: string;
  /** Undefined for a deletion. */
  record: StoredRecord | undefined;
  /** What to restore on rollback. This is cleared once the call has been kept. */
  before: { readonly write: PendingWrite | undefined; readonly tableSize: number } | undefined;
};

/**
 * A key range that's known to be empty. `first` is inclusive and `end` is exclusive, or undefined
 * if the range extends to the end of the table.
 */
type Gap = { readonly first: string; readonly end: string | undefined };

/**
 * We track several gaps because a table may hold several queues, but cap the number because every
 * write is checked against all of them.
 */
const MAX_GAPS = 32;

export class PendingTable implements TableView {
  readonly name: string;
  size: number;
  readonly #committed: RecordTable;
  /** The latest pending write for each key. */
  #writes = new Map<string, PendingWrite>();
  /**
   * The keys of `#writes` in sorted order, built lazily by the first scan after each commit. It may
   * also contain keys whose writes were rolled back.
   */
  #sortedKeys: SortedKeys | undefined;
  /**
   * Caches the last lookup in the committed table, because a `set` usually follows a `get` for the
   * same key.
   */
  #lastKey: string | undefined;
  #lastRecord: StoredRecord | undefined;
  /**
   * Empty ranges found by recent scans, oldest first. Without this cache, every call that pops the
   * head of a queue would have to skip over the deletions made by all earlier pending calls.
   */
  #gaps: readonly Gap[] = [];

  constructor(name: string, committed: RecordTable) {
    this.name = name;
    this.size = committed.size;
    this.#committed = committed;
  }

  get(key: string): StoredRecord | undefined {
    const write = this.#writes.get(key);
    return write === undefined ? this.getCommitted(key) : write.record;
  }

  getCommitted(key: string): StoredRecord | undefined {
    if (key !== this.#lastKey) {
      const record = this.#committed.get(key);
      this.#lastKey = key;
      this.#lastRecord = record;
    }
    return this.#lastRecord;
  }

  /**
   * Yields records in ascending key order, starting at `firstKey` (inclusive). The command may
   * write during the scan, and any keys it adds ahead of the current position will be included.
   */
  *from(firstKey: string): Generator<StoredRecord> {
    const known = this.#gaps.find((gap) => isInGap(firstKey, gap));
    if (known !== undefined && known.end === undefined) return;
    const records = this.#merge(known?.end ?? firstKey);
    const head = records.next();
    const end = head.done === true ? undefined : head.value.key;
    if (end !== firstKey) {
      const others = this.#gaps.filter((gap) => gap !== known);
      this.#gaps = [...others, { first: firstKey, end }].slice(-MAX_GAPS);
    }
    if (head.done === true) return;
    yield head.value;
    yield* records;
  }

  pendingWrite(key: string): PendingWrite | undefined {
    return this.#writes.get(key);
  }

  /** Records `write` as the latest write to its key. */
  put(write: PendingWrite): void {
    const { key, record } = write;
    if (record !== undefined && this.#gaps.some((gap) => isInGap(key, gap))) {
      this.#gaps = this.#gaps.filter((gap) => !isInGap(key, gap));
    }
    this.#writes.set(key, write);
    this.#sortedKeys?.add(key);
  }

  /** Undoes one of the running call's writes. Writes must be rolled back newest first. */
  rollBack({ key, before }: PendingWrite): void {
    if (before === undefined) {
      throw new Error(
        `cannot roll back the write to key "${key}" because its call has already finished`,
      );
    }
    this.size = before.tableSize;
    this.#gaps = [];
    if (before.write === undefined) {
      this.#writes.delete(key);
    } else {
      this.#writes.set(key, before.write);
    }
  }

  /**
   * Clears the pending writes and the cached lookup. This must be called on every table at each
   * commit, because records are views into memory shared by all tables, so a write to another table
   * can move them.
   */
  reset(): void {
    // Replace the map rather than using `clear` or `delete`. Those link the map's old backing store
    // to its new one, which keeps every write alive until the next full garbage collection.
    if (this.#writes.size > 0) this.#writes = new Map();
    this.#sortedKeys = undefined;
    this.#lastKey = undefined;
    this.#lastRecord = undefined;
  }

  /**
   * Reinstates a write that's still pending after `reset`. Writes must be reinstated oldest first.
   */
  keep(write: PendingWrite): void {
    this.#writes.set(write.key, write);
  }

  // Merges the committed records with the pending writes. A pending write shadows any committed
  // record with the same key.
  *#merge(firstKey: string): Generator<StoredRecord> {
    const committed = this.#committed.from(firstKey)[Symbol.iterator]();
    let next = committed.next();
    let position = firstKey;
    for (;;) {
      const stored: StoredRecord | undefined = next.done === true ? undefined : next.value;
      const pendingKey = this.#firstPendingKey(position);
      const isStoredNext = stored !== undefined && (pendingKey ?? stored.key) >= stored.key;
      const key = isStoredNext ? stored.key : pendingKey;
      if (key === undefined) return;
      const write = this.#writes.get(key);
      if (write?.record !== undefined) {
        yield write.record;
      } else if (write === undefined && isStoredNext) {
        yield stored;
      }
      if (isStoredNext) {
        next = committed.next();
      }
      position = keyAfter(key);
    }
  }

  #firstPendingKey(position: string): string | undefined {
    if (this.#writes.size === 0) return undefined;
    this.#sortedKeys ??= new SortedKeys(this.#writes.keys());
    return this.#sortedKeys.firstFrom(position);
  }
}

function isInGap(key: string, { first, end }: Gap): boolean {
  return first <= key && (end === undefined || key < end);
}
