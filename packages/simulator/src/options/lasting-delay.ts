// The option `lastingDelay`. faults/lasting-delay.ts injects the delay.

import { schema } from "@quorate/contracts/adapter-kit";
import type { SeededRandom } from "../world/random.ts";

/** A delay that begins when the cluster has recovered from all other faults. */
export type LastingDelay = {
  /** `disk`: each flush. `link`: each message, in each direction. `loop`: each turn of a node. */
  readonly of: "disk" | "link" | "loop";
  /** In milliseconds, up to 10 000. */
  readonly delayMs: number;
  /** The slow nodes: all of them, or one follower. */
  readonly members: "all" | "one";
  /** The leader stays down if the others are a majority. After `all`, every node restarts. */
  readonly crash: "leader" | "all";
};

export const lastingDelaySchema: schema.Schema = schema.object<LastingDelay>({
  of: schema.oneOf("disk", "link", "loop"),
  delayMs: schema.wholeNumber({ from: 0, to: 10_000 }),
  members: schema.oneOf("all", "one"),
  crash: schema.oneOf("leader", "all"),
});

/** Chooses a delay. Only a cluster with adaptive timing must tolerate slow event loops. */
export function drawLastingDelay(random: SeededRandom, isAdaptive: boolean): LastingDelay {
  return {
    of: random.pick(isAdaptive ? ["disk", "link", "loop"] : ["disk", "link"]),
    delayMs: 50 + random.integer(851),
    members: random.chance(0.7) ? "all" : "one",
    crash: random.chance(0.8) ? "leader" : "all",
  };
}
