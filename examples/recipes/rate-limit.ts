// A cluster-wide rate limiter that allows each user a fixed number of requests per time window.
// Each counter expires at the end of its window, so there's no need for a cleanup job.

import { defineState, start, table } from "quorate";

type Request = { readonly key: string; readonly limit: number; readonly windowMs: number };

export const rateLimit = defineState({
  tables: { counters: table<number>("rateCounters") },
  commands: {
    /**
     * Counts a request if it's within the limit. `resetMs` is the time left in the current window.
     */
    take({ counters }, { key, limit, windowMs }: Request) {
      // Check the TTL, because an expired counter remains visible until the leader deletes it.
      const remainingMs = counters.remainingMs(key) ?? 0;
      const used = remainingMs > 0 ? (counters.get(key) ?? 0) : 0;
      const resetMs = remainingMs > 0 ? remainingMs : windowMs;
      if (used >= limit) return { isAllowed: false, resetMs };
      // Keep the remaining TTL. Using `windowMs` here would extend the window on every request.
      counters.set(key, used + 1, { ttlMs: resetMs });
      return { isAllowed: true, resetMs };
    },
  },
  queries: {
    /**
     * Returns the number of requests counted for a key, or undefined if it doesn't have a counter.
     */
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
