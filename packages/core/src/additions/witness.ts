// Two voters and a witness. Not in the thesis.
//
// Two voters need each other for every decision. So their configuration may name a *ticket*, which
// a *witness* outside the cluster lets at most one process win. The quorums are then both voters,
// or the winner alone. Any two of them share the winner, so Raft's proof still holds. The winner
// has every committed entry, because every earlier commit needed it.
//
// The winner makes the other voter a learner, and leads an ordinary cluster of one voter:
//
//   {S1, S2} ticket 1  ->  {S1}  ->  joint {S1} and {S1, S2} ticket 2  ->  {S1, S2} ticket 2
//
// The quorums of consecutive configurations must overlap (thesis 4.1). These rules keep that:
//
// 1. A single voter gets a second voter and a ticket only through a joint configuration. Otherwise
//    S1 could crash before it stores the change, and lead alone while S2 wins the ticket.
// 2. In a joint configuration, only a voter of both halves may use the ticket.
// 3. Voters with a ticket change only through a joint configuration. Otherwise S1 could remove S2
//    while S2 wins. That configuration keeps the ticket only if it leaves one of the two voters.
// 4. A ticket is never replaced, or each voter could win one. It is dropped, and the next ticket
//    follows after that commit.
// 5. A win counts only for the ticket of the latest configuration.
//
// The moment at which a server claims a ticket affects only availability.

import { isJoint, votersOf, withoutStaleRecords, withRecord } from "../data/configuration.ts";
import type { Configuration, NodeId, TicketOffer } from "../data/types.ts";
import { isVotingStore } from "./incarnations.ts";
import type { ServerView } from "./server-view.ts";

/** The part of a leader's state that this addition uses. */
type LeaderView = {
  readonly peers: ReadonlyMap<NodeId, PeerView>;
  readonly termStartIndex: number;
};

type PeerView = {
  readonly matchIndex: number;
  readonly isDisconnected: boolean;
  readonly speed: { readonly slowWriteMs: number | undefined };
  silentSince(server: ServerView): number;
};

/** A longer silence is a failure, and must not delay the next failover. */
const MAX_STALL_MS = 1000;

/** What one server knows about tickets. None of it needs to survive a restart. */
export class Witness {
  /** The ticket that this process has won. */
  won: string | undefined;
  /** A ticket that a voter could not win. */
  unusable: string | undefined;
  offer: TicketOffer | undefined;
  /** The learner whose promotion waits for an offer. */
  #pendingVoter: NodeId | undefined;
  #hasCampaigned = false;
  #hasLostPartner = false;
  /** An entry that this leader has stored and the other voter has not. */
  #unacknowledged: { readonly index: number; readonly since: number } | undefined;

  // Winning a ticket

  /** Rule 5. */
  isQuorumAlone(server: ServerView): boolean {
    return this.won !== undefined && this.won === usableTicket(server);
  }

  /** Updates the failure detector, and returns the ticket if the other voter seems to be down. */
  pollTicketToClaim(server: ServerView, leader: LeaderView | undefined): string | undefined {
    const ticket = usableTicket(server);
    if (ticket === undefined || ticket === this.won) return undefined;
    // A leader keeps this verdict when CheckQuorum deposes it, and so keeps its head start.
    if (leader !== undefined) this.#hasLostPartner = this.#pollPeerFailure(server, leader);
    return this.#hasLostPartner ? ticket : undefined;
  }

  /** One campaign must fail first. In a partition, that lets the leader win, and keep its role. */
  onCampaign({ hasLostConnection }: { readonly hasLostConnection: boolean }): void {
    this.#hasLostPartner ||= hasLostConnection || this.#hasCampaigned;
    this.#hasCampaigned = true;
  }

  onRoleChanged({ leaderId }: ServerView): void {
    this.#unacknowledged = undefined;
    if (leaderId === undefined) return;
    this.#hasCampaigned = false;
    this.#hasLostPartner = false;
  }

