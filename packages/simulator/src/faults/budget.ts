// Limits the disks that are lost for good, so that no committed entry is. All other faults are reverted at the end and need no
// limit.

import type { Configuration, NodeId } from "@quorate/contracts";
import { incarnationIn, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import { generationIn, type LogImage, readNotes } from "../ports/log-image.ts";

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
 * True if every configuration that may be in use anywhere can still decide without this disk too, also if servers without a
 * disk that counts have just been given a vote.
 */
export function mayLose(cluster: Cluster, id: NodeId): boolean {
  if (isLastFounder(cluster, id)) return false;
  const unsettled = cluster.machines.filter(
    (each) => each.id === id || isGone(each) || isRecent(cluster, each),
  );
  return cluster.machines.every(({ configuration }) => {
    const isThere = (voter: NodeId): boolean =>
      voter !== id && isIntact(cluster, voter, configuration);
    const voters = [...new Set([...configuration.voters, ...unsettled.map((each) => each.id)])];
    return isQuorum(configuration, isThere) && isQuorum({ voters, learners: [] }, isThere);
  });
}

/** True if a server may come back on this older copy of its disk. It must not be able to decide before a peer detects it. */
export function mayPutBack(cluster: Cluster, id: NodeId, copy: LogImage): boolean {
  const configuration = copy.configuration?.configuration ?? (copy.identity && cluster.founders);
  const decidesAlone =
    configuration === undefined || isQuorum(configuration, (voter) => voter === id);
  return !decidesAlone && mayLose(cluster, id) && mayForget(cluster, id, copy);
}

/**
 * True if a disk may be replaced by this older copy, or without one by an empty disk. Until an older copy has stored its refusal,
 * every other server must have a later generation of it. That includes servers that are not members: they may be added.
 */
export function mayForget({ machines }: Cluster, id: NodeId, copy?: LogImage): boolean {
  return machines.every(({ id: other, durable, disk }) => {
    if (other === id) return true;
    const needsWitness = disk.isOutdated && readNotes(durable.notes).refusal === undefined;
    if (copy === undefined) return !needsWitness;
    return knowsLater(durable, id, copy) && (!needsWitness || knowsLater(copy, other, durable));
  });
}

/** True if the notes of `witness` have a later generation of this store of the server `id`. */
function knowsLater(witness: LogImage, id: NodeId, store: LogImage): boolean {
  const { peers = [] } = readNotes(witness.notes);
  const known = peers.find(
    (peer) => peer.nodeId === id && peer.incarnation === store.identity?.incarnation,
  );
  return (known?.generation ?? 0) > generationIn(store.notes);
}

/**
 * True if the cluster's data would only be left on servers that were added later. The initial members would then form a second
 * cluster: only the handshakes of real transports tell them of the first one.
 */
function isLastFounder({ machines, founders }: Cluster, id: NodeId): boolean {
  const holders = machines.filter(
    (each) => each.id !== id && !isGone(each) && each.durable.lastIndex > 0,
  );
  return (
    founders.voters.includes(id) &&
    holders.length > 0 &&
    holders.every((each) => !founders.voters.includes(each.id))
  );
}

function isRecent({ world }: Cluster, { wipedMs }: Machine): boolean {
  return world.nowMs - wipedMs < RECENT_MS;
}

/** Whether the votes and entries on its disk no longer count. */
function isGone({ isLost, disk }: Machine): boolean {
  return isLost || disk.isOutdated;
}
