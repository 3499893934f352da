// Finds competing clusters, meaning other clusters that could serve the same clients as ours. For
// example, three nodes that were each started alone form three clusters, and all of them could
// grant the same lock.
//
// A cluster only competes with ours if our `members` or `peers` option includes a majority of its
// voters. That way, a leftover node or one that connects by mistake can't get us `suspended`.

import type { NodeId } from "@quorate/core";
import type { Contact } from "../announcements/contacts.ts";
import { isRecent } from "../announcements/timer.ts";
import { isOfOtherCluster, type NodeWithData } from "../conditions/other-clusters.ts";

export type OwnNode = NodeWithData & {
  readonly hasSeveralVoters: boolean;
  /** What {@link findCompetingVoters} returned last time. */
  readonly previous: readonly Contact[];
};

/** Returns the voters of any competing clusters. The node is `suspended` while there are any. */
export function findCompetingVoters(node: OwnNode): readonly Contact[] {
  const ids = new Set([...node.listed, ...node.previous.map(({ nodeId }) => nodeId)]);
  const foreign = [...ids].flatMap((id) => foreignNodeWith(id, node) ?? []);
  const voters = foreign.filter((contact) => canSuspend(contact, node));
  const clusters = Map.groupBy(voters, ({ announcement }) => announcement.clusterId);
  return [...clusters.values()].filter(isMajority).flat();
}

/** Returns the process with this node ID if it belongs to another cluster and may be running. */
function foreignNodeWith(id: NodeId, node: OwnNode): Contact | undefined {
  const { clusterId, contacts, listed, previous, nowMs } = node;
  const replying = contacts.of(id).filter(({ repliedAtMs }) => isRecent(repliedAtMs, nowMs));
  if (replying.some(({ announcement }) => !isOfOtherCluster(announcement, clusterId))) {
    return undefined;
  }
  // A competitor still counts after it goes silent, or both sides would serve during a partition.
  const silent = listed.includes(id) ? previous.find(({ nodeId }) => nodeId === id) : undefined;
  const hasLeft = contacts.of(id)[0]?.announcement.leaving !== undefined;
  return hasLeft ? undefined : (replying[0] ?? silent);
}

function canSuspend({ announcement }: Contact, node: OwnNode): boolean {
  if (announcement.voterCount === undefined) return false;
  // A node that once ran alone is a sole voter, and mustn't be able to suspend a multi-voter
  // cluster. If both clusters are the same kind, both are `suspended` and an operator has to
  // choose.
  const hasSeveralVoters = announcement.voterCount > 1;
  return hasSeveralVoters || !node.hasSeveralVoters;
}

function isMajority(voters: readonly Contact[]): boolean {
  return voters.some(
    ({ announcement }) => 2 * voters.length > (announcement.voterCount ?? Infinity),
  );
}
