// Defines the `lastingDelay` option. The delay itself is injected by faults/lasting-delay.ts.

import { schema } from "@quorate/contracts/adapter-kit";
import type { SeededRandom } from "../world/random.ts";

/** A sustained slowdown that starts once the cluster has recovered from all other faults. */
export type LastingDelay = {
  /**
   * What to slow down: every fsync (`disk`), every message in both directions (`link`), or every
   * iteration of a node's event loop (`loop`).
   */
  readonly of: "disk" | "link" | "loop";
  /** The delay in milliseconds, up to 10,000. */
  readonly delayMs: number;
  /** Whether to slow down every node or just one follower. */
  readonly members: "all" | "one";
  /**
   * Which nodes to crash. With `leader`, the leader stays down as long as the other nodes form a
   * majority. With `all`, every node restarts.
   */
  readonly crash: "leader" | "all";
};

export const lastingDelaySchema: schema.Schema = schema.object<LastingDelay>({
  of: schema.oneOf("disk", "link", "loop"),
  delayMs: schema.wholeNumber({ from: 0, to: 10_000 }),
  members: schema.oneOf("all", "one"),
  crash: schema.oneOf("leader", "all"),
});

/**
 * Picks a random delay. Event loops are only slowed down if the cluster uses adaptive timing,
 * because a cluster with fixed timeouts isn't expected to tolerate that.
 */
export function drawLastingDelay(random: SeededRandom, isAdaptive: boolean): LastingDelay {
  return {
    of: random.pick(isAdaptive ? ["disk", "link", "loop"] : ["disk", "link"]),
    delayMs: 50 + random.integer(851),
    members: random.chance(0.7) ? "all" : "one",
    crash: random.chance(0.8) ? "leader" : "all",
  };
}
