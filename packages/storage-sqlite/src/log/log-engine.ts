// The SQL side of the log, which runs in the worker thread. It executes each group of calls from
// log-storage.ts as one transaction with one sync.
//
// SQLite would return a corrupted row as if it were intact. So each entry has a checksum that
// covers its index and the previous entry's checksum. This chain exposes corrupted, missing and
// moved rows. The state holds both ends of the chain, so entries lost at either end are detected
// too.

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

/** An entry's index and term, with the checksum of the chain up to that entry. */
type ChainLink = { readonly index: number; readonly term: number; readonly checksum: number };

/** Everything except the entries and the metadata. Each transaction rewrites this row. */
type LogState = {
  /** A random id, chosen when the log is created, so that entries of two logs cannot be mixed. */
  readonly logId: string;
  identity: StoreIdentity | null;
  term: number;
  /** Null without a vote, because JSON has no undefined. */
  votedFor: string | null;
  /** The link before the first entry. */
  base: ChainLink;
  /** The link of the last entry, or the base if the log is empty. */
  last: ChainLink;
};

type Operation<Type> = Extract<LogOperation, { readonly type: Type }>;
/** Whether compacted rows remain to be deleted. */
type Leftovers = { readonly hasLeftovers: boolean };

/** Number of compacted rows that a transaction deletes in addition to its own changes. */
const collectedAtOnce = 1000;
/**
 * The row of the metadata in the table `state`. With a row of its own, the metadata is not
 * rewritten by every transaction.
 */
const metadataRow = 2;
const kindCodes: Readonly<Record<EntryKind, number>> = { command: 1, configuration: 2, empty: 3 };

/** An open log database. Once a method has thrown, only `close` may be called. */
export class LogEngine {
  readonly #database: Database;
  #state: LogState;
  /** The index of the first row, or infinity. Rows up to the base are leftovers of compactions. */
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
    // The checksum proves that this class wrote the state.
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
        `a log that ends with entry ${last.index}`,
        `one that ends with entry ${end.index}`,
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
   * Runs the operations in order, and returns the results of the reads. Changes are durable when it
   * returns.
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
    if (operations.some(({ type }) => type === "seal")) this.#database.moveWalIntoDatabase();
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
    // Node 22 binds an empty buffer as NULL.
    const append = this.#database.statement(
      "INSERT INTO entries (entry_index, term, kind, checksum, data) " +
        "VALUES (?, ?, ?, ?, coalesce(?, x''))",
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
   * Moves the base. The compacted rows are deleted later in small steps, because one large deletion
   * would delay the writes behind it.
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
      `entries up to ${lastIndex}`,
      `a last one at ${end ?? "no index"}`,
    );
  }

  /** Yields the entries after a link, each with its own link. Throws at the first corrupted row. */
  *#checkedRows(
    after: ChainLink,
    lastIndex: number,
  ): Generator<{ readonly entry: Entry; readonly link: ChainLink }> {
    const range = this.#database.statement(
      "SELECT * FROM entries WHERE entry_index BETWEEN ? AND ? ORDER BY entry_index",
    );
    let previous = after;
    const corrupt = (found: string) =>
      this.#database.corrupt(`entry ${previous.index + 1} as it was written`, found);
    const rows = range.iterate(after.index + 1, lastIndex);
    for (const { entry_index: index, term, kind, data, checksum } of rows) {
      if (index !== previous.index + 1) throw corrupt(`entry ${String(index)}`);
      if (
        typeof term !== "number" ||
        term < previous.term ||
        !isKind(kind) ||
        !(data instanceof Uint8Array)
      ) {
        throw corrupt("other values");
      }
      const entry = { index, term, kind, data };
      if (checksum !== entryChecksum(previous.checksum, entry)) throw corrupt("another checksum");
      previous = { index, term, checksum };
      yield { entry, link: previous };
    }
  }

  get #hasLeftovers(): boolean {
    return this.#firstRow <= this.#state.base.index;
  }

  // Deletes the next thousand compacted rows, if there are any.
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
 * Returns the link with which a chain begins. It depends on the log's id, so that rows of another
 * log fail their checksums.
 */
function baseLink(logId: string, { index, term }: EntryId): ChainLink {
  return { index, term, checksum: crc32(`${logId} ${index} ${term}`) };
}

const header = new DataView(new ArrayBuffer(28));
const headerBytes = new Uint8Array(header.buffer);

/** Returns the checksum of an entry, given the checksum of the previous entry. */
function entryChecksum(previous: number, { index, term, kind, data }: Entry): number {
  header.setUint32(0, previous);
  header.setFloat64(4, index);
  header.setFloat64(12, term);
  header.setUint32(20, kindCodes[kind]);
  header.setUint32(24, data.length);
  const checksum = crc32(headerBytes);
  // Node 22 returns 0 for an empty buffer, whatever the previous checksum is.
  return data.length === 0 ? checksum : crc32(data, checksum);
}
