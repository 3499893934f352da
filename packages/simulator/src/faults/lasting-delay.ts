// Makes disks, links or event loops slow, and keeps them slow. Every other fault ends before
// progress is required, which would hide a cluster that works only on fast hardware. Here the
// leader crashes, and a successor must commit an entry while the delay lasts.

import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LastingDelay } from "../options/lasting-delay.ts";

/** The time in which a cluster must commit again while the delay lasts, in ms. */
export const SLOW_ELECTION_MS = 60_000;

/** Slows the nodes down and crashes the leader. Returns the function that ends the fault. */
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
