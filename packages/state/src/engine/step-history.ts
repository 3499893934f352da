// The stored progress of migrations, and the check that a release continues that history.
//
// A step is known only by its name, and code cannot be compared after a bundler has rewritten it.
// So a renamed step looks like a new step beside a removed one. Both cases are rejected, because
// the first would convert the records a second time.

import { decodeValue } from "../data/decoder.ts";
import type { RecordTable } from "../store/record-store.ts";
import { RejectionError } from "./failures.ts";
import type { Release, Step } from "./release.ts";

/** Holds a `Progress` for each step that has begun. */
export const progressTable = "quorate.migrations";

type Progress = {
  readonly isBreaking: boolean;
  readonly isDrop: boolean;
  /** The first key that was not migrated. It is absent when the step is done. */
  readonly nextKey?: string;
};

/** By the names of the steps. */
export type History = ReadonlyMap<string, Progress>;

type Records = { table(name: string): Pick<RecordTable, "from" | "size"> };

export function historyOf(records: Records): History {
  const history = new Map<string, Progress>();
  for (const { key, value } of records.table(progressTable).from("")) {
    history.set(key, decodeValue(value) as Progress); // only `runSlice` writes this table
  }
  return history;
}

export function statusOf(step: Step, history: History): "pending" | "running" | "done" {
  const progress = history.get(step.name);
  if (progress === undefined) return "pending";
  // A step that was turned into a drop still has to delete. An earlier release must not undo that.
  const isDrop = step.each === undefined;
  if (isDrop !== progress.isDrop) return isDrop ? "pending" : "done";
  return progress.nextKey === undefined ? "done" : "running";
}

/** Throws `QUORATE_MIGRATION_BLOCKED` if a pending step could run twice or out of its order. */
export function checkMayBegin(step: Step, release: Release, records: Records): void {
  // A drop has the same result however often it runs.
  if (step.each === undefined) return;
  const order = [...release.steps.keys()];
  for (const [name, { isDrop }] of historyOf(records)) {
    if (isDrop) continue;
    const { table, key } = partsOf(name);
    if (table === step.table && !order.includes(name)) {
      throw cannotBegin(
        step,
        `${name} has run, and this release lacks it. If you have renamed that step, restore its ` +
          "name: under a new name, it would convert the records again. " +
          `Only if you have removed it, list "${key}" again, with each: (value) => value`,
      );
    }
    if (table === step.table && order.indexOf(name) > order.indexOf(step.name)) {
      throw cannotBegin(step, `the later step ${name} has run. Move new steps to the end`);
    }
    const isAbandoned = !release.knownTables.has(table) && records.table(table).size > 0;
    if (isAbandoned && key === partsOf(step.name).key) {
      throw cannotBegin(
        step,
        `it has run on the table "${table}", which has records and is no longer declared. ` +
          `If you have renamed that table, restore table("${table}")`,
      );
    }
  }
}

/** The name of a table may have dots, but the key of a step has none. */
function partsOf(name: string): { readonly table: string; readonly key: string } {
  const dot = name.lastIndexOf(".");
  return { table: name.slice(0, dot), key: name.slice(dot + 1) };
}

function cannotBegin({ name }: Step, reason: string): RejectionError {
  const message = `the migration ${name} cannot begin, because ${reason}`;
  return new RejectionError("QUORATE_MIGRATION_BLOCKED", message, { step: name });
}
