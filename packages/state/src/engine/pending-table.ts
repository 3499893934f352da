// One table as commands see it: the committed records, with the leader's pending writes on top.

import type { RecordTable, StoredRecord } from "../store/record-store.ts";
import { keyAfter, SortedKeys } from "./sorted-keys.ts";

/** The records of a table. A query reads the committed records, and a command a `PendingTable`. */
export type TableView = {
  readonly name: string;
  readonly size: number;
  get(key: string): StoredRecord | undefined;
  /** Yields the records from `firstKey` (inclusive) in ascending order. */
  from(firstKey: string): Iterable<StoredRecord>;
};

/** The write of one key by one call. It changes if that call writes the key again. */
export type PendingWrite = {
  readonly table: PendingTable;
  readonly key: string;
  /** Undefined for a deletion. */
  record: StoredRecord | undefined;
  /** The state to which a rollback returns. Undefined once the call was kept. */
  before: { readonly write: PendingWrite | undefined; readonly tableSize: number } | undefined;
};

/**
 * A range of keys without records. `first` is inclusive. `end` is exclusive, or undefined if the
 * range reaches the end of the table.
 */
type Gap = { readonly first: string; readonly end: string | undefined };

/**
 * A table may hold several queues, each with its own gap. Every write is compared with all gaps.
 */
const MAX_GAPS = 32;

export class PendingTable implements TableView {
  readonly name: string;
  size: number;
  readonly #committed: RecordTable;
  /** The latest pending write of each key. */
  #writes = new Map<string, PendingWrite>();
  /**
   * The keys of `#writes` in order, built by the first scan after a commit. It may also hold keys
   * whose write was rolled back.
   */
  #sortedKeys: SortedKeys | undefined;
  /**
   * Caches the latest lookup in the committed table, because a `set` usually follows a `get` of the
   * same key.
   */
  #lastKey: string | undefined;
  #lastRecord: StoredRecord | undefined;
  /**
   * The empty ranges that the latest scans have found, oldest first. Without them, each call that
   * takes the head of a queue would walk over the deletions of all pending calls before it.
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
   * Yields the records from `firstKey` (inclusive) in ascending order. The command may write during
   * the scan, and the scan includes the keys that are added ahead of it.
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

  /** Stores a write as the latest write of its key. */
  put(write: PendingWrite): void {
    const { key, record } = write;
    if (record !== undefined && this.#gaps.some((gap) => isInGap(key, gap))) {
      this.#gaps = this.#gaps.filter((gap) => !isInGap(key, gap));
    }
    this.#writes.set(key, write);
    this.#sortedKeys?.add(key);
  }

  /** Takes back a write of the running call. Call it for the latest write first. */
  rollBack({ key, before }: PendingWrite): void {
    if (before === undefined) throw new Error(`the write of ${key} belongs to a finished call`);
    this.size = before.tableSize;
    this.#gaps = [];
    if (before.write === undefined) {
      this.#writes.delete(key);
    } else {
      this.#writes.set(key, before.write);
    }
  }

  /**
   * Forgets the pending writes and the cached lookup. Call it for every table at each commit. A
   * record is a view of memory that all tables share, so a write to another table may move it.
   */
  reset(): void {
    // `clear` and `delete` would link the map's old storage to its new one. The garbage collector
    // would then keep every write until its next full collection.
    if (this.#writes.size > 0) this.#writes = new Map();
    this.#sortedKeys = undefined;
    this.#lastKey = undefined;
    this.#lastRecord = undefined;
  }

  /** Puts back a write that is still pending after `reset`. Call it for the oldest write first. */
  keep(write: PendingWrite): void {
    this.#writes.set(write.key, write);
  }

  // Merges the committed records with the pending writes. A pending write hides the committed
  // record of its key.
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
