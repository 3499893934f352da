// Slows down disks, links or event loops and keeps them slow. All other faults end before the
// cluster is required to make progress, which would hide bugs that only appear on slow hardware.
// This fault crashes the leader and requires a new one to commit an entry while the delay is still
// in effect.

import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LastingDelay } from "../options/lasting-delay.ts";

/**
 * How long the cluster has to commit another entry while the delay is in effect, in milliseconds.
 */
export const SLOW_ELECTION_MS = 60_000;

/** Slows down the nodes and crashes the leader. Returns a function that ends the fault. */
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
