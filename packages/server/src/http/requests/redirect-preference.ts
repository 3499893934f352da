// Honours `Prefer: redirect` on admin routes, whose operations would otherwise be forwarded.

import type { Context } from "hono";
import { scopeOf } from "../context.ts";
import { requestError } from "../responses/problem.ts";
import { wantsRedirect } from "./parameters.ts";

/**
 * Throws `QUORATE_NOT_LEADER`, which becomes a 307, if this node is a follower and the client
 * prefers a redirect. Call it before starting any write.
 */
export function redirectIfPreferred(c: Context): void {
  if (!wantsRedirect(c)) return;
  const { role } = scopeOf(c).service.node.raft.currentStatus();
  if (role !== "leader") throw requestError("QUORATE_NOT_LEADER", "This node is not the leader.");
}
