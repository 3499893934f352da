// Runs a query on the committed records. A query never sees pending writes, because a change of the
// leader can still undo them.

import { copyData } from "../data/plain-data.ts";
import type { Context } from "../definition/definition.ts";
import type { Call } from "../protocol/call.ts";
import type { RecordStore } from "../store/record-store.ts";
import type { ReadObserver } from "../watches/read-observer.ts";
import type { EngineContext } from "./engine.ts";
import { checkSynchronous } from "./failures.ts";
import { checkInput } from "./input.ts";
import type { OpenTables, UserFunction } from "./release.ts";
import { QueryTable } from "./table-handle.ts";

export type Reading = {
  readonly store: RecordStore;
  readonly context: EngineContext;
  readonly observer: ReadObserver | undefined;
};

/** Returns a copy of the result. Throws `QUORATE_INPUT_INVALID`, or the query's own error. */
export function runQuery(
  { run, tables }: UserFunction,
  { path, input }: Call,
  reading: Reading,
): unknown {
  const scope = { isOpen: true, elapsedMs: reading.context.elapsedMs, observer: reading.observer };
  const opened: OpenTables = {};
  for (const { alias, name } of tables) {
    opened[alias] = new QueryTable(reading.store.table(name), scope);
  }
  try {
    const valid = checkInput(path, run, copyData(input));
    const returned = run(opened, valid, contextOf(reading));
    checkSynchronous(returned, "the query");
    return copyData(returned);
  } finally {
    scope.isOpen = false;
  }
}

function contextOf({ context, observer }: Reading): Context {
  const { revision, now, elapsedMs } = context;
  // A watch must notice that its query reads the time, so it gets getters. Other reads get plain
  // properties, because creating getters takes longer than most queries.
  if (observer === undefined) return { revision, now, elapsedMs };
  return {
    // Any write changes the revision, so the watch polls the revision like the time.
    get revision() {
      observer.onTime();
      return revision;
    },
    get now() {
      observer.onTime();
      return now;
    },
    get elapsedMs() {
      observer.onTime();
      return elapsedMs;
    },
  };
}
