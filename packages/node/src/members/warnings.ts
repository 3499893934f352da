// The texts with which a node reports problems of its membership.

import { QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { MemberWarning } from "../api.ts";
import type { Contact } from "./contacts.ts";
import { suggestFormUntil } from "./form-until.ts";
import type { EmptyNode, Obstacle } from "./forming.ts";

const list = (ids: readonly NodeId[]): string => printable(ids.toSorted().join(", "));

function clusterOf({ nodeId, hello }: Contact): string {
  return printable(`${nodeId} has the data of cluster ${hello.clusterId}`);
}

/** Explains why an empty node forms no cluster. `wallMs` is the time of its wall clock. */
export function notFormed(node: EmptyNode, obstacle: Obstacle, wallMs: number): MemberWarning {
  const [reason, hint] = reasonAndHint(node, obstacle, wallMs);
  const detail = `${node.id} has no data and forms no cluster: ${reason}`;
  return { code: "QUORATE_NOT_FORMED", detail, hint };
}

function reasonAndHint(node: EmptyNode, obstacle: Obstacle, wallMs: number): [string, string] {
  switch (obstacle.type) {
    case "twoClusters":
      return [
        `two clusters of this name have a leader (${obstacle.leaders.map(clusterOf).join("; ")})`,
        "stop the nodes of the wrong cluster",
      ];
    case "dataExists":
      return [
        `${clusterOf(obstacle.holder)}, and no leader of that cluster has answered`,
        "start a majority of that cluster, or recover it from a node with data. To form a new " +
          "cluster instead, stop the nodes with data, then restart the empty nodes",
      ];
    case "notAFounder":
      return ["it does not list itself as a voter", "start the cluster that it is to join"];
    case "notPermitted":
      return [
        node.permission === "expired"
          ? "its formUntil has passed"
          : "its formUntil is more than 24 hours ahead",
        "missing volumes look the same, so check them first. If this is a new cluster, set " +
          `"formUntil": "${suggestFormUntil(wallMs)}" on all founders`,
      ];
    case "otherFounders":
      return [
        `it lists ${list(node.founders)}, but ${obstacle.peer} lists ${list(obstacle.founders)}`,
        "give all founders the same members",
      ];
    case "peerWaits":
      return [`${obstacle.peer} waits for a leader`, `see the warning of ${obstacle.peer}`];
    case "noAnswer":
      return [
        `forming a cluster requires all ${node.founders.length} voters. ` +
          `No answer: ${list(obstacle.peers)}`,
        "start all founders",
      ];
  }
}

export function otherCluster(
  own: { readonly id: NodeId; readonly clusterId: string },
  namesake: Contact,
): MemberWarning {
  return {
    code: "QUORATE_CLUSTER_MISMATCH",
    peer: namesake.nodeId,
    detail: `${clusterOf(namesake)}, but ${own.id} belongs to cluster ${own.clusterId}`,
    hint:
      "check the volumes and the addresses of both nodes, and delete no data until you know " +
      "which is wrong. Start that node with its own data directory, or with an empty one",
  };
}

/** The error of a node whose listed members belong to another cluster. */
export function wrongDisk(
  own: { readonly id: NodeId; readonly clusterId: string },
  majority: readonly Contact[],
): QuorateError {
  const peers = majority.map(({ nodeId }) => nodeId);
  const otherClusterId = printable(majority[0]?.hello.clusterId ?? "");
  return new QuorateError({
    code: "QUORATE_CLUSTER_MISMATCH",
    message:
      `the store of ${own.id} belongs to cluster ${own.clusterId}, but a majority of its ` +
      `members (${list(peers)}) belongs to cluster ${otherClusterId} of the same name`,
    hint:
      `start ${own.id} with its own data directory, or with an empty one. If this directory is ` +
      "the right one, such as after a restore, stop the other nodes and move their data away",
    details: { clusterId: own.clusterId, otherClusterId, peers },
  });
}

export function listsTooFew(peer: NodeId): MemberWarning {
  return {
    code: "QUORATE_MEMBERS_OUTDATED",
    peer,
    detail:
      `${peer} lists less than a majority of the voters, so it would form a second cluster if ` +
      "it lost its disk. No learner is promoted meanwhile",
    hint: `restart ${peer} with all members in its list, or with a formUntil that has passed`,
  };
}

export function duplicate(peer: NodeId): MemberWarning {
  return {
    code: "QUORATE_DUPLICATE_ID",
    peer,
    detail: `two processes run with the node id ${printable(peer)}`,
    hint: "stop the process that is not the member, and give it an id and a directory of its own",
  };
}

export function peerWasOlderCopy(peer: NodeId): MemberWarning {
  return {
    code: "QUORATE_STORE_OUTDATED",
    peer,
    detail: `${printable(peer)} ran on an older copy of its store, and has stopped`,
    hint: "its own error reports whether writes may be lost. Start it with an empty directory",
  };
}
