// Defines the `stall` option. The stall itself is injected by faults/stall.ts.

import { schema } from "@quorate/contracts/adapter-kit";
import type { SeededRandom } from "../world/random.ts";

/** A state machine or disk that hangs or slows down while its node keeps answering heartbeats. */
export type Stall = {
  /** Whether to hold up every `apply` call or every fsync. */
  readonly of: "apply" | "disk";
  /**
   * Which nodes to stall. `minority` means the leader plus as many other voters as possible while
   * still leaving a healthy majority.
   */
  readonly members: "leader" | "follower" | "minority" | "all";
  /** How long each call takes in milliseconds, up to 10,000. If omitted, the calls hang. */
  readonly delayMs?: number;
};

export const stallSchema: schema.Schema = schema.object<Stall>({
  of: schema.oneOf("apply", "disk"),
  members: schema.oneOf("leader", "follower", "minority", "all"),
  delayMs: schema.optional(schema.wholeNumber({ from: 1, to: 10_000 })),
});

export function drawStall(random: SeededRandom): Stall {
  const of = random.pick(["apply", "disk"] as const);
  const members = random.pick(["leader", "follower", "minority", "all", "all"] as const);
  return random.chance(0.5)
    ? { of, members }
    : { of, members, delayMs: 500 + random.integer(7500) };
}
