// Runs queries against the committed records. Queries never see pending writes, because those could
// still be undone by a leadership change.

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

/**
 * Runs a query and returns a copy of its result. Throws `QUORATE_INPUT_INVALID` or whatever the
 * query itself throws.
 */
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
  // Watches need to know whether their query reads the time, so their context uses getters.
  // Ordinary reads get plain properties, because creating the getters takes longer than most
  // queries do.
  if (observer === undefined) return { revision, now, elapsedMs };
  return {
    // The revision changes with every write, so a watch polls it in the same way as the time.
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
