// Limits the faults that destroy or replace a disk, so that they never cause a committed entry to
// be lost. Other faults don't need a limit, because they're all undone at the end of a run.

import type { Configuration, NodeId } from "@quorate/contracts";
import { incarnationIn, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";
import { hasOpenTicket, wholePair } from "./pairs.ts";

/**
 * How long after a wipe a message from the lost store could still be counted as a vote, in
 * milliseconds.
 */
const RECENT_MS = 5_000;

/**
 * Returns true if the server has a usable disk whose incarnation matches what the configuration
 * expects.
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
 * Returns true if the cluster can afford to lose these servers' disks. Every configuration that
 * might be in use must keep a quorum, even if the servers without a usable disk have just been
 * promoted to voters.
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

/**
 * Returns true if one voter in a two-node cluster would survive. A second fault before it wins the
 * ticket could still destroy the cluster.
 */
function leavesWinner(cluster: Cluster, lost: readonly NodeId[]): boolean {
  const { current } = cluster.lives;
  if (current === undefined || !cluster.settings.mayLoseCluster) return false;
  const pair = wholePair(cluster);
  const areIntact = pair.every((id) => isIntact(cluster, id, current.configuration));
  return areIntact && pair.filter((id) => lost.includes(id)).length === 1;
}

/**
 * Returns true if it's safe to restart a server with this old copy of its disk.
 *
 * The copy may be missing votes and entries, so the server's peers must be able to detect that it's
 * outdated, and must still have a quorum without it.
 */
export function mayPutBack(cluster: Cluster, machine: Machine, copy: LogImage): boolean {
  if (copy.identity === undefined || decidesAlone(machine, copy)) return false;
  if (cluster.lives.isForeign(machine) || hasOpenTicket(cluster, copy)) return false;
  return mayLose(cluster, machine.id) && mayForget(cluster, machine.id, copy);
}

/**
 * Returns true if a server using this store would be a quorum by itself, in which case no peer
 * could stop it.
 */
export function decidesAlone({ id, list }: Machine, store: LogImage): boolean {
  return isQuorum(store.configuration?.configuration ?? list, (voter) => voter === id);
}

/**
 * Returns true if it's safe to replace a server's disk with an older `copy`, or with an empty disk.
 *
 * Peers detect an outdated copy by having a later generation of that store in their metadata. Every
 * other server must therefore keep that metadata until the copy has persisted its rejection. This
 * includes non-members, since they could be added later.
 */
export function mayForget({ machines }: Cluster, id: NodeId, copy?: LogImage): boolean {
  return machines.every(({ id: other, durable, disk }) => {
    if (other === id) return true;
    const needsWitness = disk.isOutdated && durable.parsedMetadata.rejection === undefined;
    if (copy === undefined) return !needsWitness;
    return knowsLater(durable, id, copy) && (!needsWitness || knowsLater(copy, other, durable));
  });
}

/**
 * Returns true if the metadata in `witness` records a later generation of server `id`'s store than
 * `store` has.
 */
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

/** Returns true if the votes and entries on the host's disk no longer count. */
function isGone({ isLost, needsEmptyDisk }: Machine): boolean {
  return isLost || needsEmptyDisk;
}
