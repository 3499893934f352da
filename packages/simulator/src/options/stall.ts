// Defines the `stall` option. It's injected by faults/stall.ts and checked by run/during-stall.ts.

import { schema } from "@quorate/contracts/adapter-kit";
import type { SeededRandom } from "../world/random.ts";

/** A lasting fault that leaves a node running, but holds up one part of its work. */
export type Stall = {
  /**
   * What to hold up:
   *
   * - `apply` or `disk`: every `apply` call or every fsync.
   * - `appendLane` or `controlLane`: every message that the node sends on that lane.
   * - `largeMessages`: every message over 1,400 bytes that it sends, as with a wrong MTU.
   * - `bandwidth`: the entries and snapshots that it sends, which are limited to `kbitPerSecond`.
   * - `diskSpace`: nothing, but its disk is nearly full.
   */
  readonly of:
    | "apply"
    | "disk"
    | "appendLane"
    | "controlLane"
    | "largeMessages"
    | "bandwidth"
    | "diskSpace";
  /**
   * Which nodes to stall. `minority` means the leader plus as many other voters as possible while
   * still leaving a healthy majority.
   */
  readonly members: "leader" | "follower" | "minority" | "all";
  /**
   * How long each call or message takes in milliseconds, up to 10,000. If omitted, they hang.
   * Doesn't apply to `bandwidth` or `diskSpace`.
   */
  readonly delayMs?: number;
  /** The limit for `bandwidth`. Defaults to 32. */
  readonly kbitPerSecond?: number;
  /** Only stalls the nodes for three seconds in every six. Defaults to false. */
  readonly isIntermittent?: boolean;
  /** Gives the leader the highest priority before the stall begins. Defaults to false. */
  readonly prefersLeader?: boolean;
  /**
   * How long calls through healthy nodes may take to get back to normal, in milliseconds. A
   * `minority` gets this long for each of its nodes. Defaults to 15,000.
   */
  readonly deadlineMs?: number;
};

/** Seeds only choose from these, because the others only affect workloads with large commands. */
const commonParts = ["apply", "disk", "appendLane", "controlLane", "diskSpace"] as const;

export const stallSchema: schema.Schema = schema.object<Stall>({
  of: schema.oneOf(...commonParts, "largeMessages", "bandwidth"),
  members: schema.oneOf("leader", "follower", "minority", "all"),
  delayMs: schema.optional(schema.wholeNumber({ from: 1, to: 10_000 })),
  kbitPerSecond: schema.optional(schema.wholeNumber({ from: 1, to: 1e9 })),
  isIntermittent: schema.optional(schema.flag),
  prefersLeader: schema.optional(schema.flag),
  deadlineMs: schema.optional(schema.wholeNumber({ from: 0, to: 1e9 })),
});

export function drawStall(random: SeededRandom): Stall {
  const of = random.pick(commonParts);
  const members = random.pick(["leader", "leader", "follower", "minority", "all", "all"] as const);
  const isIntermittent = random.chance(0.3);
  const prefersLeader = random.chance(0.5);
  // The nodes may have long timeouts. Those that lost leadership to an earlier fault also remember
  // their lag for 50 seconds, and until then, a leader's short delays may not look any worse.
  const mustAddUp = isIntermittent && of !== "controlLane" && members !== "all";
  const deadlineMs = mustAddUp ? 65_000 : 30_000;
  const stall = { of, members, isIntermittent, prefersLeader, deadlineMs };
  return random.chance(0.5) ? stall : { ...stall, delayMs: 500 + random.integer(7500) };
}
