// Finds *rivals*: other clusters that could serve the same callers as this node's cluster. Three
// nodes that have each run alone are an example. All three would grant the same lock.
//
// A cluster is a rival if this node's option `members` or `peers` includes a majority of its
// voters. So neither a leftover node nor a node that connects by mistake can suspend this node.

import type { NodeId } from "@quorate/core";
import type { Contact } from "../announcements/contacts.ts";
import { isRecent } from "../announcements/timer.ts";
import { isOfOtherCluster, type NodeWithData } from "../conditions/other-clusters.ts";

export type OwnNode = NodeWithData & {
  readonly hasSeveralVoters: boolean;
  /** The previous result of {@link findCompetingVoters}. */
  readonly previous: readonly Contact[];
};

/** Returns the voters of the rivals that suspend this node. */
export function findCompetingVoters(node: OwnNode): readonly Contact[] {
  const ids = new Set([...node.listed, ...node.previous.map(({ nodeId }) => nodeId)]);
  const foreign = [...ids].flatMap((id) => foreignNodeWith(id, node) ?? []);
  const voters = foreign.filter((contact) => canSuspend(contact, node));
  const clusters = Map.groupBy(voters, ({ announcement }) => announcement.clusterId);
  return [...clusters.values()].filter(isMajority).flat();
}

/** Returns the process with this id, if it belongs to another cluster and may be running. */
function foreignNodeWith(id: NodeId, node: OwnNode): Contact | undefined {
  const { clusterId, contacts, listed, previous, nowMs } = node;
  const replying = contacts.of(id).filter(({ repliedAtMs }) => isRecent(repliedAtMs, nowMs));
  if (replying.some(({ announcement }) => !isOfOtherCluster(announcement, clusterId))) {
    return undefined;
  }
  // A rival that stops replying still counts. Otherwise both would serve during a partition.
  const silent = listed.includes(id) ? previous.find(({ nodeId }) => nodeId === id) : undefined;
  const hasLeft = contacts.of(id)[0]?.announcement.leaving !== undefined;
  return hasLeft ? undefined : (replying[0] ?? silent);
}

function canSuspend({ announcement }: Contact, node: OwnNode): boolean {
  if (announcement.voterCount === undefined) return false;
  // A node that once ran alone is a single voter, and must not suspend a cluster of several voters.
  // If both have one voter or both have several, both are suspended, and an operator must choose.
  const hasSeveralVoters = announcement.voterCount > 1;
  return hasSeveralVoters || !node.hasSeveralVoters;
}

function isMajority(voters: readonly Contact[]): boolean {
  return voters.some(
    ({ announcement }) => 2 * voters.length > (announcement.voterCount ?? Infinity),
  );
}
