// Combines a leader's status and the announcements of its peers into the input of policy.ts.

import type { NodeId, PeerStatus, Raft } from "@quorate/core";
import { incarnationOf, membersOf } from "@quorate/core/internal";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import type { Announcement, Leaving } from "../announcements/announcement.ts";
import { isRecent } from "../announcements/timer.ts";
import type { ClusterView, MemberView } from "./policy.ts";

/** The parts of this node from which a view is computed. */
export type LocalNode = {
  readonly raft: Raft;
  readonly contacts: Contacts;
  readonly clusterId: () => string | undefined;
  readonly voters: number | undefined;
  /** The id of this process's run. See identity/store-history.ts. */
  readonly run: number;
  /** When {@link checkPeers} was last called. */
  checkedAtMs: number;
};

/**
 * Requests a response from every follower. A follower does not count as caught up until its
 * response arrives.
 *
 * An idle leader sends few heartbeats. Without this check, it could give a vote or its leadership
 * to a member that crashed seconds ago.
 */
export function checkPeers(node: LocalNode, nowMs: number): void {
  node.checkedAtMs = nowMs;
  node.raft.checkPeers(nowMs);
}

/** Returns the leader's view of its cluster. `leaving` is the leader's own step of departure. */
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
    leader: { id, isVoter, voters, leaving, ...upToDate },
    followers: byLog.map(viewOf),
    joiners: joinersOf(node, nowMs),
    contactTimeoutMs,
    hasWitness: raft.options.witness,
  };
}

/**
 * Returns the contact with this id in this cluster: the store in the configuration, or else the
 * latest. A late `leaving` from a node's old disk must not remove that node on its new disk.
 */
export function contactOf(node: LocalNode, id: NodeId): Contact | undefined {
  const own = node.contacts
    .of(id)
    .filter(({ announcement }) => announcement.clusterId === node.clusterId());
  const recorded = incarnationOf(node.raft.latestConfiguration.configuration, id);
  return own.find(({ incarnation }) => incarnation === recorded) ?? own[0];
}

/** Returns the latest announcement of the leader that this node follows. */
export function leaderAnnouncement(node: LocalNode): Announcement | undefined {
  const { leaderId } = node.raft.status();
  return leaderId === undefined ? undefined : contactOf(node, leaderId)?.announcement;
}

/**
 * Returns the running nodes that wait to be added. Such a node has no leader and sends an
 * announcement every second, so a node without a recent announcement has stopped.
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
