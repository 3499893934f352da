// Keeps the addresses in the log up to date. Each member announces the address from its own
// options, and the leader writes it to the log. That's how it reaches clients and any members that
// missed the announcement.

import type { MembershipChange, NodeId, Raft } from "@quorate/core";
import { incarnationOf, membersOf } from "@quorate/core/internal";
import type { Contacts } from "../announcements/contacts.ts";
import { addressOf } from "../peers/addresses.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";

export type Leader = {
  readonly raft: Raft;
  readonly clusterId: string;
  readonly ownAddress: string | undefined;
  readonly contacts: Contacts;
  readonly peers: PeerRegistry;
};

/**
 * Returns a `move` change for each member whose current address differs from the one in the log.
 */
export function addressChanges(leader: Leader): readonly MembershipChange[] {
  const { options, latestConfiguration } = leader.raft;
  const { configuration } = latestConfiguration;
  const moves: MembershipChange[] = [];
  for (const id of membersOf(configuration)) {
    const address = id === options.id ? leader.ownAddress : confirmedAddress(leader, id);
    if (address !== undefined && address !== addressOf(configuration, id)) {
      moves.push({ type: "move", id, address });
    }
  }
  return moves;
}

/**
 * Returns the address that a member has announced, provided that the process is replying to the
 * leader.
 *
 * The reply doesn't have to come from the new address, because the leader may still be using the
 * old one, and a broker doesn't use either.
 */
function confirmedAddress({ raft, clusterId, contacts, peers }: Leader, id: NodeId) {
  const [contact] = contacts.of(id);
  const peer = peers.get(id);
  if (contact === undefined || peer === undefined) return undefined;
  const { announcement, incarnation, repliedAtMs } = contact;
  const recorded = incarnationOf(raft.latestConfiguration.configuration, id) ?? incarnation;
  const isMember = announcement.clusterId === clusterId && incarnation === recorded;
  const hasReplied =
    Number.isFinite(repliedAtMs) && peer.announcementTimer.waitingSinceMs === undefined;
  return isMember && hasReplied ? announcement.address : undefined;
}
