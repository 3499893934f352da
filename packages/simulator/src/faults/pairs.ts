// What two voters with a witness must survive, and what they need not survive.

import type { NodeId } from "@quorate/contracts";
import { folderOf } from "../checkers/tickets.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";

/** Returns the two voters if either could win their committed ticket now, and otherwise none. */
export function wholePair({ bucket, tickets, lives, machines }: Cluster): readonly NodeId[] {
  if (bucket === undefined || lives.current === undefined) return [];
  const { clusterId, configuration, configurationIndex } = lives.current;
  const { ticket, voters, outgoing } = configuration;
  if (ticket === undefined || outgoing !== undefined) return [];
  const folder = folderOf(clusterId, ticket);
  const isFree = bucket.keysIn(folder).join() === `${folder}open` && !tickets.isClaimed(folder);
  const pair = machines.filter(({ id }) => voters.includes(id));
  const isSettled = pair.every(({ log }) => log.configuration?.index === configurationIndex);
  return isFree && isSettled ? voters : [];
}

/** True until the loser of a ticket has its vote back, and two voters have a usable ticket. */
export function isPairRecovering(cluster: Cluster): boolean {
  const { bucket, leader, world } = cluster;
  if (bucket === undefined || leader === undefined) return false;
  const { voters, outgoing, records = [] } = leader.configuration;
  if (outgoing !== undefined || records.some(({ promotes }) => promotes)) return true;
  if (voters.length !== 2 || bucket.hasCache) return false;
  const isReady = leader.status?.witness?.isReady === true && world.nowMs > bucket.quietAtMs;
  return !isReady || wholePair(cluster).length === 0;
}

/**
 * True if this machine can never win its ticket: the bucket was emptied, or a process has crashed
 * between its mark and its first write.
 */
export function hasSpoiledTicket({ bucket, tickets, world }: Cluster, machine: Machine): boolean {
  const { ticket } = machine.configuration;
  if (bucket === undefined || ticket === undefined) return false;
  const folder = folderOf(machine.clusterId, ticket);
  const keys = bucket.keysIn(folder);
  const isEmptied = world.injected.bucketEmptied > 0 && !keys.includes(`${folder}open`);
  return isEmptied || keys.some((key) => tickets.isOrphan(key));
}
