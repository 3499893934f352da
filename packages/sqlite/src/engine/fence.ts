// Records which process is running the application in standby mode, and rejects writes from the
// processes that ran it earlier (Kleppmann, "How to do distributed locking", 2016). An old instance
// may have been paused, or may still have a request in flight.
//
// 1. A process claims or releases the role with a `fence` request that carries the next *fencing
//    token*. Only the first request for each token has any effect. It needs the write lock, so it
//    waits for any transaction that the old instance has open.
// 2. Once a process has applied its own claim, all of its requests carry that token.
// 3. The leader rejects requests with any other token. Requests without one are always accepted.
//
// As a result, every write from the old instance either happens before the new instance's first
// read or has no effect.

import { QuorateError } from "@quorate/contracts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Fence } from "../replication/summary.ts";
import type { SqlRequest } from "./requests.ts";

/** Records `fence` in the catalog, unless another request has already used its token (rule 1). */
export function raiseFence(pages: ReplicatedPages, fence: Fence): void {
  const { header, catalog } = pages.versions.pending;
  const currentToken = catalog.fence?.token ?? 0;
  if (fence.token !== currentToken + 1) return;
  pages.writes.add({ header, catalog: { ...catalog, fence } });
}

/**
 * Throws if the request's fencing token is out of date (rule 3). Checks against the pending
 * version, since that's what the request would run on.
 */
export function checkFence(pages: ReplicatedPages, { fencingToken }: SqlRequest): void {
  const { fence } = pages.versions.pending.catalog;
  if (fencingToken === undefined || fencingToken === fence?.token) return;
  throw new QuorateError({
    code: "QUORATE_LOCK_LOST",
    message: "this instance can no longer write, because its node is no longer the active one",
    hint: "let this process exit, then restart it as a standby",
    outcome: "none",
  });
}
