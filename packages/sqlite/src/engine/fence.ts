// Rejects writes from an application instance that has lost its lock to another instance
// (Kleppmann, "How to do distributed locking", 2016). The old holder may have been paused, or may
// still have a request in flight.
//
// 1. While a node holds the lock, its requests carry the lock's *fencing token*.
// 2. Before its first read, a new holder sends a `fence` request to commit its token to the
//    catalog. That request needs the write lock, so it waits for any transaction that the old
//    holder has open.
// 3. The leader rejects requests with a lower token. Requests without a token are always accepted.
//
// As a result, every write from the old holder either happens before the new holder's first read or
// has no effect.

import { QuorateError } from "@quorate/contracts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { SqlRequest } from "./requests.ts";

/**
 * Records a new fencing token in the catalog (rule 2). The request must already have passed
 * `checkFence`.
 */
export function raiseFence(pages: ReplicatedPages, { fencingToken = 0 }: SqlRequest): void {
  const { header, catalog } = pages.versions.pending;
  pages.writes.add({ header, catalog: { ...catalog, fence: fencingToken } });
}

/**
 * Throws if the request's fencing token is out of date (rule 3). Checks against the pending
 * version, since that's what the request would run on.
 */
export function checkFence(pages: ReplicatedPages, { fencingToken }: SqlRequest): void {
  const { fence = 0 } = pages.versions.pending.catalog;
  if (fencingToken === undefined || fencingToken >= fence) return;
  throw new QuorateError({
    code: "QUORATE_LOCK_LOST",
    message:
      "this instance can no longer write, because the application on another node has become " +
      "active",
    hint: "let this process exit, then restart it as a standby",
    outcome: "none",
  });
}
