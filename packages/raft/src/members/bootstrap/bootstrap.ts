// The rules by which an empty store gets its cluster id. They are pure functions, which
// identity/identity.ts applies.
//
// Every empty store generates a random id. If all initial voters are empty, they hold the first
// election, and the id of the winner becomes the id of the cluster. Every other empty store adopts
// the id from a node that has data. A store with data never changes its id, so the logs of two
// clusters never mix.
//
// An empty store has only its term and its vote, and keeps both when its id changes. So it can
// change its id as often as needed, and an interrupted first start leaves nothing to clean up.

import type { NodeId } from "@quorate/core";
import type { Contact } from "../announcements/contacts.ts";
import { initialVotersOf, isSameList } from "../announcements/announcement.ts";
import { isRecent } from "../announcements/timer.ts";
import type { Permission } from "./bootstrap-until.ts";
import {
  chooseInitialVoters,
  type DiscoveredNodes,
  type DiscoveryWaitReason,
  waitReasonOfDiscovery,
} from "./initial-voters.ts";

/** The input of the rules: the state of an empty node, and the announcements of its peers. */
export type EmptyNode = {
  readonly id: NodeId;
  readonly incarnation: string;
  /** The voters in the option `members`. With `peers`, the voters that initial-voters.ts chose. */
  readonly initialVoters: readonly NodeId[];
  /** Undefined without `peers`. */
  readonly discovered: DiscoveredNodes | undefined;
  /** `missing` means that the node needs `bootstrapUntil` and does not have it. */
  readonly permission: Permission | "missing";
  /** Undefined if the node has no archive, or an empty archive. */
  readonly waitReasonOfArchive: ArchiveWaitReason | undefined;
  /** The most recent contact of each node id. */
  readonly contacts: readonly Contact[];
  /**
   * A peer that has reported committed data at any time during this run. If that peer restarts
   * empty, its data may still exist on a volume that is not mounted.
   */
  readonly peerThatHadData: Contact | undefined;
  readonly startedAtMs: number;
  readonly nowMs: number;
};

/** The archive has a cluster, or may have one. A new cluster would hide the loss of its data. */
export type ArchiveWaitReason =
  | { readonly type: "archiveUsed"; readonly archive: string }
  | { readonly type: "archivePending"; readonly archive: string }
  | { readonly type: "archiveFailed"; readonly detail: string; readonly hint: string | undefined };

/** Why an empty node does not bootstrap a cluster. */
export type WaitReason =
  | DiscoveryWaitReason
  | ArchiveWaitReason
  | { readonly type: "twoClusters"; readonly leaders: readonly Contact[] }
  | { readonly type: "dataExists"; readonly contact: Contact }
  | { readonly type: "notAdded" }
  | { readonly type: "notAnInitialVoter" }
  | { readonly type: "notPermitted" }
  | {
      readonly type: "otherInitialVoters";
      readonly peer: NodeId;
      readonly initialVoters: readonly NodeId[];
    }
  | { readonly type: "peerWaits"; readonly peer: NodeId }
  | { readonly type: "noResponse"; readonly peers: readonly NodeId[] };

/**
 * How long an empty node waits for replies of all initial voters before it adopts the id of the
 * only leader that has replied.
 */
const WAIT_FOR_INITIAL_VOTERS_MS = 1000;

/** Returns the id that an empty store must adopt now, if there is one. */
export function clusterIdToAdopt(node: EmptyNode): string | undefined {
  // A configuration has this incarnation if this store voted in its first election, or was
  // readmitted. That cluster may need this vote to elect a leader, so do not wait for a leader.
  const recordingThisStore = replyingPeersWithData(node).filter(
    ({ announcement }) => announcement.recordedIncarnation === node.incarnation,
  );
  // The first leader that replies may belong to another cluster of the same name.
  const hasWaited = haveAllReplied(node) || node.nowMs >= waitEndMs(node);
  const leaders = leadersOf(node);
  // With `peers`, the other initial voters may have abandoned that cluster and bootstrapped a new
  // one. The vote of this store would then give the abandoned cluster a majority too.
  const mayBeAbandoned = node.discovered !== undefined && (!hasWaited || leaders.length > 0);
  if (recordingThisStore.length > 0 && !mayBeAbandoned) return onlyClusterId(recordingThisStore);
  return hasWaited ? onlyClusterId(leaders) : undefined;
}

/** True if the leader whose id this store adopts has reported that this node is not a member. */
export function isNotAdded(node: EmptyNode): boolean {
  const adopted = clusterIdToAdopt(node);
  return leadersOf(node).some(
    ({ announcement }) =>
      announcement.clusterId === adopted && announcement.excludedAtIndex !== undefined,
  );
}

/** Returns when an empty node stops waiting for the replies of all initial voters. */
export function waitEndMs({ startedAtMs }: Pick<EmptyNode, "startedAtMs">): number {
  return startedAtMs + WAIT_FOR_INITIAL_VOTERS_MS;
}

