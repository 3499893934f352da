// What two voters with a witness must survive, and what they need not survive.

import type { NodeId } from "@quorate/contracts";
import { isSameConfiguration } from "../checkers/configurations.ts";
import { folderOf } from "../checkers/tickets.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";

/** Returns the two voters if either could win their committed ticket now, and otherwise none. */
export function wholePair({ bucket, lives, machines }: Cluster): readonly NodeId[] {
  if (bucket === undefined || lives.current === undefined) return [];
  const { clusterId, configuration } = lives.current;
  const { ticket, voters, outgoing } = configuration;
  if (ticket === undefined || outgoing !== undefined) return [];
  const folder = folderOf(clusterId, ticket);
  const isFree = bucket.keysIn(folder).join() === `${folder}open` && !bucket.awaitsPutIn(folder);
  const pair = machines.filter(({ id }) => voters.includes(id));
  const isSettled = pair.every((each) => isSameConfiguration(each.configuration, configuration));
  return isFree && isSettled ? voters : [];
}

/** True until the loser of a ticket has its vote back, and two voters have a usable ticket. */
export function isPairRecovering(cluster: Cluster): boolean {
  const { bucket, leader, world } = cluster;
  if (bucket === undefined || leader === undefined) return false;
  const { voters, outgoing, records = [] } = leader.configuration;
  if (outgoing !== undefined) return true;
  const conditions = leader.running?.node?.currentStatus().conditions ?? [];
  const isPromotionBlocked = conditions.some(({ code }) => code === "QUORATE_MEMBERS_OUTDATED");
  if (records.some(({ promotes }) => promotes) && !isPromotionBlocked) return true;
  if (voters.length !== 2 || bucket.hasCache) return false;
  const isReady = leader.status?.witness?.isReady === true && world.nowMs > bucket.quietAtMs;
  return !isReady || wholePair(cluster).length === 0;
}

/** True if a node on this store could win its ticket before it meets the other voter. */
export function hasOpenTicket({ bucket }: Cluster, store: LogImage): boolean {
  const ticket = store.configuration?.configuration.ticket;
  if (bucket === undefined || ticket === undefined) return false;
  const folder = folderOf(store.clusterId, ticket);
  return bucket.keysIn(folder).includes(`${folder}open`);
}

/**
 * True if this machine can never win its ticket: the bucket was emptied, a process has crashed
 * between its mark and its first write, or a change that needs both voters has dropped the ticket.
 */
export function hasSpoiledTicket(cluster: Cluster, machine: Machine): boolean {
  const { bucket, tickets, world, machines } = cluster;
  const { ticket, voters } = machine.configuration;
  if (bucket === undefined) return false;
  if (ticket === undefined) return voters.length > 1;
  const folder = folderOf(machine.clusterId, ticket);
  const keys = bucket.keysIn(folder);
  const isEmptied = world.injected.bucketEmptied > 0 && !keys.includes(`${folder}open`);
  const processes = machines.flatMap(({ running }) => running?.process ?? []);
  return isEmptied || keys.some((key) => tickets.isOrphan(key, processes));
}
