// Finds *foreign nodes*, which have this cluster's name, but the data of another cluster. Examples
// are staging and production from one manifest, or a cluster and its restored backup.
//
// Their logs can match by index and term although the entries differ. Raft would not notice that,
// so no message of Raft may pass between them.

import type { NodeId } from "@quorate/core";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import type { Announcement } from "../announcements/announcement.ts";
import { isRecent } from "../announcements/timer.ts";

export type NodeWithData = {
  readonly clusterId: string;
  /** The nodes in the option `members`, or the nodes that were found through `peers`. */
  readonly listed: readonly NodeId[];
  readonly contacts: Contacts;
  readonly nowMs: number;
};

export function isOfOtherCluster(announcement: Announcement, clusterId: string): boolean {
  return announcement.stage === "member" && announcement.clusterId !== clusterId;
}

/** Returns the running processes that have the data of another cluster. */
export function foreignNodesOf({ clusterId, contacts, nowMs }: NodeWithData): readonly Contact[] {
  return contacts.filter(
    ({ announcement, receivedAtMs }) =>
      isOfOtherCluster(announcement, clusterId) && isRecent(receivedAtMs, nowMs),
  );
}

/**
 * Returns the listed nodes of one other cluster, if they are a majority of the list. That means
 * that this node was started on the wrong disk, and must not serve clients from it.
 *
 * Only replies count, so that a foreign node that dials this node by mistake cannot stop it.
 */
export function majorityOfOtherCluster(node: NodeWithData): readonly Contact[] | undefined {
  const { clusterId, listed, contacts, nowMs } = node;
  const isReplying = ({ repliedAtMs }: Contact) => isRecent(repliedAtMs, nowMs);
  const others = listed.flatMap((id) => {
    const replying = contacts.of(id).filter(isReplying);
    const hasOwnMember = replying.some(
      ({ announcement }) => !isOfOtherCluster(announcement, clusterId),
    );
    return hasOwnMember ? [] : replying.slice(0, 1);
  });
  const clusters = Map.groupBy(others, ({ announcement }) => announcement.clusterId);
  return [...clusters.values()].find((members) => 2 * members.length > listed.length);
}
