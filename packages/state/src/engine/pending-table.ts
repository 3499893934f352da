// One table as commands see it: the committed records, with the leader's pending writes on top.

import type { RecordTable, StoredRecord } from "../store/record-store.ts";
import { keyAfter, SortedKeys } from "./sorted-keys.ts";

/** The records of a table: committed ones for queries, with pending writes for commands. */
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
  /** Restores the table if the call fails. Undefined once the call has succeeded. */
  before: { readonly write: PendingWrite | undefined; readonly tableSize: number } | undefined;
};

/** Keys from `first` (inclusive) to `end` (exclusive; undefined for none) that have no record. */
type Gap = { readonly first: string; readonly end: string | undefined };

/** One table may hold several queues. Each write is compared with all gaps. */
const MAX_GAPS = 32;

export class PendingTable implements TableView {
  readonly name: string;
  size: number;
  readonly #committed: RecordTable;
  /** The latest pending write of each key. */
  #writes = new Map<string, PendingWrite>();
  /** Made by the first scan after a commit. May also hold keys of calls that were rolled back. */
  #sortedKeys: SortedKeys | undefined;
  /** The latest look-up in the committed table: a `set` mostly follows a `get` of its key. */
  #lastKey: string | undefined;
  #lastRecord: StoredRecord | undefined;
  /**
   * What the latest scans have passed over, oldest first. Without it, each call that takes the head
   * of a queue would walk over the deletions of all pending calls before it.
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

  /** The command may write between two steps. The scan includes the keys that it adds ahead. */
  *from(firstKey: string): Generator<StoredRecord> {
    const known = this.#gaps.find((gap) => isInGap(firstKey, gap));
    if (known !== undefined && known.end === undefined) return;
    const records = this.#merge(known?.end ?? firstKey);
    const head = records.next();
    const end = head.done === true ? undefined : head.value.key;
    if (end !== firstKey) {
      const others = this.#gaps.filter((gap) => gap !== known).slice(1 - MAX_GAPS);
      this.#gaps = [...others, { first: firstKey, end }];
    }
    if (head.done === true) return;
    yield head.value;
    yield* records;
  }

  pendingWrite(key: string): PendingWrite | undefined {
    return this.#writes.get(key);
  }

  /** Makes the write the latest of its key. */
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
   * Forgets the pending writes and all that was read. Call it for every table at each commit: a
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

  /** Adds a write again that is still pending after `reset`. Call it for the oldest write first. */
  keep(write: PendingWrite): void {
    this.#writes.set(write.key, write);
  }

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
