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
  return printable(`${nodeId} has the data of cluster ${announcement.clusterId}`);
}

export function otherCluster(
  own: { readonly id: NodeId; readonly clusterId: string },
  foreignNode: Contact,
): Condition {
  return {
    code: "QUORATE_CLUSTER_MISMATCH",
    peer: foreignNode.nodeId,
    detail: `${clusterOf(foreignNode)}, but ${own.id} belongs to cluster ${own.clusterId}`,
    hint:
      "check the volumes and the addresses of both nodes, and delete no data until you know " +
      "which is wrong. Give that node its own data directory, or move the wrong one aside, " +
      "which loses the writes that only it has",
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
      `the store of ${own.id} belongs to cluster ${own.clusterId}, but a majority of its ` +
      `members (${list(peers)}) belongs to cluster ${otherClusterId} of the same name`,
    hint:
      "if this directory is the right one, such as after a restore, stop all other nodes, move " +
      `their data aside, and start ${own.id} again. Otherwise give ${own.id} its own data ` +
      "directory, or move this one aside. That loses the writes of the cluster that you give up",
    details: { clusterId: own.clusterId, otherClusterId, peers },
  });
}

export function listsTooFew(peer: NodeId): Condition {
  return {
    code: "QUORATE_MEMBERS_OUTDATED",
    peer,
    detail:
      `${peer} lists less than a majority of the voters, so it would bootstrap a second cluster if ` +
      "it lost its disk. No learner is promoted meanwhile",
    hint: `restart ${peer} with all members in its list, or with a bootstrapUntil that has passed`,
  };
}

export function duplicate(peer: NodeId): Condition {
  return {
    code: "QUORATE_DUPLICATE_ID",
    peer,
    detail: `two processes run with the node id ${printable(peer)}`,
    hint: "stop the process that is not the member, and give it an id and a directory of its own",
  };
}

export function cloneFound(
  own: { readonly id: NodeId; readonly isQuarantined: boolean },
  addresses: readonly string[],
): Condition {
  const fact = `another process at ${list(addresses)} has the same data directory as ${own.id}`;
  return {
    code: "QUORATE_DUPLICATE_ID",
    peer: own.id,
    ...(own.isQuarantined && { rejectsWrites: true }),
    detail: own.isQuarantined ? `${fact}, so this process rejects writes` : fact,
    hint:
      "keep the original, which has the latest writes. Stop each copy, move its data directory " +
      "aside, and start it again. That loses any writes that only a copy has",
  };
}

/** Creates the condition for a node that's `suspended` because of competing clusters. */
export function splitBrain(id: NodeId, competingVoters: readonly Contact[]): Condition {
  const others = competingVoters.map(clusterOf).toSorted().join("; ");
  return {
    code: "QUORATE_CLUSTER_MISMATCH",
    rejectsWrites: true,
    rivals: competingVoters.map(({ nodeId }) => nodeId).toSorted(),
    detail: `${id} rejects writes, because another cluster could serve the same callers: ${others}`,
    hint:
      "choose the cluster whose data you keep, which loses the writes of the others. " +
      "Stop all other nodes, move their data " +
      `directories aside, and start them again. If they are gone for good, restart ${id}`,
  };
}

export function peerWasOlderCopy(peer: NodeId): Incident {
  return {
    code: "QUORATE_STORE_OUTDATED",
    peer,
    detail: `${printable(peer)} ran on an older copy of its store, and has stopped`,
    hint: "see its own error. Move its data directory aside, and start it again",
  };
}
