// Detects a release that has changed a table's stored name, and would otherwise start again with an
// empty table.
//
// The records alone can't show this, because a rollback also leaves an undeclared table next to
// tables that may be empty. So each release stores notes on its tables along with its first write. A
// rename is then an undeclared table with records next to a *newer* one that has never had any,
// however many releases or rollbacks came in between. Until there are notes, every empty table
// counts as newer. See docs/reference/state-format.md.

import { QuorateError } from "@quorate/contracts";
import { decodeValue } from "../data/decoder.ts";
import { encodeValue } from "../data/encoder.ts";
import {
  recordChecksum,
  recordSize,
  type RecordStore,
  type StoredRecord,
} from "../store/record-store.ts";
import type { Release } from "./release.ts";
import { progressTable } from "./step-history.ts";

/** The record's key in the progress table. It can't clash with a step, whose name has a dot. */
const KEY = "tables";

type TableNote = {
  readonly name: string;
  /** Tables that were first declared by a later release have a higher number. */
  readonly rank: number;
  /** True once the table has had a record. */
  readonly isUsed: boolean;
  /** True if a release has had a step that drops the table, and none has declared it since. */
  readonly isDropped: boolean;
};

type Write = { readonly table: { readonly name: string }; readonly record: unknown };

export type Rename = { readonly from: string; readonly to: string };

/** The size of the stored table names, which doesn't count towards the size of the state. */
export function declarationBytes(store: RecordStore): number {
  return store.table(progressTable).get(KEY)?.sizeBytes ?? 0;
}

/** Keeps the stored notes up to date while this node is the leader. */
export class TableDeclarer {
  #notes: readonly TableNote[];
  #isStored: boolean;
  #unused: ReadonlySet<string>;
  /** The notes that the running call has written, if it has changed them. */
  #written: readonly TableNote[] | undefined;

  constructor(release: Release, store: RecordStore) {
    this.#notes = notesOf(release, store);
    this.#isStored = JSON.stringify(this.#notes) === JSON.stringify(storedNotesIn(store) ?? []);
    this.#unused = unusedIn(this.#notes);
  }

  /** Returns the record to store along with a call's writes, unless the stored one is current. */
  recordFor(writes: readonly Write[]): StoredRecord | undefined {
    this.#written = undefined;
    const isFirstUse = ({ table, record }: Write) =>
      record !== undefined && this.#unused.has(table.name);
    if (this.#isStored && !writes.some(isFirstUse)) return undefined;
    const used = new Set(writes.filter(isFirstUse).map(({ table }) => table.name));
    const tables = this.#notes.map((note) => ({
      ...note,
      isUsed: note.isUsed || used.has(note.name),
    }));
    this.#written = tables;
    // The step history reads this record too, and ignores a drop that isn't breaking.
    const value = encodeValue({ isBreaking: false, isDrop: true, tables }).slice();
    const sizeBytes = recordSize(KEY, value.length, false);
    const checksum = recordChecksum(progressTable, KEY, value, undefined);
    return { key: KEY, value, deadlineMs: undefined, sizeBytes, checksum };
  }

  /** Must be called if the writes that were last passed to `recordFor` are kept. */
  onKept(): void {
    if (this.#written === undefined) return;
    this.#notes = this.#written;
    this.#unused = unusedIn(this.#notes);
    this.#isStored = true;
  }
}

/**
 * Returns the pairs of tables that count as a rename whenever `from` has records and `to` doesn't.
 * The result only changes after a write to a table that the release doesn't know, such as the
 * progress table.
 */
export function possibleRenames(release: Release, store: RecordStore): Rename[] {
  const stored = storedNotesIn(store);
  const renames = [...release.tables.values()].flatMap((to) => {
    if (stored === undefined) return filledTablesIn(store).map((from) => ({ from, to }));
    const { rank = Infinity, isUsed = false } = stored.find(({ name }) => name === to) ?? {};
    const older = isUsed ? [] : stored.filter((note) => note.rank < rank && !note.isDropped);
    return older.map(({ name: from }) => ({ from, to }));
  });
  return renames.filter(({ from }) => !release.knownTables.has(from));
}

/** Returns the stored names of the tables that have records, other than the built-in ones. */
export function filledTablesIn(store: RecordStore): string[] {
  const names = store.tables().map(({ name }) => name);
  return names.filter((name) => !name.startsWith("quorate."));
}

export function tableRenamed({ from, to }: Rename): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message:
      `table "${to}" is new and empty, but there are records in table "${from}", which is no ` +
      "longer declared",
    hint:
      `if you renamed the table, change it back to \`table("${from}")\`; its records are still ` +
      "there. Otherwise, declare that table as well to keep them, or abandon them by adding a " +
      `migration step with \`drop: "${from}"\``,
  });
}

/** Returns the stored notes, updated for a release. */
function notesOf(release: Release, store: RecordStore): readonly TableNote[] {
  const notes = storedNotesIn(store);
  const stored = new Map(notes?.map((note) => [note.name, note]));
  const declared = new Set(release.tables.values());
  const nextRank = 1 + Math.max(0, ...Array.from(stored.values(), ({ rank }) => rank));
  // The first notes include undeclared tables, in case the next release finishes renaming one.
  const earlier = notes === undefined ? filledTablesIn(store) : stored.keys();
  const names = new Set([...earlier, ...release.knownTables]);
  return [...names].toSorted().map((name) => {
    const note = stored.get(name);
    const isDeclared = declared.has(name);
    return {
      name,
      // A table that we only know from its records or its drop step is older than all the others.
      rank: note?.rank ?? (isDeclared ? nextRank : 0),
      isUsed: note?.isUsed === true || store.table(name).size > 0,
      isDropped: !isDeclared && (note?.isDropped === true || release.knownTables.has(name)),
    };
  });
}

function unusedIn(notes: readonly TableNote[]): ReadonlySet<string> {
  return new Set(notes.filter(({ isUsed }) => !isUsed).map(({ name }) => name));
}

function storedNotesIn(store: RecordStore): readonly TableNote[] | undefined {
  const record = store.table(progressTable).get(KEY);
  // The cast is safe because only `TableDeclarer` writes this record.
  return record && (decodeValue(record.value) as { readonly tables: readonly TableNote[] }).tables;
}
