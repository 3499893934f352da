// Watches on the change feed of a state without a cluster.

import { isQuorateError } from "@quorate/contracts";
import type { State } from "../definition/definition.ts";
import type { TableEngine } from "../engine/table-engine.ts";
import type { StartWatch } from "./follow.ts";
import { ChangePages } from "./change-pages.ts";

/** `currentEngine` returns the engine after it has deleted the expired records. */
export function localWatch(state: State, currentEngine: () => TableEngine): StartWatch {
  const engine = currentEngine();
  const pages = new ChangePages(state, engine);
  // The cursors of another local state must be refused, like those of another cluster.
  const clusterId = Math.random().toString(36).slice(2);
  return async function* ({ input }, { signal }) {
    let news = Promise.withResolvers<void>();
    const onNews = (): void => news.resolve();
    const unsubscribe = engine.subscribe({ onCommit: onNews });
    signal?.addEventListener("abort", onNews);
    try {
      for (;;) {
        if (signal?.aborted === true) break;
        currentEngine();
        yield pages.read(input, { clusterId });
        await news.promise;
        news = Promise.withResolvers();
      }
      if (isQuorateError(signal.reason)) throw signal.reason;
    } finally {
      unsubscribe();
      signal?.removeEventListener("abort", onNews);
    }
  };
}