/** True if the adopted id is of a lost cluster: all initial voters reply, and none has data. */
export function isClusterGone(node: EmptyNode): boolean {
  return peersWithData(node).length === 0 && haveAllReplied(node);
}

/** Returns why this node must not even vote in a first election. */
export function ownWaitReason(node: EmptyNode): WaitReason | undefined {
  const leaders = leadersOf(node);
  const hasTwoLeaders = leaders.length > 1 && onlyClusterId(leaders) === undefined;
  if (hasTwoLeaders) return { type: "twoClusters", leaders };
  // A peer with data blocks bootstrapping even if it no longer replies: its data still exists.
  const contact = peersWithData(node)[0] ?? node.peerThatHadData;
  if (contact !== undefined) return { type: "dataExists", contact };
  if (node.discovered !== undefined) return waitReasonWithPeers(node, node.discovered);
  if (!node.initialVoters.includes(node.id)) return { type: "notAnInitialVoter" };
  return waitReasonOfPermission(node);
}

/** Returns the initial voters that a node with `peers` should change to, if there are any. */
export function newInitialVoters(node: EmptyNode): readonly NodeId[] | undefined {
  if (node.discovered === undefined || peersWithData(node).length > 0) return undefined;
  return chooseInitialVoters(node.discovered);
}

function waitReasonWithPeers(node: EmptyNode, discovered: DiscoveredNodes): WaitReason | undefined {
  // Report an incomplete discovery first. The missing node may have data, and the advice to set
  // `bootstrapUntil` would then be dangerous.
  if (discovered.problem !== undefined) return { type: "discovery", problem: discovered.problem };
  const reason = waitReasonOfPermission(node) ?? waitReasonOfDiscovery(discovered);
  if (reason !== undefined) return reason;
  return isSameList(chooseInitialVoters(discovered), node.initialVoters)
    ? undefined
    : { type: "hasVoted" };
}

function waitReasonOfPermission(node: EmptyNode): WaitReason | undefined {
  // The archive comes first. After the loss of all disks, a new `bootstrapUntil` would not help.
  if (node.waitReasonOfArchive !== undefined) return node.waitReasonOfArchive;
  return node.permission === "granted" ? undefined : { type: "notPermitted" };
}

/** Returns why the other initial voters are not ready for a first election. */
export function waitReasonOfInitialVoters(node: EmptyNode): WaitReason | undefined {
  for (const contact of node.contacts) {
    const { nodeId: peer, announcement } = contact;
    // With `peers`, every node counts. A node that is not an initial voter in this node's
    // choice may be an initial voter in the choice of another node.
    const isOtherNode = node.discovered !== undefined && hasRecentReply(contact, node);
    if (!node.initialVoters.includes(peer) && !isOtherNode) continue;
    if (announcement.stage !== "bootstrap") return { type: "peerWaits", peer };
    // With different lists, one initial voter could vote in the first elections of two clusters.
    const initialVoters = initialVotersOf(announcement);
    if (!areSameInitialVoters(initialVoters, node.initialVoters)) {
      return { type: "otherInitialVoters", peer, initialVoters };
    }
  }
  const peers = silentInitialVoters(node);
  return peers.length === 0 ? undefined : { type: "noResponse", peers };
}

export function areSameInitialVoters(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.every((id) => other.includes(id)) && other.every((id) => one.includes(id));
}

function peersWithData({ contacts }: EmptyNode): readonly Contact[] {
  return contacts.filter(({ announcement }) => announcement.stage === "member");
}

function replyingPeersWithData(node: EmptyNode): readonly Contact[] {
  return peersWithData(node).filter((each) => hasRecentReply(each, node));
}

function leadersOf(node: EmptyNode): readonly Contact[] {
  return replyingPeersWithData(node).filter(({ announcement }) => announcement.isLeader);
}

function haveAllReplied(node: EmptyNode): boolean {
  return node.discovered?.problem === undefined && silentInitialVoters(node).length === 0;
}

/** Returns the initial voters without a recent reply. With `peers`, all nodes must reply. */
export function silentInitialVoters(node: EmptyNode): readonly NodeId[] {
  const replied = node.contacts.filter((contact) => hasRecentReply(contact, node));
  const isSilent = (id: NodeId) => id !== node.id && !replied.some(({ nodeId }) => nodeId === id);
  return (node.discovered?.ids ?? node.initialVoters).filter(isSilent);
}

function hasRecentReply({ repliedAtMs }: Contact, { nowMs }: EmptyNode): boolean {
  return isRecent(repliedAtMs, nowMs);
}

/** Returns the cluster id of the contacts; undefined if they have none or several. */
function onlyClusterId(contacts: readonly Contact[]): string | undefined {
  const [first, second] = new Set(contacts.map(({ announcement }) => announcement.clusterId));
  return second === undefined ? first : undefined;
}
