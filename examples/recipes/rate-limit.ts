// Allow each user a number of requests in a window, over all nodes together. The counter of a user
// expires with its window, so nothing has to clean up.

import { defineState, start, table } from "quorate";

type Request = { readonly key: string; readonly limit: number; readonly windowMs: number };

export const rateLimit = defineState({
  tables: { counters: table<number>("rateCounters") },
  commands: {
    /** Counts a request if it is allowed. `resetMs` is the time until its window ends. */
    take({ counters }, { key, limit, windowMs }: Request) {
      // An expired counter is visible until the leader has deleted it.
      const remainingMs = counters.remainingMs(key) ?? 0;
      const used = remainingMs > 0 ? (counters.get(key) ?? 0) : 0;
      const resetMs = remainingMs > 0 ? remainingMs : windowMs;
      if (used >= limit) return { isAllowed: false, resetMs };
      // With `windowMs` here, each request would extend the window.
      counters.set(key, used + 1, { ttlMs: resetMs });
      return { isAllowed: true, resetMs };
    },
  },
  queries: {
    /** Undefined for a key without a counter. */
    used: ({ counters }, key: string) => counters.get(key),
  },
});

if (import.meta.main) {
  const node = await start({ state: { rateLimit }, data: ":memory:" });
  for (const request of [1, 2, 3]) {
    const { isAllowed } = await node.call.rateLimit.take({
      key: "ada",
      limit: 2,
      windowMs: 600_000,
    });
    console.log(`${request}: ${isAllowed ? "allowed" : "too many requests"}`);
  }
  await node.close();
}
