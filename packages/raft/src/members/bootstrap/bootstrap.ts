// The rules that decide how an empty store gets its cluster ID. They're pure functions, applied by
// identity/identity.ts.
//
// Every empty store generates a random provisional ID. If all the initial voters are empty, they
// hold the first election and the winner's ID becomes the cluster ID. Any other empty store adopts
// the ID of a node that has data. A store with data never changes its ID, so the logs of two
// clusters can never be mixed.
//
// An empty store only holds a term and a vote, and it keeps both when its ID changes. It can
// therefore change its ID as often as necessary, and an interrupted bootstrap leaves nothing to
// clean up.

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

/** The input to the bootstrap rules: an empty node's state and its peers' announcements. */
export type EmptyNode = {
  readonly id: NodeId;
  readonly incarnation: string;
  /** The voters in the `members` option or, with `peers`, the ones chosen by initial-voters.ts. */
  readonly initialVoters: readonly NodeId[];
  /** Only set when the `peers` option is used. */
  readonly discovered: DiscoveredNodes | undefined;
  /** `missing` means that `bootstrapUntil` is required but isn't set. */
  readonly permission: Permission | "missing";
  /** Undefined if no archive is configured or the archive is empty. */
  readonly waitReasonOfArchive: ArchiveWaitReason | undefined;
  /** The most recent contact for each node ID. */
  readonly contacts: readonly Contact[];
  /**
   * A peer that has reported committed data at any point during this run. We remember it even if it
   * restarts empty, because its data may still exist on a volume that isn't mounted.
   */
  readonly peerThatHadData: Contact | undefined;
  readonly startedAtMs: number;
  readonly nowMs: number;
};

/**
 * The archive contains, or might contain, a cluster. Bootstrapping a new one would hide the fact
 * that its data has been lost.
 */
export type ArchiveWaitReason =
  | { readonly type: "archiveUsed"; readonly archive: string }
  | { readonly type: "archivePending"; readonly archive: string }
  | { readonly type: "archiveFailed"; readonly detail: string; readonly hint: string | undefined };

/** The reason an empty node isn't bootstrapping a cluster. */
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
 * How long an empty node waits to hear from all the initial voters before it adopts the cluster ID
 * of the only leader that has replied.
 */
const WAIT_FOR_INITIAL_VOTERS_MS = 1000;

/** Returns the cluster ID that an empty store should adopt now, if any. */
export function clusterIdToAdopt(node: EmptyNode): string | undefined {
  // A peer's configuration records our incarnation if this store voted in that cluster's first
  // election or was readmitted. The cluster may need our vote to elect a leader, so don't wait for
  // it to have one.
  const recordingThisStore = replyingPeersWithData(node).filter(
    ({ announcement }) => announcement.recordedIncarnation === node.incarnation,
  );
  // Don't trust the first leader to reply, because it may belong to another cluster with the same
  // name.
  const hasWaited = haveAllReplied(node) || node.nowMs >= waitEndMs(node);
  const leaders = leadersOf(node);
  // With `peers`, the other initial voters may have abandoned the cluster that records this store
  // and bootstrapped a new one. Our vote would then give the abandoned cluster a majority as well.
  const mayBeAbandoned = node.discovered !== undefined && (!hasWaited || leaders.length > 0);
  if (recordingThisStore.length > 0 && !mayBeAbandoned) return onlyClusterId(recordingThisStore);
  return hasWaited ? onlyClusterId(leaders) : undefined;
}

/**
 * Returns true if the leader whose cluster ID we're adopting has reported that this node isn't a
 * member.
 */
export function isNotAdded(node: EmptyNode): boolean {
  const adopted = clusterIdToAdopt(node);
  return leadersOf(node).some(
    ({ announcement }) =>
      announcement.clusterId === adopted && announcement.excludedAtIndex !== undefined,
  );
}

/** Returns the time at which an empty node stops waiting for all the initial voters to reply. */
export function waitEndMs({ startedAtMs }: Pick<EmptyNode, "startedAtMs">): number {
  return startedAtMs + WAIT_FOR_INITIAL_VOTERS_MS;
}

