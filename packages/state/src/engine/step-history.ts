// Reads the stored migration history and checks that a release is consistent with it.
//
// Steps are identified only by name, since we can't compare code that a bundler may have rewritten.
// A renamed step is therefore indistinguishable from removing one step and adding another. We
// reject both cases, because running a renamed step would convert the records a second time.

import { decodeValue } from "../data/decoder.ts";
import type { RecordTable } from "../store/record-store.ts";
import { RejectionError } from "./failures.ts";
import type { Release, Step } from "./release.ts";

/** The internal table that holds a `Progress` record for each step that has started. */
export const progressTable = "quorate.migrations";

type Progress = {
  readonly isBreaking: boolean;
  readonly isDrop: boolean;
  /** The first key that hasn't been migrated yet. Omitted once the step is done. */
  readonly nextKey?: string;
};

/** The progress of each step, keyed by step name. */
export type History = ReadonlyMap<string, Progress>;

type Records = { table(name: string): Pick<RecordTable, "from" | "size"> };

export function historyOf(records: Records): History {
  const history = new Map<string, Progress>();
  for (const { key, value } of records.table(progressTable).from("")) {
    history.set(key, decodeValue(value) as Progress); // only `runSlice` writes to this table
  }
  return history;
}

export function statusOf(step: Step, history: History): "pending" | "running" | "done" {
  const progress = history.get(step.name);
  if (progress === undefined) return "pending";
  // If a step has been changed into a drop, it still needs to run and delete the records. Once it
  // has, an older release must treat the step as done so that it doesn't undo the drop.
  const isDrop = step.each === undefined;
  if (isDrop !== progress.isDrop) return isDrop ? "pending" : "done";
  return progress.nextKey === undefined ? "done" : "running";
}

/**
 * Throws `QUORATE_MIGRATION_BLOCKED` if starting a pending step could cause it to run twice or out
 * of order.
 */
export function checkMayBegin(step: Step, release: Release, records: Records): void {
  // Dropping a table is idempotent, so it's always safe to start.
  if (step.each === undefined) return;
  const order = [...release.steps.keys()];
  for (const [name, { isDrop }] of historyOf(records)) {
    if (isDrop) continue;
    const { table, key } = partsOf(name);
    if (table === step.table && !order.includes(name)) {
      throw cannotBegin(
        step,
        `step "${name}" has already run but is missing from this release. If you renamed that ` +
          "step, change the name back, or it will convert the records a second time. Only if you " +
          `really did remove the step should you add "${key}" back with \`each: (value) => ` +
          "value`",
      );
    }
    if (table === step.table && order.indexOf(name) > order.indexOf(step.name)) {
      throw cannotBegin(
        step,
        `step "${name}" comes after it and has already run. Move new steps to the end of the list`,
      );
    }
    const isAbandoned = !release.knownTables.has(table) && records.table(table).size > 0;
    if (isAbandoned && key === partsOf(step.name).key) {
      throw cannotBegin(
        step,
        `it has already run on table "${table}", which still has records but is no longer ` +
          `declared. If you renamed that table, change it back to \`table("${table}")\``,
      );
    }
  }
}

/** Splits at the last dot, because table names may contain dots but step keys can't. */
function partsOf(name: string): { readonly table: string; readonly key: string } {
  const dot = name.lastIndexOf(".");
  return { table: name.slice(0, dot), key: name.slice(dot + 1) };
}

function cannotBegin({ name }: Step, reason: string): RejectionError {
  const message = `migration "${name}" cannot start because ${reason}`;
  return new RejectionError("QUORATE_MIGRATION_BLOCKED", message, { step: name });
}
