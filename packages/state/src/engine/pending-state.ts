// The state as the leader's next call sees it: the committed records and all pending writes. The
// writes of a call are rolled back, or kept, sealed into a batch, and released at its commit.
//
// It only reads the committed state. So an undo drops this object, in whatever condition it is.

import { DataWriter } from "../data/encoding.ts";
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
  /** Oldest first. */
  readonly #sealed: SealedBatch[] = [];
  /** The writes since the last seal, one for each call and key, and their effects. */
  #unsealed: PendingWrite[] = [];
  readonly #effects = new DataWriter();
  /** The writes of the running call are those of `#unsealed` from this position on. */
  #writesBeforeCall = 0;
  #totals: Totals;
  #totalsBeforeCall: Totals;
  #effectBytesBeforeCall = 0;
  /** Writes that began and did not end, because the stack overflowed in the middle. */
  #unfinishedWrites = 0;
  /** The result of `nextDueMs`, until a write may have changed it. */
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
    if (write?.before === undefined) {
      write = { table, key, record, before: { write, tableSize: table.size } };
      this.#unsealed.push(write);
    }
    write.record = record;
    table.put(write);
    table.size += Number(record !== undefined) - Number(old !== undefined);
    this.#totals = replaced(this.#totals, { old: old ?? NO_RECORD, next: record ?? NO_RECORD });
    if (this.#dueMs !== undefined) {
      const wasFirst = old?.deadlineMs === this.#dueMs;
      this.#dueMs = wasFirst ? undefined : Math.min(this.#dueMs, record?.deadlineMs ?? Infinity);
    }
    this.#unfinishedWrites -= 1;
  }

  /**
   * Adds the writes of the running call to the effects, and returns their size: 0 without writes.
   * `keepCall` or `rollBackCall` must follow.
   */
  encodeCall(revision: number): number {
    if (this.#unfinishedWrites > 0) {
      throw new RangeError("the stack overflowed during a write, and the command continued");
    }
    const writes = this.#unsealed;
    const first = this.#writesBeforeCall;
    if (first === writes.length) return 0;
    writeItem(this.#effects, revision, writes.slice(first));
    return this.#effects.length - this.#effectBytesBeforeCall;
  }

  keepCall(): void {
    for (; this.#writesBeforeCall < this.#unsealed.length; this.#writesBeforeCall += 1) {
      const write = this.#unsealed[this.#writesBeforeCall];
      if (write !== undefined) write.before = undefined;
    }
    this.#totalsBeforeCall = this.#totals;
    this.#effectBytesBeforeCall = this.#effects.length;
  }

  rollBackCall(): void {
    this.#unfinishedWrites = 0;
    const running = this.#unsealed.splice(this.#writesBeforeCall);
    if (running.length === 0) return;
    for (const write of running.toReversed()) {
      write.table.rollBack(write);
    }
    this.#totals = this.#totalsBeforeCall;
    this.#effects.truncate(this.#effectBytesBeforeCall);
    this.#dueMs = undefined;
  }

  /** Closes a batch, and returns its effects. */
  seal(feedBytes: number): Uint8Array {
    let effects: Uint8Array = NO_EFFECTS;
    if (this.#effects.length > 0) {
      writeTrailer(this.#effects, { checksum: this.#totals.checksum, feedBytes });
      effects = this.#effects.takePooled();
    }
    this.#sealed.push({ effects, writes: this.#unsealed });
    this.#unsealed = [];
    this.#writesBeforeCall = 0;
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

  /** The writes of each batch that is not committed, oldest first. */
  #pendingWrites(): (readonly PendingWrite[])[] {
    return [...this.#sealed.map((batch) => batch.writes), this.#unsealed];
  }

  /** Earliest first. Omits the records that a pending write has renewed or deleted. */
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

function replaced(totals: Totals, { old, next }: { old: Totals; next: Totals }): Totals {
  return {
    sizeBytes: totals.sizeBytes - old.sizeBytes + next.sizeBytes,
    checksum: [
      (totals.checksum[0] - old.checksum[0] + next.checksum[0]) | 0,
      (totals.checksum[1] - old.checksum[1] + next.checksum[1]) | 0,
    ],
  };
}
