// Finds *foreign nodes*, which use the same cluster name as ours but hold another cluster's data.
// This happens when staging and production are deployed from one manifest, for example, or when a
// backup is restored alongside the original cluster.
//
// The two clusters' logs can have matching indexes and terms but different entries. Raft wouldn't
// notice the difference, so no Raft messages must ever pass between them.

import type { NodeId } from "@quorate/core";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import type { Announcement } from "../announcements/announcement.ts";
import { isRecent } from "../announcements/timer.ts";

export type NodeWithData = {
  readonly clusterId: string;
  /** The nodes in the `members` option, or the ones discovered through `peers`. */
  readonly listed: readonly NodeId[];
  readonly contacts: Contacts;
  readonly nowMs: number;
};

export function isOfOtherCluster(announcement: Announcement, clusterId: string): boolean {
  return announcement.stage === "member" && announcement.clusterId !== clusterId;
}

/** Returns the running processes that hold another cluster's data. */
export function foreignNodesOf({ clusterId, contacts, nowMs }: NodeWithData): readonly Contact[] {
  return contacts.filter(
    ({ announcement, receivedAtMs }) =>
      isOfOtherCluster(announcement, clusterId) && isRecent(receivedAtMs, nowMs),
  );
}

/**
 * If a majority of the listed nodes belong to one other cluster, returns those nodes. It means that
 * this node was started on the wrong disk and mustn't serve clients from it.
 *
 * Only replies count, so a foreign node can't stop this one just by connecting to it by mistake.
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
