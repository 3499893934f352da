// The SQL half of the log storage, which runs in the worker thread. Each group of calls from
// log-storage.ts is executed as a single transaction with one fsync.
//
// SQLite doesn't detect corruption within a row, so each entry has a checksum that covers its index
// and the previous entry's checksum. This chain reveals rows that are corrupt, missing or out of
// place. Both ends of the chain are stored in the state row, so we also notice entries lost from
// either end.

import { randomUUID } from "node:crypto";
import { crc32 } from "node:zlib";
import type {
  Entry,
  EntryId,
  EntryKind,
  StoredState,
  StoreIdentity,
  TermRun,
} from "@quorate/contracts";
import { Database, type DatabasePlace } from "../database/database.ts";
import { logDatabase } from "../database/formats.ts";
import {
  type LogOperation,
  type PackedEntries,
  packEntries,
  unpackEntries,
} from "./log-protocol.ts";

/** An entry's index and term, along with the chained checksum up to and including that entry. */
type ChainLink = { readonly index: number; readonly term: number; readonly checksum: number };

/** All persistent state other than the entries and metadata. Rewritten by every transaction. */
type LogState = {
  /**
   * A random ID assigned when the log is created, so that entries from different logs can't be
   * mixed up.
   */
  readonly logId: string;
  identity: StoreIdentity | null;
  term: number;
  /** Null if we haven't voted, since JSON can't represent undefined. */
  votedFor: string | null;
  /** The chain link just before the first entry. */
  base: ChainLink;
  /** The last entry's chain link, or `base` if the log is empty. */
  last: ChainLink;
};

type Operation<Type> = Extract<LogOperation, { readonly type: Type }>;
/** `hasLeftovers` is true if there are compacted rows still waiting to be deleted. */
type Leftovers = { readonly hasLeftovers: boolean };

/**
 * The maximum number of compacted rows to delete in each transaction, on top of its own changes.
 */
const collectedAtOnce = 1000;
/**
 * The metadata has its own row in the `state` table so that it isn't rewritten by every
 * transaction.
 */
const metadataRow = 2;
const kindCodes: Readonly<Record<EntryKind, number>> = { command: 1, configuration: 2, empty: 3 };

/** An open log database. After any method throws, it's only safe to call `close`. */
export class LogEngine {
  readonly #database: Database;
  #state: LogState;
  /**
   * The lowest index in the table, or Infinity if it's empty. Rows up to the base have been
   * compacted but not yet deleted.
   */
  #firstRow = Infinity;

  constructor(place: DatabasePlace) {
    const logId = randomUUID();
    const base = baseLink(logId, { index: 0, term: 0 });
    this.#state = { logId, identity: null, term: 0, votedFor: null, base, last: base };
    this.#database = new Database(logDatabase, place, this.#state);
  }

  /** Reads and verifies the whole log. */
  load(): StoredState & Leftovers {
    const database = this.#database;
    // The cast is safe because the checksum shows that this class wrote the state.
    this.#state = database.getState() as LogState;
    this.#findFirstRow();
    const { identity, term, votedFor, base, last } = this.#state;
    const termRuns: TermRun[] = [];
    const configurations: Entry[] = [];
    let end: ChainLink = base;
    for (const { entry, link } of this.#checkedRows(base, Number.MAX_SAFE_INTEGER)) {
      if (entry.term !== termRuns.at(-1)?.term) {
        termRuns.push({ firstIndex: entry.index, term: entry.term });
      }
      if (entry.kind === "configuration") configurations.push(entry);
      end = link;
    }
    if (end.index !== last.index || end.checksum !== last.checksum) {
      throw database.corrupt(
        `a log that ends at entry ${last.index}`,
        `one that ends at entry ${end.index}`,
      );
    }
    return {
      identity: identity ?? undefined,
      hardState: { term, votedFor: votedFor ?? undefined },
      log: { base: { index: base.index, term: base.term }, lastIndex: last.index, termRuns },
      configurations,
      metadata: database.getText(metadataRow, "metadata"),
      hasLeftovers: this.#hasLeftovers,
    };
  }