  /** Updates the stall timer, and returns true if the other voter is silent or has stalled. */
  #pollPeerFailure(server: ServerView, leader: LeaderView): boolean {
    const { now, durability, extensionMs, options } = server;
    const peer = leader.peers.get(otherVoter(server) ?? server.id);
    if (peer === undefined || isSilent(server, peer)) return true;
    if (peer.matchIndex >= (this.#unacknowledged?.index ?? 0)) this.#unacknowledged = undefined;
    if (peer.matchIndex >= durability.durableIndex) return false;
    this.#unacknowledged ??= { index: peer.matchIndex + 1, since: now };
    // A disk that is always slow would otherwise lose and regain its vote at each write.
    const stallMs = Math.max(options.timing.diskStallMs, 2 * (peer.speed.slowWriteMs ?? 0));
    return now - this.#unacknowledged.since >= stallMs + extensionMs;
  }

  // Adding and dropping a ticket

  /** Returns the second of two voters, or the learner that waits to become it. */
  partner(server: ServerView): NodeId | undefined {
    const { voters, learners } = server.configuration;
    if (voters.length === 1) return learners.find((id) => id === this.#pendingVoter);
    return voters.length === 2 ? otherVoter(server) : undefined;
  }

  /**
   * Returns true if a learner may be promoted now, and otherwise makes it the partner. Without a
   * ticket, a second voter that crashes soon after each start would stop the first.
   */
  requestPromotionTicket(server: ServerView, leader: LeaderView, id: NodeId): boolean {
    const { index, configuration } = server.configurations.current;
    if (!server.options.witness || configuration.voters.length > 1) return true;
    // A learner whose disk hangs still responds, and would be promoted again and again.
    const isFit = (peer: PeerView | undefined) =>
      peer !== undefined && peer.matchIndex >= index && !isSilent(server, peer);
    if (!isFit(leader.peers.get(id))) return false;
    // Two learners that took turns as the partner would never get an offer.
    const isOtherWaiting = isFit(leader.peers.get(this.#pendingVoter ?? server.id));
    if (this.offer !== undefined || !isOtherWaiting) this.#pendingVoter = id;
    return this.offer?.partner === id;
  }

  /**
   * Returns `target` with the ticket that the change's first step should carry (rules 1 and 3).
   * This doesn't consume the offer, because the change may still be rejected.
   */
  withTicket(server: ServerView, target: Configuration): Configuration {
    const { voters } = server.configuration;
    const added = target.voters.filter((id) => !voters.includes(id));
    if (added.length === 0) return target;
    const becomesPair = voters.length === 1 && added.length === 1 && target.voters.length === 2;
    const ticket = this.#offeredTicket(added[0]);
    return becomesPair && ticket !== undefined ? { ...target, ticket } : withoutTicket(target);
  }

  /** Consumes the offer if the change adds a voter. Call this before appending the change. */
  onChangeAccepted({ configuration }: ServerView, target: Configuration): void {
    if (target.voters.some((id) => !configuration.voters.includes(id))) this.#clearOffer();
  }

  /** Rule 4. Returns the configuration with a ticket or without it, if such a change is due. */
  takeDueChange(server: ServerView, leader: LeaderView): Configuration | undefined {
    const { configuration, options } = server;
    if (configuration.voters.length !== 2 || !isSettled(server, leader)) return undefined;
    if (configuration.ticket === undefined) {
      const ticket = this.#offeredTicket(otherVoter(server));
      this.#clearOffer();
      return ticket === undefined ? undefined : { ...configuration, ticket };
    }
    if (options.witness && configuration.ticket !== this.unusable) return undefined;
    // That change could not be committed, and this leader may still be able to win.
    return this.#pollPeerFailure(server, leader) ? undefined : withoutTicket(configuration);
  }

  #offeredTicket(partner: NodeId | undefined): string | undefined {
    const { offer } = this;
    return offer?.partner === partner ? offer?.ticket : undefined;
  }

  /** A ticket must never be reused, or an earlier win would count again. */
  #clearOffer(): void {
    this.offer = undefined;
    this.#pendingVoter = undefined;
  }
}

/**
 * True if the delay of a learner's response should extend the timeouts. A winner waits for no
 * majority, so they would never adapt, and a busy partner would lose its vote at each stall.
 */
export function isStallOfPartner(server: ServerView, delayMs: number): boolean {
  const runsAlone = server.options.witness && server.configuration.voters.length === 1;
  return runsAlone && delayMs <= MAX_STALL_MS;
}

/** Rules 1 and 3. True if even a change of one voter needs a joint configuration. */
export function involvesTicket(from: Configuration, to: Configuration): boolean {
  return from.ticket !== undefined || to.ticket !== undefined;
}

/** Returns the configuration in which the winner of the ticket is the only voter. */
export function aloneIn(configuration: Configuration, winner: NodeId): Configuration {
  const { outgoing: _outgoing, voters, learners, ...rest } = withoutTicket(configuration);
  const loser = voters.find((id) => id !== winner);
  if (loser === undefined) return withoutStaleRecords({ ...rest, voters, learners });
  const alone = { ...rest, voters: [winner], learners: [...learners, loser] };
  return withRecord(alone, { id: loser, promotes: true });
}

export function withoutTicket({ ticket: _ticket, ...configuration }: Configuration): Configuration {
  return configuration;
}

/** Rule 2. Returns the ticket with which this server alone would be a quorum. */
function usableTicket(server: ServerView): string | undefined {
  const { id, configuration } = server;
  const { ticket, voters, outgoing = voters } = configuration;
  const isInBothHalves = voters.includes(id) && outgoing.includes(id);
  return isInBothHalves && isVotingStore(server, configuration) ? ticket : undefined;
}

/** True if the leader may begin a change: see `proposeChange` in rules/membership.ts. */
function isSettled({ commitIndex, configurations }: ServerView, leader: LeaderView): boolean {
  const { index, configuration } = configurations.current;
  return commitIndex >= Math.max(index, leader.termStartIndex) && !isJoint(configuration);
}

function otherVoter({ id, configuration }: ServerView): NodeId | undefined {
  return votersOf(configuration).find((voter) => voter !== id);
}

/** Uses the minimum timeout, so that the leader claims before CheckQuorum deposes it. */
function isSilent(server: ServerView, peer: PeerView): boolean {
  const silentMs = server.now - peer.silentSince(server);
  return peer.isDisconnected || silentMs >= server.minTimeoutMs + server.extensionMs;
}
