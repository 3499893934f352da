// Runs the steps of migrations. A step is a series of ordinary calls, each for one slice of its
// table. Each call also writes the progress of the step. So a repeated or concurrent call continues
// with the next slice, and no record is migrated twice.

import { copyData, type Data } from "../data/plain-data.ts";
import { decodeValue } from "../data/reader.ts";
import type { RecordStore, StoredRecord } from "../store/record-store.ts";
import { checkSynchronous, describeError } from "./failures.ts";
import type { Release, Step } from "./release.ts";
import { keyAfter } from "./sorted-keys.ts";
import { Transaction, unlimited } from "./transaction.ts";

/** The built-in command that runs one slice. Input: `definition.step`. Answer: `{ isDone }`. */
export const migratePath = "quorate.migrate";

/** Holds a `Progress` for each step that has begun. */
export const progressTable = "quorate.migrations";

/** The committed progress of migrations, compared with this member's release. */
export type MigrationStatus = {
  readonly steps: readonly {
    /** The definition's name in the state, a dot, and the step. */
    readonly name: string;
    readonly isBreaking: boolean;
    readonly status: "pending" | "running" | "done";
  }[];
  /** The breaking steps that have begun, and that this release lacks. */
  readonly missing: readonly string[];
};

/** `nextKey` is the first key that was not migrated. It is absent when the step is done. */
type Progress = { readonly isBreaking: boolean; readonly nextKey?: string };

const SLICE_RECORDS = 500;
const SLICE_BYTES = 256 * 1024;

export function migrationStatus({ steps }: Release, store: RecordStore): MigrationStatus {
  const begun = new Map<string, Progress>();
  for (const record of store.table(progressTable).from("")) {
    begun.set(record.key, progressOf(record));
  }
  const missing = [...begun].filter(([name, { isBreaking }]) => isBreaking && !steps.has(name));
  return {
    steps: Array.from(steps.values(), ({ name, isBreaking }) => {
      return { name, isBreaking, status: statusOf(begun.get(name)) };
    }),
    missing: missing.map(([name]) => name),
  };
}

/** Runs the next slice of a step. Throws if `each` throws, or if a write exceeds a limit. */
export function runSlice(step: Step, transaction: Transaction): { readonly isDone: boolean } {
  const { pending, elapsedMs } = transaction;
  const progresses = pending.table(progressTable);
  const stored = progresses.get(step.name);
  const progress = stored === undefined ? { isBreaking: false, nextKey: "" } : progressOf(stored);
  if (progress.nextKey === undefined) return { isDone: true };

  const nextKey = migrateFrom(progress.nextKey, step, transaction);
  const isBreaking = step.isBreaking || progress.isBreaking;
  const data: Progress = nextKey === undefined ? { isBreaking } : { isBreaking, nextKey };
  // The progress is written without limits, because dropping a table must work in a full state.
  const bookkeeping = new Transaction(pending, elapsedMs, unlimited);
  bookkeeping.set(progresses, step.name, { data, deadlineMs: undefined });
  return { isDone: nextKey === undefined };
}

/** Returns the key at which the next slice begins, or undefined at the end of the table. */
function migrateFrom(firstKey: string, step: Step, transaction: Transaction): string | undefined {
  const table = transaction.pending.table(step.table);
  // A slice uses only part of `maxEffectBytes`, to leave room for a large last record.
  const maxBytes = Math.min(SLICE_BYTES, transaction.allowance.maxEffectBytes / 8);
  let records = 0;
  let bytes = 0;
  let nextKey = firstKey;
  for (const record of table.from(firstKey)) {
    if (records >= SLICE_RECORDS || bytes >= maxBytes) return nextKey;
    const { key, deadlineMs } = record;
    if (step.each === undefined) {
      transaction.delete(table, key);
    } else {
      transaction.set(table, key, { data: newValueOf(record, step), deadlineMs });
    }
    records += 1;
    bytes += Math.max(record.sizeBytes, table.get(key)?.sizeBytes ?? 0);
    nextKey = keyAfter(key);
  }
  return undefined;
}

/**
 * Calls `each` for a record. An error names the step and the key, so that the user finds the
 * record.
 */
function newValueOf({ key, value }: StoredRecord, { name, each }: Step): Data {
  try {
    const returned = each?.(decodeValue(value), key);
    checkSynchronous(returned, "each");
    const data = copyData(returned);
    if (data === undefined) throw new TypeError("each must return the new value, not undefined");
    return data;
  } catch (cause) {
    const place = `migration ${name}, key ${JSON.stringify(key)}`;
    throw new Error(`${place}: ${describeError(cause)}`, { cause });
  }
}

function statusOf(progress: Progress | undefined): "pending" | "running" | "done" {
  if (progress === undefined) return "pending";
  return progress.nextKey === undefined ? "done" : "running";
}

function progressOf({ value }: StoredRecord): Progress {
  return decodeValue(value) as Progress; // only `runSlice` writes this table
}
