// Rejects the writes of a program that has lost its lock to another one (Kleppmann, "How to do
// distributed locking", 2016). Such a program may be paused, or its request may be on its way.
//
// 1. The requests of a node that holds the lock carry the lock's *fencing token*.
// 2. Before its first read, a new holder commits its token to the catalog, by the request `fence`.
//    That request waits for the write lock, and so for an open transaction of the old holder.
// 3. The leader rejects a request with a lower token. A request without a token is always accepted.
//
// So a write of the old holder precedes the first read of the new one, or has no effect.

import { QuorateError } from "@quorate/contracts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { SqlRequest } from "./requests.ts";

/** Rule 2. `checkFence` has accepted the request. */
export function raiseFence(pages: ReplicatedPages, { fencingToken = 0 }: SqlRequest): void {
  const { header, catalog } = pages.versions.pending;
  pages.writes.add({ header, catalog: { ...catalog, fence: fencingToken } });
}

/** Rule 3. It uses the pending version, on top of which the request would run. */
export function checkFence(pages: ReplicatedPages, { fencingToken }: SqlRequest): void {
  const { fence = 0 } = pages.versions.pending.catalog;
  if (fencingToken === undefined || fencingToken >= fence) return;
  throw new QuorateError({
    code: "QUORATE_LOCK_LOST",
    message: "the program of another node has become active, so this one must not write",
    hint: "let this process exit, and start it again as a standby",
    outcome: "none",
  });
}