  /**
   * Runs the operations in order and returns the results of any reads. All changes are durable by
   * the time this returns.
   */
  run(
    operations: readonly LogOperation[],
  ): { readonly reads: readonly PackedEntries[] } & Leftovers {
    const reads: PackedEntries[] = [];
    const hasChanges = operations.some(({ type }) => type !== "read" && type !== "seal");
    const work = (): void => {
      for (const operation of operations) {
        if (operation.type === "read") reads.push(packEntries(this.#read(operation)));
        if (operation.type === "write") this.#write(operation);
        if (operation.type === "compact") this.#compact(operation);
        if (operation.type === "initialise") this.#state.identity = operation.identity;
        if (operation.type === "metadata") this.#database.putText(metadataRow, operation.metadata);
      }
      if (!hasChanges) return;
      this.#database.putState(this.#state);
      this.#collect();
    };
    if (hasChanges) this.#database.transaction(work);
    else work();
    if (operations.some(({ type }) => type === "seal")) this.#database.checkpointWal();
    return { reads, hasLeftovers: this.#hasLeftovers };
  }

  close(): void {
    this.#database.close();
  }

  #write({ hardState, truncateFrom, entries }: Operation<"write">): void {
    const state = this.#state;
    if (truncateFrom !== undefined && truncateFrom <= state.last.index) {
      this.#truncate(truncateFrom);
      state.last = this.#linkAt(truncateFrom - 1);
    }
    const append = this.#database.statement(
      "INSERT INTO entries (entry_index, term, kind, checksum, data) VALUES (?, ?, ?, ?, ?)",
    );
    for (const entry of unpackEntries(entries)) {
      const { index, term, kind, data } = entry;
      const checksum = entryChecksum(state.last.checksum, entry);
      append.run(index, term, kind, checksum, data);
      state.last = { index, term, checksum };
      this.#firstRow = Math.min(this.#firstRow, index);
    }
    if (hardState === undefined) return;
    state.term = hardState.term;
    state.votedFor = hardState.votedFor ?? null;
  }

  /**
   * Advances the log's base. The compacted rows are deleted later, in small batches, because one
   * large delete would hold up the writes queued behind it.
   */
  #compact({ base, keepsEntries }: Operation<"compact">): void {
    const state = this.#state;
    state.base = keepsEntries ? this.#linkAt(base.index) : baseLink(state.logId, base);
    if (keepsEntries) return;
    this.#truncate(base.index + 1);
    state.last = state.base;
  }

  #truncate(fromIndex: number): void {
    this.#database.statement("DELETE FROM entries WHERE entry_index >= ?").run(fromIndex);
  }

  #linkAt(index: number): ChainLink {
    if (index === this.#state.base.index) return this.#state.base;
    const row = this.#database
      .statement("SELECT term, checksum FROM entries WHERE entry_index = ?")
      .get(index);
    const { term, checksum } = row ?? {};
    if (typeof term === "number" && typeof checksum === "number") return { index, term, checksum };
    throw this.#database.corrupt(`entry ${index}`, "no such row");
  }

  #read({ firstIndex, lastIndex, maxBytes }: Operation<"read">): readonly Entry[] {
    const entries: Entry[] = [];
    let bytes = 0;
    for (const { entry } of this.#checkedRows(this.#linkAt(firstIndex - 1), lastIndex)) {
      bytes += entry.data.length;
      if (entries.length > 0 && bytes > maxBytes) return entries;
      entries.push(entry);
    }
    const end = entries.at(-1)?.index;
    if (end === lastIndex) return entries;
    throw this.#database.corrupt(
      `entries up to index ${lastIndex}`,
      end === undefined ? "no entries" : `entries up to index ${end}`,
    );
  }

  /**
   * Yields each entry following `after`, along with its chain link. Throws on the first corrupt
   * row.
   */
  *#checkedRows(
    after: ChainLink,
    lastIndex: number,
  ): Generator<{ readonly entry: Entry; readonly link: ChainLink }> {
    const range = this.#database.statement(
      "SELECT * FROM entries WHERE entry_index BETWEEN ? AND ? ORDER BY entry_index",
    );
    let previous = after;
    const corrupt = (found: string) =>
      this.#database.corrupt(`a valid entry ${previous.index + 1}`, found);
    const rows = range.iterate(after.index + 1, lastIndex);
    for (const { entry_index: index, term, kind, data, checksum } of rows) {
      if (index !== previous.index + 1) throw corrupt(`entry ${String(index)}`);
      if (
        typeof term !== "number" ||
        term < previous.term ||
        !isKind(kind) ||
        !(data instanceof Uint8Array)
      ) {
        throw corrupt("invalid column values");
      }
      const entry = { index, term, kind, data };
      if (checksum !== entryChecksum(previous.checksum, entry)) throw corrupt("a bad checksum");
      previous = { index, term, checksum };
      yield { entry, link: previous };
    }
  }

  get #hasLeftovers(): boolean {
    return this.#firstRow <= this.#state.base.index;
  }

  // Deletes up to 1,000 of the oldest compacted rows.
  #collect(): void {
    if (!this.#hasLeftovers) return;
    const lastRow = Math.min(this.#state.base.index, this.#firstRow + collectedAtOnce - 1);
    this.#database.statement("DELETE FROM entries WHERE entry_index <= ?").run(lastRow);
    this.#findFirstRow();
  }

  #findFirstRow(): void {
    const { first } =
      this.#database.statement("SELECT min(entry_index) AS first FROM entries").get() ?? {};
    this.#firstRow = typeof first === "number" ? first : Infinity;
  }
}

function isKind(text: unknown): text is EntryKind {
  return typeof text === "string" && Object.hasOwn(kindCodes, text);
}

/**
 * Returns the first link in a checksum chain. Seeding it with the log ID ensures that rows copied
 * from another log fail their checksums.
 */
function baseLink(logId: string, { index, term }: EntryId): ChainLink {
  return { index, term, checksum: crc32(`${logId} ${index} ${term}`) };
}

const header = new DataView(new ArrayBuffer(28));
const headerBytes = new Uint8Array(header.buffer);

/** Computes an entry's checksum, chained from the previous entry's. */
function entryChecksum(previous: number, { index, term, kind, data }: Entry): number {
  header.setUint32(0, previous);
  header.setFloat64(4, index);
  header.setFloat64(12, term);
  header.setUint32(20, kindCodes[kind]);
  header.setUint32(24, data.length);
  return crc32(data, crc32(headerBytes));
}
