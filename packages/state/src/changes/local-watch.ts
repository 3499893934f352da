// A minimal watch that `localState` uses for its change feed. Real clusters use `watches/` instead.

import { isQuorateError } from "@quorate/contracts";
import { cancellable } from "@quorate/contracts/internal";
import type { WatchOptions } from "../callers/caller-types.ts";
import type { TableEngine } from "../engine/table-engine.ts";
import type { Call } from "../protocol/call.ts";
import { ChangePages } from "./change-pages.ts";
import type { StartWatch } from "./follow.ts";

/**
 * Returns a function that watches the `changesPath` query. `currentEngine` should delete any
 * expired records before returning the engine.
 */
export function localWatch(currentEngine: () => TableEngine): StartWatch {
  const engine = currentEngine();
  const pages = new ChangePages(engine);
  // Give each local state its own ID so that it rejects cursors issued by other local states.
  const clusterId = Math.random().toString(36).slice(2);
  async function* results({ input }: Call, { signal }: WatchOptions, cancelled: AbortSignal) {
    let wakeUp = Promise.withResolvers<void>();
    const wake = (): void => wakeUp.resolve();
    const unsubscribe = engine.subscribe({ onCommit: wake });
    signal?.addEventListener("abort", wake);
    cancelled.addEventListener("abort", wake);
    try {
      for (;;) {
        if (cancelled.aborted) return;
        if (signal?.aborted === true) break;
        // Expire records first, so that their deletions show up in the page.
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
  }
  return (call, options) => cancellable((cancelled) => results(call, options, cancelled));
}
