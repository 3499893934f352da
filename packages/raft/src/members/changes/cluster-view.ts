// Builds the input to policy.ts from the leader's Raft status and its peers' announcements.

import type { NodeId, PeerStatus, Raft } from "@quorate/core";
import { incarnationOf, membersOf } from "@quorate/core/internal";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import type { Announcement, Leaving } from "../announcements/announcement.ts";
import { isRecent } from "../announcements/timer.ts";
import type { ClusterView, MemberView } from "./policy.ts";

/** The local state needed to build a cluster view. */
export type LocalNode = {
  readonly raft: Raft;
  readonly contacts: Contacts;
  readonly clusterId: () => string | undefined;
  readonly voters: number | undefined;
  /** This process's run ID. See identity/store-history.ts. */
  readonly run: number;
  /** When {@link checkPeers} was last called. */
  checkedAtMs: number;
};

/**
 * Asks every follower for a response, and stops treating each one as caught up until its response
 * arrives.
 *
 * An idle leader rarely sends heartbeats, so without this check it could promote, or transfer
 * leadership to, a member that crashed several seconds ago.
 */
export function checkPeers(node: LocalNode, nowMs: number): void {
  node.checkedAtMs = nowMs;
  node.raft.checkPeers(nowMs);
}

/**
 * Returns the leader's view of the cluster. `leaving` is the leader's own shutdown step, if any.
 */
export function clusterView(
  node: LocalNode,
  leaving: Leaving | undefined,
  nowMs: number,
): ClusterView {
  const { raft, voters, checkedAtMs } = node;
  const status = raft.status(nowMs);
  const { id, configuration, configurationIndex, lastIndex, contactTimeoutMs } = status;
  const minIndex = Math.max(configurationIndex, lastIndex - raft.options.limits.maxPromotionLag);
  const viewOf = (peer: PeerStatus): MemberView => {
    const announcement = contactOf(node, peer.id)?.announcement;
    const isChecked = peer.lastContactMs <= nowMs - checkedAtMs;
    const responds = peer.matchIndex > 0 && peer.silentMs < contactTimeoutMs;
    return {
      id: peer.id,
      isVoter: configuration.voters.includes(peer.id),
      voters: announcement?.voters,
      leaving: announcement?.leaving,
      isKnown: announcement !== undefined,
      silentMs: peer.silentMs,
      lastContactMs: peer.lastContactMs,
      responds,
      isCaughtUp: responds && isChecked && peer.matchIndex >= minIndex,
    };
  };
  const byLog = status.peers.toSorted((one, other) => other.matchIndex - one.matchIndex);
  const isVoter = configuration.voters.includes(id);
  const upToDate = { silentMs: 0, lastContactMs: 0, responds: true, isCaughtUp: true };
  return {
    leader: { id, isVoter, voters, leaving, isKnown: true, ...upToDate },
    followers: byLog.map(viewOf),
    joiners: joinersOf(node, nowMs),
    contactTimeoutMs,
    hasWitness: raft.options.witness,
  };
}

/**
 * Returns our cluster's contact for a node ID, preferring the store recorded in the configuration
 * over the most recent one. This stops a delayed `leaving` announcement from a node's old disk from
 * removing the node after it has returned with a new disk.
 */
export function contactOf(node: LocalNode, id: NodeId): Contact | undefined {
  const own = node.contacts
    .of(id)
    .filter(({ announcement }) => announcement.clusterId === node.clusterId());
  const recorded = incarnationOf(node.raft.latestConfiguration.configuration, id);
  return own.find(({ incarnation }) => incarnation === recorded) ?? own[0];
}

/** Returns the latest announcement from this node's current leader. */
export function leaderAnnouncement(node: LocalNode): Announcement | undefined {
  const { leaderId } = node.raft.status();
  return leaderId === undefined ? undefined : contactOf(node, leaderId)?.announcement;
}

/**
 * Returns the running nodes that are waiting to be added to the cluster. They have no leader, so
 * they announce themselves every second, and any that hasn't done so recently must have stopped.
 */
export function joinersOf(node: LocalNode, nowMs: number): ClusterView["joiners"] {
  const members = membersOf(node.raft.latestConfiguration.configuration);
  const joining = node.contacts
    .latest()
    .filter(
      ({ nodeId, announcement, receivedAtMs, repliedAtMs }) =>
        !members.includes(nodeId) &&
        announcement.clusterId === node.clusterId() &&
        announcement.leaving === undefined &&
        Number.isFinite(repliedAtMs) &&
        isRecent(receivedAtMs, nowMs),
    );
  return joining.map(({ nodeId: id, announcement: { address } }) =>
    address === undefined ? { id } : { id, address },
  );
}
