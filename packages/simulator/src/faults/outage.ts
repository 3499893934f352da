// Keeps a minority of voters down until the rest of the cluster has served client requests. Random
// faults all end before liveness is checked, so they wouldn't catch a bug that makes the cluster
// wait for one particular node.

import { isCurrent, isMember, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import { SeededRandom } from "../world/random.ts";
import { isPairRecovering, wholePair } from "./pairs.ts";

/**
 * Returns true once every member counts towards a quorum and is following the leader in a committed
 * configuration. Starting the outage any earlier could exceed the cluster's fault tolerance,
 * because a member that's still recovering already counts as a failure.
 */
export function isReadyForOutage(cluster: Cluster): boolean {
  const { leader, machines } = cluster;
  if (leader?.status === undefined || isPairRecovering(cluster)) return false;
  const { term, configuration, configurationIndex } = leader.status;
  const members = machines.filter(({ id, isLost }) => isMember(configuration, id) && !isLost);
  return members.every(
    ({ id, incarnation, status }) =>
      status?.term === term &&
      status.lastApplied >= Math.max(1, configurationIndex) &&
      isCurrent(configuration, id, incarnation),
  );
}

/**
 * Crashes as many voters as the cluster can tolerate, possibly including the leader, and returns
 * them.
 */
export function beginOutage(cluster: Cluster): readonly Machine[] {
  const { leader, machines, settings, world } = cluster;
  if (leader === undefined) return [];
  const { configuration } = leader;
  const voters = machines.filter(({ id, running }) => running && configuration.voters.includes(id));
  const first = new SeededRandom(settings.seed).integer(voters.length);
  const winner = wholePair(cluster).find((id) => id !== voters[first]?.id);
  if (winner !== undefined) world.reached.pairOutages += 1;
  const victims: Machine[] = [];
  for (const victim of [...voters.slice(first), ...voters.slice(0, first)]) {
    const survivors = machines.filter((machine) => machine.running && machine !== victim);
    const survives = (voter: string) => survivors.some(({ id }) => id === voter);
    if (!isQuorum(configuration, survives, winner)) continue;
    world.reached[victim === leader ? "leaderOutages" : "followerOutages"] += 1;
    victim.crash();
    victims.push(victim);
  }
  return victims;
}
