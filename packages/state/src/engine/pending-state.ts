// The state that the leader's next call will see: the committed records, overlaid with the writes
// that haven't been committed yet. A pending write moves through three lists:
//
//   #callWrites   while its command is running and `rollBackCall` can still undo it
//   #unsealed     after `keepCall`
//   #sealed       after `seal` adds it to an effect batch, until `releaseOldest`
//
// This class never modifies the committed state, so the engine can undo all pending writes by
// discarding the instance. That's safe even if a time limit interrupted one of its methods.

import { Encoder } from "../data/encoder.ts";
import type { Checksum, RecordStore, StoredRecord } from "../store/record-store.ts";
import { declarationBytes, type TableDeclarer } from "./declared-tables.ts";
import { writeItem, writeTrailer } from "./effects.ts";
import { PendingTable, type PendingWrite } from "./pending-table.ts";
import { progressTable } from "./step-history.ts";

/** The expiry time of a record that has a TTL. */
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
  /** The running call's writes, at most one per key. */
  #callWrites: PendingWrite[] = [];
  /** Writes from the calls kept since the last seal, oldest first. */
  #unsealed: PendingWrite[] = [];
  /** Sealed batches that are waiting to be committed, oldest first. */
  readonly #sealed: SealedBatch[] = [];
  /** The encoded effects for the next batch. */
  readonly #effects = new Encoder();
  #effectBytesBeforeCall = 0;
  /** The total size and checksum of all records, including pending writes. */
  #totals: Totals;
  #totalsBeforeCall: Totals;
  /** The number of `write` calls that were interrupted by a stack overflow. */
  #unfinishedWrites = 0;
  /**
   * The cached `nextDueMs`. It's reset to undefined when a write may have postponed the earliest
   * deadline.
   */
  #dueMs: number | undefined;
  #declarer: TableDeclarer | undefined;

  constructor(store: RecordStore) {
    this.#store = store;
    const sizeBytes = store.sizeBytes - declarationBytes(store);
    this.#totals = { sizeBytes, checksum: [store.checksum[0], store.checksum[1]] };
    this.#totalsBeforeCall = this.#totals;
  }

  /** The total size that the records will have once all pending writes are committed. */
  get sizeBytes(): number {
    return this.#totals.sizeBytes;
  }

  get unsealedBytes(): number {
    return this.#effects.length;
  }

  table(name: string): PendingTable {
    return this.#tables.getOrInsertComputed(
      name,
      () => new PendingTable(name, this.#store.table(name)),
    );
  }

  /**
   * Stores the notes on the release's tables along with calls that write anyway, so that they
   * don't use up a revision. They don't count towards any limit.
   */
  declareTables(declarer: TableDeclarer): void {
    this.#declarer = declarer;
  }

  /** Writes a key as part of the running call, or deletes it if `record` is undefined. */
  write(table: PendingTable, key: string, record: StoredRecord | undefined): void {
    this.#unfinishedWrites += 1;
    let write = table.pendingWrite(key);
    const old = write === undefined ? table.getCommitted(key) : write.record;
    // `before` is only set on the running call's writes. If this call has already written the key,
    // we reuse that write and just replace its record.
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
   * Appends the running call's writes to the effects and returns their size in bytes, or 0 if there
   * weren't any. Must be followed by `keepCall` or `rollBackCall`.
   */
  appendCallEffects(revision: number): number {
    if (this.#unfinishedWrites > 0) {
      throw new RangeError(
        "the command kept running after a stack overflow interrupted one of its writes",
      );
    }
    if (this.#callWrites.length === 0) return 0;
    writeItem(this.#effects, revision, this.#callWrites);
    const writeBytes = this.#effects.length - this.#effectBytesBeforeCall;
    const declaration = this.#declarer?.recordFor(this.#callWrites);
    if (declaration !== undefined) this.#addDeclaration(declaration, revision);
    return writeBytes;
  }

  /** Finishes the running call and adds its writes to the next batch. */
  keepCall(): void {
    if (this.#callWrites.length > 0) this.#declarer?.onKept();
    for (const write of this.#callWrites) {
      write.before = undefined;
      this.#unsealed.push(write);
    }
    this.#callWrites = [];
    this.#totalsBeforeCall = this.#totals;
    this.#effectBytesBeforeCall = this.#effects.length;
  }

  /** Aborts the running call, discarding its writes and their encoded effects. */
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

  /** Closes the current batch and returns its effects, which are empty if nothing was written. */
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

  /**
   * Removes the oldest sealed batch and returns its effects, which the caller must commit
   * immediately.
   */
  releaseOldest(): Uint8Array | undefined {
    const batch = this.#sealed.shift();
    for (const table of this.#tables.values()) table.reset();
    // Reinstate the writes from later batches, since subsequent calls still need to see them.
    for (const writes of this.#pendingWrites()) {
      for (const write of writes) write.table.keep(write);
    }
    return batch?.effects;
  }

  /** The earliest expiry time of any record, or `Infinity` if there isn't one. */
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

  /** Yields the records that expire at or before `elapsedMs`. */
  *dueRecords(elapsedMs: number): Generator<Deadline> {
    for (const deadline of this.#committedDeadlines()) {
      if (deadline.deadlineMs > elapsedMs) break;
      yield deadline;
    }
    for (const deadline of this.#pendingDeadlines()) {
      if (deadline.deadlineMs <= elapsedMs) yield deadline;
    }
  }

  #addDeclaration(record: StoredRecord, revision: number): void {
    const { sizeBytes } = this.#totals;
    this.write(this.table(progressTable), record.key, record);
    this.#totals = { ...this.#totals, sizeBytes };
    this.#effects.truncate(this.#effectBytesBeforeCall);
    writeItem(this.#effects, revision, this.#callWrites);
  }

  /** Returns all pending writes as a series of lists, oldest first. */
  #pendingWrites(): (readonly PendingWrite[])[] {
    return [...this.#sealed.map((batch) => batch.writes), this.#unsealed, this.#callWrites];
  }

  /**
   * Yields the deadlines of committed records, earliest first, skipping any record that has a
   * pending write.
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

// Returns the updated totals after replacing record `old` with `next`.
function replaced(totals: Totals, { old, next }: { old: Totals; next: Totals }): Totals {
  return {
    sizeBytes: totals.sizeBytes - old.sizeBytes + next.sizeBytes,
    checksum: [
      (totals.checksum[0] - old.checksum[0] + next.checksum[0]) | 0,
      (totals.checksum[1] - old.checksum[1] + next.checksum[1]) | 0,
    ],
  };
}
