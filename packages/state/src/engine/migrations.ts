// Runs the steps of migrations. A step is a series of ordinary calls, each for one slice of its
// table. Each call also writes the progress of the step. So a retried or concurrent call continues
// with the next slice, and no record is migrated twice.

import { copyData, type Data } from "../data/plain-data.ts";
import { decodeValue } from "../data/decoder.ts";
import type { RecordStore, StoredRecord } from "../store/record-store.ts";
import { checkSynchronous, describeError } from "./failures.ts";
import type { Release, Step } from "./release.ts";
import { keyAfter } from "./sorted-keys.ts";
import { checkMayBegin, historyOf, progressTable, statusOf } from "./step-history.ts";
import { Transaction, unlimited } from "./transaction.ts";

/** The built-in command that runs one slice. Input: `table.step`. Result: `{ isDone }`. */
export const migratePath = "quorate.migrate";

/** The committed progress of migrations, compared with this node's release. */
export type MigrationStatus = {
  readonly steps: readonly {
    /** The stored name of the table, a dot, and the step. */
    readonly name: string;
    readonly isBreaking: boolean;
    readonly status: "pending" | "running" | "done";
  }[];
  /** The breaking steps that have begun, and that this release lacks. */
  readonly missing: readonly string[];
};

const SLICE_RECORDS = 500;
const SLICE_BYTES = 256 * 1024;

export function migrationStatus({ steps }: Release, store: RecordStore): MigrationStatus {
  const history = historyOf(store);
  const missing = [...history].filter(([name, { isBreaking }]) => isBreaking && !steps.has(name));
  return {
    steps: Array.from(steps.values(), (step) => {
      return { name: step.name, isBreaking: step.isBreaking, status: statusOf(step, history) };
    }),
    missing: missing.map(([name]) => name),
  };
}

/**
 * Runs the next slice of a step. Throws if the step may not begin, if `each` throws, or if a write
 * exceeds a limit.
 */
export function runSlice(
  step: Step,
  release: Release,
  transaction: Transaction,
): { readonly isDone: boolean } {
  const { pending, elapsedMs } = transaction;
  const history = historyOf(pending);
  const status = statusOf(step, history);
  if (status === "done") return { isDone: true };
  if (status === "pending") checkMayBegin(step, release, pending);

  const progress = history.get(step.name);
  const firstKey = status === "running" ? progress?.nextKey : undefined;
  const nextKey = migrateFrom(firstKey ?? "", step, transaction);
  const isBreaking = step.isBreaking || progress?.isBreaking === true;
  const kind = { isBreaking, isDrop: step.each === undefined };
  const data = nextKey === undefined ? kind : { ...kind, nextKey };
  // The progress is written without limits, because dropping a table must work in a full state.
  const bookkeeping = new Transaction(pending, elapsedMs, unlimited);
  bookkeeping.set(pending.table(progressTable), step.name, { data, deadlineMs: undefined });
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
