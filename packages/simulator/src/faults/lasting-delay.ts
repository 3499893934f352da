// Disks, links or event loops that become slow and stay so. Every other fault ends before progress
// is required, which hides a cluster that works only on fast hardware. Here the leader crashes, and
// a successor must commit an entry while the delay lasts.

import { shape } from "@quorate/contracts/internal";
import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";

/** A delay that begins when the cluster has recovered from all other faults. */
export type LastingDelay = {
  /** `disk`: each flush. `link`: each message, in each direction. `loop`: each turn of a node. */
  readonly of: "disk" | "link" | "loop";
  /** In milliseconds, up to 10 000. */
  readonly delayMs: number;
  /** The slow members: all of them, or one follower. */
  readonly members: "all" | "one";
  /** The leader stays down if the others are a majority. After `all`, every member restarts. */
  readonly crash: "leader" | "all";
};

export const lastingDelayShape: shape.Shape = shape.object<LastingDelay>({
  of: shape.oneOf("disk", "link", "loop"),
  delayMs: shape.wholeNumber({ from: 0, to: 10_000 }),
  members: shape.oneOf("all", "one"),
  crash: shape.oneOf("leader", "all"),
});

/** The time in which a cluster must commit again while the delay lasts, in ms. */
export const SLOW_ELECTION_MS = 60_000;

/** Chooses a delay. Slow event loops need adaptive timing, as the README of the core says. */
export function drawLastingDelay(random: SeededRandom, isAdaptive: boolean): LastingDelay {
  return {
    of: random.pick(isAdaptive ? ["disk", "link", "loop"] : ["disk", "link"]),
    delayMs: 50 + random.integer(851),
    members: random.chance(0.7) ? "all" : "one",
    crash: random.chance(0.8) ? "leader" : "all",
  };
}

/** Slows the members down and crashes the leader. Returns the function that ends the fault. */
export function beginLastingDelay(cluster: Cluster, delay: LastingDelay): () => void {
  const { machines, leader, world } = cluster;
  const voters = leader?.configuration.voters ?? [];
  const followers = machines.filter((machine) => machine !== leader && voters.includes(machine.id));
  const slow = delay.members === "all" ? machines : followers.slice(0, 1);
  for (const machine of slow) setDelay(cluster, machine, delay);
  world.reached.lastingDelays += 1;
  world.trace.note("fault", "lastingDelay", delay.delayMs, delay);

  const isUp = (id: string) => followers.some((each) => each.id === id && each.running);
  const isLeaderNeeded = leader === undefined || !isQuorum(leader.configuration, isUp);
  for (const machine of machines) {
    if (machine !== leader && delay.crash === "leader") continue;
    machine.crash();
    if ((delay.crash === "all" || isLeaderNeeded) && machine.mayStart) machine.start();
  }
  return () => {
    for (const machine of slow) setDelay(cluster, machine, { ...delay, delayMs: 0 });
    for (const machine of machines) if (machine.mayStart) machine.start();
  };
}

function setDelay({ network }: Cluster, machine: Machine, { of, delayMs }: LastingDelay): void {
  if (of === "disk") machine.disk.flushDelayMs = delayMs;
  if (of === "link") network.setLatency(machine.id, delayMs);
  if (of === "loop") machine.turnDelayMs = delayMs;
}
