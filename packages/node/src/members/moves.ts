// Keeps the addresses in the log current. A member's own options are the source of its address. The
// log passes that address on to clients, and to members that have not received its hello.

import type { MembershipChange, RaftStatus } from "@quorate/core";
import type { Contacts } from "./contacts.ts";
import { addressIn, incarnationIn, membersOf, type PeerBook } from "./peer-book.ts";

export type Leader = {
  readonly status: RaftStatus;
  readonly clusterId: string;
  /** The address that the leader's own options have for it. */
  readonly address: string | undefined;
  readonly contacts: Contacts;
  readonly peers: PeerBook;
};

/** Returns a change for each member whose address differs from the address in the log. */
export function dueMoves(leader: Leader): readonly MembershipChange[] {
  const { id: ownId, configuration } = leader.status;
  return [...new Set(membersOf(configuration))].flatMap((id) => {
    const address = id === ownId ? leader.address : confirmedAddress(leader, id);
    const isLogged = address === undefined || address === addressIn(configuration, id);
    return isLogged ? [] : [{ type: "move", id, address }];
  });
}

/**
 * Returns the address that a member has announced, if that process answers the leader. It need not
 * answer at the new address: the old one may still work, and a broker uses neither.
 */
function confirmedAddress({ status, clusterId, contacts, peers }: Leader, id: string) {
  const [contact] = contacts.of(id);
  const peer = peers.get(id);
  if (contact === undefined || peer === undefined) return undefined;
  const { hello, incarnation, answeredAtMs } = contact;
  const recorded = incarnationIn(status.configuration, id) ?? incarnation;
  const isMember = hello.clusterId === clusterId && incarnation === recorded;
  const hasAnswered = Number.isFinite(answeredAtMs) && peer.question.openSinceMs === undefined;
  return isMember && hasAnswered ? hello.address : undefined;
}
