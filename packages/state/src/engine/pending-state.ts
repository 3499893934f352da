// The state as the leader's next call sees it: the committed records, and on top of them the writes
// that are not committed yet. Such a pending write passes through three lists:
//
//   #callWrites   while its command runs; `rollBackCall` can still take it back
//   #unsealed     after `keepCall`
//   #sealed       after `seal` has put it into an effect batch, until `releaseOldest`
//
// This class never changes the committed state. So the engine undoes all pending writes by dropping
// the object, which is safe even if a time limit has interrupted one of its methods.

import { Encoder } from "../data/encoder.ts";
import type { Checksum, RecordStore, StoredRecord } from "../store/record-store.ts";
import { writeItem, writeTrailer } from "./effects.ts";
import { PendingTable, type PendingWrite } from "./pending-table.ts";

/** A record that has a time to live. */
export type Deadline = {
  readonly table: string;
  readonly key: string;
  readonly deadlineMs: number;
};

type SealedBatch = { readonly effects: Uint8Array; readonly writes: readonly PendingWrite[] };
type Totals = { readonly sizeBytes: number; readonly checksum: Checksum };

const NO_EFFECTS = new Uint8Array(0);
const NO_RECORD: Totals = { sizeBytes: 0, checksum: [0, 0] };

export class PendingState {
  readonly #store: RecordStore;
  readonly #tables = new Map<string, PendingTable>();
  /** The writes of the running call, one for each key. */
  #callWrites: PendingWrite[] = [];
  /** The writes of the calls that were kept since the last seal, oldest first. */
  #unsealed: PendingWrite[] = [];
  /** The batches that wait for their commit, oldest first. */
  readonly #sealed: SealedBatch[] = [];
  /** The bytes of the next batch. */
  readonly #effects = new Encoder();
  #effectBytesBeforeCall = 0;
  /** The sums over all records, including every pending write. */
  #totals: Totals;
  #totalsBeforeCall: Totals;
  /** Counts the calls of `write` that a stack overflow has interrupted. */
  #unfinishedWrites = 0;
  /** Caches `nextDueMs`. Undefined if a write may have made that deadline later. */
  #dueMs: number | undefined;

  constructor(store: RecordStore) {
    this.#store = store;
    this.#totals = { sizeBytes: store.sizeBytes, checksum: [store.checksum[0], store.checksum[1]] };
    this.#totalsBeforeCall = this.#totals;
  }

  /** The size of all records, as it will be when all pending writes are committed. */
  get sizeBytes(): number {
    return this.#totals.sizeBytes;
  }

  get unsealedBytes(): number {
    return this.#effects.length;
  }

