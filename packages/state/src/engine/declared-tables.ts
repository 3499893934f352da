// Detects a release that has changed a table's stored name, and would otherwise start again with an
// empty table.
//
// The records alone can't show this, because a rollback also leaves an undeclared table next to
// tables that may be empty. So each release stores its table names along with its first write. A
// rename is then a table that no release has had before, replacing one that the last release had.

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

type Declared = {
  /** The tables of the last release that wrote anything, sorted by name. */
  readonly current: readonly string[];
  /** The tables that only earlier releases declared. */
  readonly earlier: readonly string[];
};

export type Rename = { readonly from: string; readonly to: string };

/** The size of the stored table names, which doesn't count towards the size of the state. */
export function declarationBytes(store: RecordStore): number {
  return store.table(progressTable).get(KEY)?.sizeBytes ?? 0;
}

/** Returns the record to store in the progress table, unless the stored one is up to date. */
export function declarationOf(release: Release, store: RecordStore): StoredRecord | undefined {
  const stored = declaredIn(store) ?? { current: [], earlier: [] };
  const current = [...new Set(release.tables.values())].toSorted();
  if (JSON.stringify(current) === JSON.stringify(stored.current)) return undefined;
  const dropped = Array.from(release.steps.values(), ({ table }) => table);
  const known = new Set([...stored.earlier, ...stored.current, ...dropped]);
  const earlier = [...known].filter((name) => !current.includes(name));
  // The step history, including in older versions of Quorate, ignores a drop that isn't breaking.
  const value = encodeValue({ isBreaking: false, isDrop: true, current, earlier }).slice();
  const sizeBytes = recordSize(KEY, value.length, false);
  const checksum = recordChecksum(progressTable, KEY, value, undefined);
  return { key: KEY, value, deadlineMs: undefined, sizeBytes, checksum };
}

/**
 * Returns the pairs of tables that count as a rename whenever `from` has records and `to` doesn't.
 * The result only changes when the progress table does.
 */
export function possibleRenames(release: Release, store: RecordStore): Rename[] {
  const stored = declaredIn(store);
  const renames = [...release.tables].flatMap(([path, to]) => {
    // Without stored names, the only evidence is a key in `tables` that differs from its table's
    // name. Any other undeclared table counts as abandoned.
    const key = path.slice(path.indexOf(".") + 1);
    if (stored === undefined) return [key, path].map((from) => ({ from, to }));
    if (stored.current.includes(to) || stored.earlier.includes(to)) return [];
    return stored.current.map((from) => ({ from, to }));
  });
  return renames.filter(({ from }) => !release.knownTables.has(from));
}

export function tableRenamed({ from, to }: Rename): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message:
      `table "${to}" is new and empty, but there are records in table "${from}", which is no ` +
      "longer declared",
    hint:
      `if you renamed the table, change it back to \`table("${from}")\`; its records are still ` +
      `there. To abandon them instead, add a migration step with \`drop: "${from}"\``,
  });
}

function declaredIn(store: RecordStore): Declared | undefined {
  const record = store.table(progressTable).get(KEY);
  return record && (decodeValue(record.value) as Declared); // written by `declarationOf`
}
