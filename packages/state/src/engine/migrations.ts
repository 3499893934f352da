// Runs migration steps. Each step runs as a series of ordinary calls that migrate one slice of the
// table at a time. Every call also records the step's progress, so a retried or concurrent call
// picks up at the next slice and no record is migrated twice.

import { copyData, type Data } from "../data/plain-data.ts";
import { decodeValue } from "../data/decoder.ts";
import type { RecordStore, StoredRecord } from "../store/record-store.ts";
import { checkSynchronous, describeError } from "./failures.ts";
import type { Release, Step } from "./release.ts";
import { keyAfter } from "./sorted-keys.ts";
import { checkMayBegin, historyOf, progressTable, statusOf } from "./step-history.ts";
import { Transaction, unlimited } from "./transaction.ts";

/**
 * The built-in command that migrates one slice. Its input is a `table.step` name, and its result
 * has an `isDone` flag.
 */
export const migratePath = "quorate.migrate";

/** The committed progress of migrations, relative to the steps in this node's release. */
export type MigrationStatus = {
  readonly steps: readonly {
    /** The step name, prefixed with the table's stored name and a dot. */
    readonly name: string;
    readonly isBreaking: boolean;
    readonly status: "pending" | "running" | "done";
  }[];
  /** Breaking steps that have started but aren't included in this release. */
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
 * Migrates the next slice of a step. Throws if the step isn't allowed to start, if `each` throws,
 * or if a write exceeds a limit.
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
  // Bypass the limits when recording progress, because it must be possible to drop a table even
  // when the state is full.
  const bookkeeping = new Transaction(pending, elapsedMs, unlimited);
  bookkeeping.set(pending.table(progressTable), step.name, { data, deadlineMs: undefined });
  return { isDone: nextKey === undefined };
}

/**
 * Migrates one slice and returns the key where the next one starts, or undefined at the end of the
 * table.
 */
function migrateFrom(firstKey: string, step: Step, transaction: Transaction): string | undefined {
  const table = transaction.pending.table(step.table);
  // Only use a fraction of `maxEffectBytes`, to leave room in case the slice's last record is
  // large.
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
 * Calls `each` on a record. Errors are wrapped with the step name and key so that the user can find
 * the offending record.
 */
function newValueOf({ key, value }: StoredRecord, { name, each }: Step): Data {
  try {
    const returned = each?.(decodeValue(value), key);
    checkSynchronous(returned, "`each`");
    const data = copyData(returned);
    if (data === undefined) {
      throw new TypeError("`each` must return the new value, but it returned undefined");
    }
    return data;
  } catch (cause) {
    const place = `migration "${name}", key ${JSON.stringify(key)}`;
    throw new Error(`${place}: ${describeError(cause)}`, { cause });
  }
}