/**
 * Returns true if the cluster whose ID we adopted no longer exists, meaning that all the initial
 * voters have replied and no peer has data.
 */
export function isClusterGone(node: EmptyNode): boolean {
  return peersWithData(node).length === 0 && haveAllReplied(node);
}

/** Returns the reason, if any, that this node mustn't even vote in a first election. */
export function ownWaitReason(node: EmptyNode): WaitReason | undefined {
  const leaders = leadersOf(node);
  const hasTwoLeaders = leaders.length > 1 && onlyClusterId(leaders) === undefined;
  if (hasTwoLeaders) return { type: "twoClusters", leaders };
  // A peer with data blocks bootstrapping even after it stops replying, because its data still
  // exists.
  const contact = peersWithData(node)[0] ?? node.peerThatHadData;
  if (contact !== undefined) return { type: "dataExists", contact };
  if (node.discovered !== undefined) return waitReasonWithPeers(node, node.discovered);
  if (!node.initialVoters.includes(node.id)) return { type: "notAnInitialVoter" };
  return waitReasonOfPermission(node);
}

/** Returns the initial voters that a node using `peers` should switch to, if any. */
export function newInitialVoters(node: EmptyNode): readonly NodeId[] | undefined {
  if (node.discovered === undefined || peersWithData(node).length > 0) return undefined;
  return chooseInitialVoters(node.discovered);
}

function waitReasonWithPeers(node: EmptyNode, discovered: DiscoveredNodes): WaitReason | undefined {
  // Report incomplete discovery first. The missing node may have data, in which case advising the
  // operator to set `bootstrapUntil` would be dangerous.
  if (discovered.problem !== undefined) return { type: "discovery", problem: discovered.problem };
  const reason = waitReasonOfPermission(node) ?? waitReasonOfDiscovery(discovered);
  if (reason !== undefined) return reason;
  return isSameList(chooseInitialVoters(discovered), node.initialVoters)
    ? undefined
    : { type: "hasVoted" };
}

function waitReasonOfPermission(node: EmptyNode): WaitReason | undefined {
  // Check the archive first, because updating `bootstrapUntil` won't help if every disk has been
  // lost.
  if (node.waitReasonOfArchive !== undefined) return node.waitReasonOfArchive;
  return node.permission === "granted" ? undefined : { type: "notPermitted" };
}

/** Returns the reason, if any, that the other initial voters aren't ready for a first election. */
export function waitReasonOfInitialVoters(node: EmptyNode): WaitReason | undefined {
  for (const contact of node.contacts) {
    const { nodeId: peer, announcement } = contact;
    // With `peers`, check every node, because one that we didn't choose as an initial voter may
    // have been chosen by another node.
    const isOtherNode = node.discovered !== undefined && hasRecentReply(contact, node);
    if (!node.initialVoters.includes(peer) && !isOtherNode) continue;
    if (announcement.stage !== "bootstrap") return { type: "peerWaits", peer };
    // If the lists differ, a single initial voter could vote in the first elections of two
    // different clusters.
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

/**
 * Returns the initial voters that haven't replied recently. With `peers`, this covers every
 * discovered node.
 */
export function silentInitialVoters(node: EmptyNode): readonly NodeId[] {
  const replied = node.contacts.filter((contact) => hasRecentReply(contact, node));
  const isSilent = (id: NodeId) => id !== node.id && !replied.some(({ nodeId }) => nodeId === id);
  return (node.discovered?.ids ?? node.initialVoters).filter(isSilent);
}

function hasRecentReply({ repliedAtMs }: Contact, { nowMs }: EmptyNode): boolean {
  return isRecent(repliedAtMs, nowMs);
}

/**
 * Returns the cluster ID that all the contacts share, or undefined if they disagree or there are no
 * contacts.
 */
function onlyClusterId(contacts: readonly Contact[]): string | undefined {
  const [first, second] = new Set(contacts.map(({ announcement }) => announcement.clusterId));
  return second === undefined ? first : undefined;
}
