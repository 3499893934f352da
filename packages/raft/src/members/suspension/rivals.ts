// Finds "rivals": other clusters that could serve the same callers as this node's cluster. Three
// nodes that have each run alone are an example. All three would grant the same lock.
//
// A cluster is a rival if this node's own options lead to a majority of its voters. So neither a
// leftover node nor a node that dials this cluster by mistake can suspend it.

import type { NodeId } from "@quorate/core";
import type { Contact } from "../announcements/contacts.ts";
import { isRecent } from "../announcements/timer.ts";
import { isOfOtherCluster, type NodeWithData } from "../conditions/other-clusters.ts";

export type Contender = NodeWithData & {
  readonly hasSeveralVoters: boolean;
  /** The previous result of {@link rivalsOf}. */
  readonly rivals: readonly Contact[];
};

/** Returns the voters of the rivals to which this node must yield. */
export function rivalsOf(node: Contender): readonly Contact[] {
  const ids = new Set([...node.listed, ...node.rivals.map(({ nodeId }) => nodeId)]);
  const foreign = [...ids].flatMap((id) => foreignNodeWith(id, node) ?? []);
  const voters = foreign.filter((contact) => yieldsTo(contact, node));
  const clusters = Map.groupBy(voters, ({ announcement }) => announcement.clusterId);
  return [...clusters.values()].filter(isMajority).flat();
}

/** Returns the process with this id, if it belongs to another cluster and may be running. */
function foreignNodeWith(id: NodeId, node: Contender): Contact | undefined {
  const { clusterId, contacts, listed, rivals, nowMs } = node;
  const replying = contacts.of(id).filter(({ repliedAtMs }) => isRecent(repliedAtMs, nowMs));
  if (replying.some(({ announcement }) => !isOfOtherCluster(announcement, clusterId))) {
    return undefined;
  }
  // Silence does not end a rivalry. After a partition, both sides would serve again.
  const silent = listed.includes(id) ? rivals.find(({ nodeId }) => nodeId === id) : undefined;
  const hasLeft = contacts.of(id)[0]?.announcement.leaving !== undefined;
  return hasLeft ? undefined : (replying[0] ?? silent);
}

function yieldsTo({ announcement }: Contact, node: Contender): boolean {
  if (announcement.voterCount === undefined) return false;
  // A stray directory is a single voter, and must not stop a cluster that tolerates faults.
  // Between equals, only an operator knows which disks have the right data, so both sides yield.
  const hasSeveralVoters = announcement.voterCount > 1;
  return hasSeveralVoters || !node.hasSeveralVoters;
}

function isMajority(voters: readonly Contact[]): boolean {
  return voters.some(
    ({ announcement }) => 2 * voters.length > (announcement.voterCount ?? Infinity),
  );
}
