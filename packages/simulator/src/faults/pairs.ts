// Determines which failures a two-node cluster with a witness is expected to survive.

import type { NodeId } from "@quorate/contracts";
import { isSameConfiguration } from "../checkers/configurations.ts";
import { folderOf } from "../checkers/tickets.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";

/**
 * Returns both voters if either of them could win the committed ticket right now. Otherwise returns
 * an empty array.
 */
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

/**
 * Returns true while a two-node cluster is recovering from a failover, that is, until the demoted
 * node is a voter again and the pair has a usable ticket.
 */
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

/**
 * Returns true if a node started from this store could win its ticket before contacting the other
 * voter.
 */
export function hasOpenTicket({ bucket }: Cluster, store: LogImage): boolean {
  const ticket = store.configuration?.configuration.ticket;
  if (bucket === undefined || ticket === undefined) return false;
  const folder = folderOf(store.clusterId, ticket);
  return bucket.keysIn(folder).includes(`${folder}open`);
}

/**
 * Returns true if this node can never win its ticket. This happens if the bucket was emptied, if a
 * process crashed between marking the ticket and making its first write, or if the ticket was
 * dropped by a membership change that needs both voters.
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
