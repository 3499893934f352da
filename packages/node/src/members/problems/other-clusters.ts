// Finds servers that have this cluster's name, but the data of another cluster. Staging and
// production of one manifest are such foreignNodes, and so are a cluster and its restored backup.
// Their logs can match by index and term, so no message of Raft passes between them.

import type { NodeId } from "@quorate/core";
import type { Contact, Contacts } from "../hellos/contacts.ts";
import type { Hello } from "../hellos/hello.ts";
import { isRecent } from "../hellos/hello-timer.ts";

/** The knowledge of a node whose store has data. */
export type NodeWithData = {
  readonly clusterId: string;
  /** The voters that its options list. */
  readonly listed: readonly NodeId[];
  readonly contacts: Contacts;
  readonly nowMs: number;
};

export function isOfOtherCluster(hello: Hello, clusterId: string): boolean {
  return hello.stage === "member" && hello.clusterId !== clusterId;
}

/** Returns the running processes that have the data of another cluster. */
export function foreignNodesOf({ clusterId, contacts, nowMs }: NodeWithData): readonly Contact[] {
  return contacts.filter(
    ({ hello, receivedAtMs }) =>
      isOfOtherCluster(hello, clusterId) && isRecent(receivedAtMs, nowMs),
  );
}

/**
 * Returns the listed servers of one other cluster, if they are a majority of the list. This node
 * was then started on the wrong disk, and must not answer clients from it.
 *
 * Only answers count. A foreignNode that dials this node by mistake must not be able to stop it.
 */
export function majorityOfOtherCluster(node: NodeWithData): readonly Contact[] | undefined {
  const { clusterId, listed, contacts, nowMs } = node;
  const isReplying = ({ repliedAtMs }: Contact) => isRecent(repliedAtMs, nowMs);
  const others = listed.flatMap((id) => {
    const answering = contacts.of(id).filter(isReplying);
    const hasOwnMember = answering.some(({ hello }) => !isOfOtherCluster(hello, clusterId));
    return hasOwnMember ? [] : answering.slice(0, 1);
  });
  const clusters = Map.groupBy(others, ({ hello }) => hello.clusterId);
  return [...clusters.values()].find((members) => 2 * members.length > listed.length);
}