  table(name: string): PendingTable {
    let table = this.#tables.get(name);
    if (table === undefined) {
      table = new PendingTable(name, this.#store.table(name));
      this.#tables.set(name, table);
    }
    return table;
  }

  /** Writes a key for the running call. Without a record, it deletes the key. */
  write(table: PendingTable, key: string, record: StoredRecord | undefined): void {
    this.#unfinishedWrites += 1;
    let write = table.pendingWrite(key);
    const old = write === undefined ? table.getCommitted(key) : write.record;
    // Only a write of the running call has `before`. A second write of its key replaces the record.
    if (write?.before === undefined) {
      write = { table, key, record, before: { write, tableSize: table.size } };
      this.#callWrites.push(write);
    }
    write.record = record;
    table.put(write);
    table.size += Number(record !== undefined) - Number(old !== undefined);
    this.#totals = replaced(this.#totals, { old: old ?? NO_RECORD, next: record ?? NO_RECORD });
    if (this.#dueMs !== undefined) {
      const wasEarliest = old?.deadlineMs === this.#dueMs;
      this.#dueMs = wasEarliest ? undefined : Math.min(this.#dueMs, record?.deadlineMs ?? Infinity);
    }
    this.#unfinishedWrites -= 1;
  }

  /**
   * Appends the writes of the running call to the effects. Returns their size in bytes, which is 0
   * if the call has not written. `keepCall` or `rollBackCall` must follow.
   */
  appendCallEffects(revision: number): number {
    if (this.#unfinishedWrites > 0) {
      throw new RangeError("the stack overflowed during a write, and the command continued");
    }
    if (this.#callWrites.length === 0) return 0;
    writeItem(this.#effects, revision, this.#callWrites);
    return this.#effects.length - this.#effectBytesBeforeCall;
  }

  /** Ends the running call, and makes its writes part of the next batch. */
  keepCall(): void {
    for (const write of this.#callWrites) {
      write.before = undefined;
      this.#unsealed.push(write);
    }
    this.#callWrites = [];
    this.#totalsBeforeCall = this.#totals;
    this.#effectBytesBeforeCall = this.#effects.length;
  }

  /** Ends the running call, and takes back its writes and their effects. */
  rollBackCall(): void {
    this.#unfinishedWrites = 0;
    if (this.#callWrites.length === 0) return;
    for (const write of this.#callWrites.toReversed()) {
      write.table.rollBack(write);
    }
    this.#callWrites = [];
    this.#totals = this.#totalsBeforeCall;
    this.#effects.truncate(this.#effectBytesBeforeCall);
    this.#dueMs = undefined;
  }

  /** Closes the current batch, and returns its effects. They are empty if no call has written. */
  seal(feedBytes: number): Uint8Array {
    let effects: Uint8Array = NO_EFFECTS;
    if (this.#effects.length > 0) {
      writeTrailer(this.#effects, { checksum: this.#totals.checksum, feedBytes });
      effects = this.#effects.takePooled();
    }
    this.#sealed.push({ effects, writes: this.#unsealed });
    this.#unsealed = [];
    this.#effectBytesBeforeCall = 0;
    return effects;
  }

  /** Forgets the oldest sealed batch. The caller must commit the returned effects at once. */
  releaseOldest(): Uint8Array | undefined {
    const batch = this.#sealed.shift();
    for (const table of this.#tables.values()) table.reset();
    // The next calls must still see the writes of later batches.
    for (const writes of this.#pendingWrites()) {
      for (const write of writes) write.table.keep(write);
    }
    return batch?.effects;
  }

  /** The earliest deadline of a record, or Infinity. */
  get nextDueMs(): number {
    if (this.#dueMs === undefined) {
      const [committed] = this.#committedDeadlines();
      let dueMs = committed?.deadlineMs ?? Infinity;
      for (const { deadlineMs } of this.#pendingDeadlines()) {
        dueMs = Math.min(dueMs, deadlineMs);
      }
      this.#dueMs = dueMs;
    }
    return this.#dueMs;
  }

  /** Yields the records whose deadline is not after `elapsedMs`. */
  *dueRecords(elapsedMs: number): Generator<Deadline> {
    for (const deadline of this.#committedDeadlines()) {
      if (deadline.deadlineMs > elapsedMs) break;
      yield deadline;
    }
    for (const deadline of this.#pendingDeadlines()) {
      if (deadline.deadlineMs <= elapsedMs) yield deadline;
    }
  }

  /** Returns the lists of all pending writes, oldest first. */
  #pendingWrites(): (readonly PendingWrite[])[] {
    return [...this.#sealed.map((batch) => batch.writes), this.#unsealed, this.#callWrites];
  }

  /**
   * Yields the committed deadlines, earliest first. Omits the records that have a pending write.
   */
  *#committedDeadlines(): Generator<Deadline> {
    for (const deadline of this.#store.byDeadline()) {
      const write = this.#tables.get(deadline.table)?.pendingWrite(deadline.key);
      if (write === undefined) yield deadline;
    }
  }

  *#pendingDeadlines(): Generator<Deadline> {
    for (const writes of this.#pendingWrites()) {
      for (const write of writes) {
        const { table, key, record } = write;
        if (record?.deadlineMs === undefined || table.pendingWrite(key) !== write) continue;
        yield { table: table.name, key, deadlineMs: record.deadlineMs };
      }
    }
  }
}

// Returns the totals after the record `old` was replaced with the record `next`.
function replaced(totals: Totals, { old, next }: { old: Totals; next: Totals }): Totals {
  return {
    sizeBytes: totals.sizeBytes - old.sizeBytes + next.sizeBytes,
    checksum: [
      (totals.checksum[0] - old.checksum[0] + next.checksum[0]) | 0,
      (totals.checksum[1] - old.checksum[1] + next.checksum[1]) | 0,
    ],
  };
}
