// Messages and hints for membership conditions.

import { type Incident, QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../../api.ts";
import type { Contact } from "../announcements/contacts.ts";

export function list(ids: readonly NodeId[]): string {
  return printable(ids.toSorted().join(", "));
}

export function clusterOf({ nodeId, announcement }: Contact): string {
  return printable(`node "${nodeId}" has data from cluster "${announcement.clusterId}"`);
}

export function otherCluster(
  own: { readonly id: NodeId; readonly clusterId: string },
  foreignNode: Contact,
): Condition {
  return {
    code: "QUORATE_CLUSTER_MISMATCH",
    peer: foreignNode.nodeId,
    detail: `${clusterOf(foreignNode)}, but node "${own.id}" belongs to cluster "${own.clusterId}"`,
    hint:
      "check both nodes' volumes and addresses, and don't delete any data until you know which " +
      "node is wrong. Then give that node its own data directory, or move the wrong directory " +
      "aside, which loses any writes that exist only there",
  };
}

/** Creates the error for a node whose listed members mostly belong to another cluster. */
export function wrongDisk(
  own: { readonly id: NodeId; readonly clusterId: string },
  majority: readonly Contact[],
): QuorateError {
  const peers = majority.map(({ nodeId }) => nodeId);
  const otherClusterId = printable(majority[0]?.announcement.clusterId ?? "");
  return new QuorateError({
    code: "QUORATE_CLUSTER_MISMATCH",
    message:
      `the data on node "${own.id}" belongs to cluster "${own.clusterId}", but a majority of ` +
      `its members (${list(peers)}) belong to cluster "${otherClusterId}", which has the same ` +
      "name",
    hint:
      `if node "${own.id}" has the wrong data directory, give it its own or move this one aside. ` +
      "Only if this is the data you want to keep (for example, after a restore), " +
      `stop all the other nodes, move their data aside and restart node "${own.id}". ` +
      "Either way, you lose the writes of the cluster you abandon",
    details: { clusterId: own.clusterId, otherClusterId, peers },
  });
}

export function listsTooFew(peer: NodeId): Condition {
  return {
    code: "QUORATE_MEMBERS_OUTDATED",
    peer,
    detail:
      `node "${peer}" doesn't list a majority of the voters, so it would bootstrap a second ` +
      "cluster if it lost its disk. Learners won't be promoted until this is fixed",
    hint:
      `restart node "${peer}" with a list that includes every member, or with ` +
      "`bootstrapUntil` set to a time in the past",
  };
}

export function duplicate(peer: NodeId): Condition {
  return {
    code: "QUORATE_DUPLICATE_ID",
    peer,
    detail: `two processes are running with node ID "${printable(peer)}"`,
    hint: "stop the process that isn't the real member, and give it its own ID and data directory",
  };
}

export function cloneFound(
  own: { readonly id: NodeId; readonly isQuarantined: boolean },
  addresses: readonly string[],
): Condition {
  const fact = `another process at ${list(addresses)} has the same data directory as node "${own.id}"`;
  return {
    code: "QUORATE_DUPLICATE_ID",
    peer: own.id,
    ...(own.isQuarantined && { rejectsWrites: true }),
    detail: own.isQuarantined ? `${fact}, so this process is rejecting writes` : fact,
    hint:
      "keep the original, which has the latest writes. Stop each copy, move its data directory " +
      "aside and restart it. Any writes that exist only on a copy will be lost",
  };
}

/** Creates the condition for a node that's `suspended` because of competing clusters. */
export function splitBrain(id: NodeId, competingVoters: readonly Contact[]): Condition {
  const others = competingVoters.map(clusterOf).toSorted().join("; ");
  return {
    code: "QUORATE_CLUSTER_MISMATCH",
    rejectsWrites: true,
    competingVoters: competingVoters.map(({ nodeId }) => nodeId).toSorted(),
    detail:
      `node "${id}" is rejecting writes because another cluster could be serving the same ` +
      `clients: ${others}`,
    hint:
      "choose which cluster's data to keep, which may not be this node's. Then stop every node " +
      "of the clusters you're abandoning, move their data directories aside and restart them; " +
      "their writes will be lost. If the competing nodes are permanently gone, restart node " +
      `"${id}"`,
  };
}

export function peerWasOlderCopy(peer: NodeId): Incident {
  return {
    code: "QUORATE_STORE_OUTDATED",
    peer,
    detail: `peer "${printable(peer)}" was running on an older copy of its data and has stopped`,
    hint: "check that node's error for details, then move its data directory aside and restart it",
  };
}
