// Limits the disks that are lost for good, so that no committed entry is. All other faults are reverted at the end and need no
// limit.

import type { Configuration, NodeId } from "@quorate/contracts";
import { incarnationIn, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";

/** For so long after a wipe, a voter may still vote for the lost store, in ms. */
const RECENT_MS = 5_000;

/** True if the server's disk is the one that counts, or would count, in a configuration. */
export function isIntact(cluster: Cluster, id: NodeId, configuration: Configuration): boolean {
  const machine = cluster.machines.find((each) => each.id === id);
  if (machine === undefined || isGone(machine)) return false;
  const expected = incarnationIn(configuration, id);
  return expected === undefined
    ? !isRecent(cluster, machine)
    : machine.durable.identity?.incarnation === expected;
}

/**
 * True if every configuration that may be in use anywhere can still decide without these disks too,
 * also if servers without a disk that counts have just been given a vote.
 */
export function mayLose(cluster: Cluster, ...ids: readonly NodeId[]): boolean {
  const { machines, lives, founders } = cluster;
  if (lives.current?.isLost === true) return false;
  const unsettled = machines.filter(
    (each) => ids.includes(each.id) || isGone(each) || isRecent(cluster, each),
  );
  const inUse = [lives.current ?? { configuration: founders }, ...lives.holders];
  return inUse.every(({ configuration }) => {
    const isThere = (voter: NodeId): boolean =>
      !ids.includes(voter) && isIntact(cluster, voter, configuration);
    const voters = [...new Set([...configuration.voters, ...unsettled.map((each) => each.id)])];
    return isQuorum(configuration, isThere) && isQuorum({ voters, learners: [] }, isThere);
  });
}

/** True if a server may come back on this older copy of its disk. A peer must detect it first. */
export function mayPutBack(cluster: Cluster, machine: Machine, copy: LogImage): boolean {
  if (copy.identity === undefined || decidesAlone(machine, copy)) return false;
  if (cluster.lives.isForeign(machine)) return false;
  return mayLose(cluster, machine.id) && mayForget(cluster, machine.id, copy);
}

/** True if a server on this store needs no peer to serve clients, so that none can stop it. */
export function decidesAlone({ id, list }: Machine, store: LogImage): boolean {
  return isQuorum(store.configuration?.configuration ?? list, (voter) => voter === id);
}

/**
 * True if a disk may be replaced by this older copy, or without one by an empty disk. Until an older copy has stored its refusal,
 * every other server must have a later generation of it. That includes servers that are not members: they may be added.
 */
export function mayForget({ machines }: Cluster, id: NodeId, copy?: LogImage): boolean {
  return machines.every(({ id: other, durable, disk }) => {
    if (other === id) return true;
    const needsWitness = disk.isOutdated && durable.parsedNotes.refusal === undefined;
    if (copy === undefined) return !needsWitness;
    return knowsLater(durable, id, copy) && (!needsWitness || knowsLater(copy, other, durable));
  });
}

/** True if the notes of `witness` have a later generation of this store of the server `id`. */
function knowsLater(witness: LogImage, id: NodeId, store: LogImage): boolean {
  const { peers = [] } = witness.parsedNotes;
  const known = peers.find(
    (peer) => peer.nodeId === id && peer.incarnation === store.identity?.incarnation,
  );
  return (known?.generation ?? 0) > store.generation;
}

function isRecent({ world }: Cluster, { wipedMs }: Machine): boolean {
  return world.nowMs - wipedMs < RECENT_MS;
}

/** Whether the votes and entries on its disk no longer count. */
function isGone({ isLost, needsEmptyDisk }: Machine): boolean {
  return isLost || needsEmptyDisk;
}
