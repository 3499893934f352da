// Combines a leader's status and the hellos of its peers into the input of policy.ts.

import type { NodeId, PeerStatus, Raft } from "@quorate/core";
import { membersOf } from "@quorate/core/configuration";
import type { Contact, Contacts } from "./contacts.ts";
import type { Hello, Leaving } from "./hello.ts";
import type { ClusterView, MemberView } from "./policy.ts";
import { isRecent } from "./question.ts";

/** The knowledge of one node about its cluster. */
export type Observer = {
  readonly raft: Raft;
  readonly contacts: Contacts;
  readonly clusterId: () => string | undefined;
  readonly voters: number | undefined;
  /** The run of this process. See store-history.ts. */
  readonly run: number;
  /** When {@link checkPeers} was called last. */
  checkedAtMs: number;
};

/**
 * Requests a response from every follower. Until it arrives, the follower does not count as caught
 * up. An idle leader would otherwise give a vote or its leadership to a member that has crashed.
 */
export function checkPeers(observer: Observer, nowMs: number): void {
  observer.checkedAtMs = nowMs;
  observer.raft.checkPeers(nowMs);
}

/** Returns the view of a leader. `leaving` is the leader's own. */
export function clusterView(
  observer: Observer,
  leaving: Leaving | undefined,
  nowMs: number,
): ClusterView {
  const { raft, voters, checkedAtMs } = observer;
  const status = raft.status(nowMs);
  const { id, configuration, configurationIndex, lastIndex, contactTimeoutMs } = status;
  const minIndex = Math.max(configurationIndex, lastIndex - raft.options.limits.maxPromotionLag);
  const viewOf = (peer: PeerStatus): MemberView => {
    const hello = contactOf(observer, peer.id)?.hello;
    const isChecked = peer.lastContactMs <= nowMs - checkedAtMs;
    const responds = peer.matchIndex > 0 && peer.silentMs < contactTimeoutMs;
    return {
      id: peer.id,
      isVoter: configuration.voters.includes(peer.id),
      voters: hello?.voters,
      leaving: hello?.leaving,
      silentMs: peer.silentMs,
      lastContactMs: peer.lastContactMs,
      responds,
      isCaughtUp: responds && isChecked && peer.matchIndex >= minIndex,
    };
  };
  const byLog = status.peers.toSorted((one, other) => other.matchIndex - one.matchIndex);
  const isVoter = configuration.voters.includes(id);
  const present = { silentMs: 0, lastContactMs: 0, responds: true, isCaughtUp: true };
  return {
    leader: { id, isVoter, voters, leaving, ...present },
    followers: byLog.map(viewOf),
    joiners: joinersOf(observer, nowMs),
    contactTimeoutMs,
  };
}

/** Returns the latest contact of a node id among the processes of this cluster. */
export function contactOf({ contacts, clusterId }: Observer, id: NodeId): Contact | undefined {
  return contacts.of(id).find(({ hello }) => hello.clusterId === clusterId());
}

/** Returns the latest hello of the leader that this node follows. */
export function leaderHello(observer: Observer): Hello | undefined {
  const { leaderId } = observer.raft.status();
  return leaderId === undefined ? undefined : contactOf(observer, leaderId)?.hello;
}

/** A node without a leader sends hellos every second, so an old hello is of a stopped process. */
export function joinersOf(observer: Observer, nowMs: number): ClusterView["joiners"] {
  const members = membersOf(observer.raft.latestConfiguration.configuration);
  const joining = observer.contacts
    .latest()
    .filter(
      ({ nodeId, hello, receivedAtMs, answeredAtMs }) =>
        !members.includes(nodeId) &&
        hello.clusterId === observer.clusterId() &&
        hello.leaving === undefined &&
        Number.isFinite(answeredAtMs) &&
        isRecent(receivedAtMs, nowMs),
    );
  return joining.map(({ nodeId: id, hello: { address } }) =>
    address === undefined ? { id } : { id, address },
  );
}
