// Limits the faults that destroy or replace a disk, so that they never lose a committed entry. All
// other faults are reverted at the end of a run and need no limit.

import type { Configuration, NodeId } from "@quorate/contracts";
import { incarnationIn, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";
import { hasOpenTicket, wholePair } from "./pairs.ts";

/** For this long after a wipe, messages of the lost store may still count as a vote, in ms. */
const RECENT_MS = 5_000;

/**
 * Returns true if the server has a usable disk, with the incarnation that a configuration expects.
 */
export function isIntact(cluster: Cluster, id: NodeId, configuration: Configuration): boolean {
  const machine = cluster.machines.find((each) => each.id === id);
  if (machine === undefined || isGone(machine)) return false;
  const expected = incarnationIn(configuration, id);
  return expected === undefined
    ? !isRecent(cluster, machine)
    : machine.durable.identity?.incarnation === expected;
}

/**
 * Returns true if the cluster can lose the disks of these servers. Every configuration that may be
 * in use must keep a quorum, even if the servers without a usable disk have just been promoted.
 */
export function mayLose(cluster: Cluster, ...ids: readonly NodeId[]): boolean {
  const { machines, lives, initialVoters } = cluster;
  if (lives.current?.isLost === true) return false;
  if (leavesWinner(cluster, ids)) return true;
  const unsettled = machines.filter(
    (each) => ids.includes(each.id) || isGone(each) || isRecent(cluster, each),
  );
  const inUse = [lives.current ?? { configuration: initialVoters }, ...lives.holders];
  return inUse.every(({ configuration }) => {
    const isThere = (voter: NodeId): boolean =>
      !ids.includes(voter) && isIntact(cluster, voter, configuration);
    const voters = [...new Set([...configuration.voters, ...unsettled.map((each) => each.id)])];
    return isQuorum(configuration, isThere) && isQuorum({ voters, learners: [] }, isThere);
  });
}

/** True if one voter of a pair remains. A second fault before its win can lose the cluster. */
function leavesWinner(cluster: Cluster, lost: readonly NodeId[]): boolean {
  const { current } = cluster.lives;
  if (current === undefined || !cluster.settings.mayLoseCluster) return false;
  const pair = wholePair(cluster);
  const areIntact = pair.every((id) => isIntact(cluster, id, current.configuration));
  return areIntact && pair.filter((id) => lost.includes(id)).length === 1;
}

/**
 * Returns true if the simulator may restart a server on this older copy of its disk.
 *
 * The copy may lack votes and entries. So the peers must be able to detect that it is outdated, and
 * must keep a quorum without this server.
 */
export function mayPutBack(cluster: Cluster, machine: Machine, copy: LogImage): boolean {
  if (copy.identity === undefined || decidesAlone(machine, copy)) return false;
  if (cluster.lives.isForeign(machine) || hasOpenTicket(cluster, copy)) return false;
  return mayLose(cluster, machine.id) && mayForget(cluster, machine.id, copy);
}

/** Returns true if a server on this store is a quorum by itself, so that no peer can stop it. */
export function decidesAlone({ id, list }: Machine, store: LogImage): boolean {
  return isQuorum(store.configuration?.configuration ?? list, (voter) => voter === id);
}

/**
 * Returns true if a server's disk may be replaced by an older `copy`, or by an empty disk.
 *
 * Peers detect an older copy because their metadata has a later generation of it. So every other
 * server must keep such metadata until the copy has stored its rejection. That includes servers
 * that are not members, because they may be added.
 */
export function mayForget({ machines }: Cluster, id: NodeId, copy?: LogImage): boolean {
  return machines.every(({ id: other, durable, disk }) => {
    if (other === id) return true;
    const needsWitness = disk.isOutdated && durable.parsedMetadata.rejection === undefined;
    if (copy === undefined) return !needsWitness;
    return knowsLater(durable, id, copy) && (!needsWitness || knowsLater(copy, other, durable));
  });
}

/** True if the metadata of `witness` has a later generation of this store of the server `id`. */
function knowsLater(witness: LogImage, id: NodeId, store: LogImage): boolean {
  const { peers = [] } = witness.parsedMetadata;
  const known = peers.find(
    (peer) => peer.nodeId === id && peer.incarnation === store.identity?.incarnation,
  );
  return (known?.generation ?? 0) > store.generation;
}

function isRecent({ world }: Cluster, { wipedMs }: Machine): boolean {
  return world.nowMs - wipedMs < RECENT_MS;
}

/** Returns true if the votes and entries on the machine's disk no longer count. */
function isGone({ isLost, needsEmptyDisk }: Machine): boolean {
  return isLost || needsEmptyDisk;
}
