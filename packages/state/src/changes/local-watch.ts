// The watch through which `localState` follows its change feed. A cluster uses `watches/` instead.

import { isQuorateError } from "@quorate/contracts";
import type { TableEngine } from "../engine/table-engine.ts";
import { ChangePages } from "./change-pages.ts";
import type { StartWatch } from "./follow.ts";

/**
 * Returns a function that watches the query `changesPath`. `currentEngine` deletes the expired
 * records and returns the engine.
 */
export function localWatch(currentEngine: () => TableEngine): StartWatch {
  const engine = currentEngine();
  const pages = new ChangePages(engine);
  // Each local state has its own id, so that it rejects the cursors of another local state.
  const clusterId = Math.random().toString(36).slice(2);
  return async function* ({ input }, { signal }) {
    let wakeUp = Promise.withResolvers<void>();
    const wake = (): void => wakeUp.resolve();
    const unsubscribe = engine.subscribe({ onCommit: wake });
    signal?.addEventListener("abort", wake);
    try {
      for (;;) {
        if (signal?.aborted === true) break;
        // Deletes the expired records, so that the page includes their deletions.
        currentEngine();
        yield pages.read(input, { clusterId });
        await wakeUp.promise;
        wakeUp = Promise.withResolvers();
      }
      if (isQuorateError(signal.reason)) throw signal.reason;
    } finally {
      unsubscribe();
      signal?.removeEventListener("abort", wake);
    }
  };
}
