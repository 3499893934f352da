// Lets a two-voter cluster fail over with the help of an external witness. This extension isn't
// part of the Raft thesis.
//
// Normally both voters are needed for every decision, so losing either one stops the cluster. To
// avoid that, the configuration can include a *ticket*. A *witness* outside the cluster guarantees
// that at most one process wins each ticket, and a quorum is then either both voters or the winner
// alone. Raft's safety proof still holds because any two quorums include the winner. The winner
// also has every committed entry, since nothing could have been committed without it.
//
// The winner demotes the other voter (its *partner*) to learner and leads an ordinary single-voter
// cluster until the partner can be promoted again with a new ticket:
//
//   {S1, S2} ticket 1  ->  {S1}  ->  joint {S1} and {S1, S2} ticket 2  ->  {S1, S2} ticket 2
//
// Quorums in consecutive configurations must overlap (thesis 4.1), which these rules guarantee:
//
// 1. A single-voter cluster must use a joint configuration to add a second voter and a ticket.
//    Otherwise S1 could crash before persisting the change, then lead alone while S2 wins the
//    ticket.
// 2. In a joint configuration, a server can only use the ticket if it's a voter in both halves.
// 3. While there's a ticket, any change of voters must use a joint configuration. Otherwise S1
//    could remove S2 just as S2 wins. The joint configuration only keeps the ticket if the change
//    leaves just one of the two voters.
// 4. A ticket is never replaced in one step, because each voter could then win a different one. The
//    leader drops the old ticket and waits for that to commit before adding the next.
// 5. A win only counts if it's for the ticket in the latest configuration.
//
// Safety doesn't depend on when a server claims a ticket; the timing only affects availability.

import { isJoint, withoutStaleRecords, withRecord } from "../data/configuration.ts";
import type { Configuration, NodeId, TicketOffer } from "../data/types.ts";
import { hasLostStore } from "./incarnations.ts";
import type { ServerView } from "./server-view.ts";

/** The subset of leader state that the witness logic needs. */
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

/**
 * Delays longer than this count as failures rather than stalls, so that they don't extend the
 * timeouts and slow down the next failover.
 */
const MAX_STALL_MS = 1000;

/** Tracks one server's ticket state. It's safe to lose on restart, so it isn't persisted. */
export class Witness {
  /** The ticket this process has won, if any. */
  won: string | undefined;
  /** A ticket that one of the voters wouldn't be able to win, so the leader should drop it. */
  unusable: string | undefined;
  offer: TicketOffer | undefined;
  /** The learner that's waiting for a ticket offer before it can be promoted. */
  #pendingVoter: NodeId | undefined;
  #hasCampaigned = false;
  #hasLostPartner = false;
  /** An entry the leader has persisted but the partner hasn't, used to detect a stalled disk. */
  #unacknowledged: { readonly index: number; readonly since: number } | undefined;

  // Winning a ticket

  /** Returns true if this server has won the current ticket. Older wins don't count (rule 5). */
  isQuorumAlone(server: ServerView): boolean {
    return this.won !== undefined && this.won === usableTicket(server);
  }

  /**
   * Updates the failure detector, and returns the ticket to claim if the other voter appears to
   * have failed.
   */
  pollTicketToClaim(server: ServerView, leader: LeaderView | undefined): string | undefined {
    const ticket = usableTicket(server);
    if (ticket === undefined || ticket === this.won) return undefined;
    // Remember this across a CheckQuorum step-down, so the former leader still gets to claim the
    // ticket first.
    if (leader !== undefined) this.#hasLostPartner = this.#pollPeerFailure(server, leader);
    return this.#hasLostPartner ? ticket : undefined;
  }

  /**
   * Unless the connection was lost, waits for one election to fail before giving up on the partner.
   * In a network partition, this lets the current leader win the ticket and stay leader.
   */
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

  /**
   * Updates the stall timer, and returns true if the other voter is unresponsive, or responds but
   * isn't persisting entries.
   */
  #pollPeerFailure(server: ServerView, leader: LeaderView): boolean {
    const { now, durability, extensionMs, options } = server;
    const peer = leader.peers.get(otherVoter(server) ?? server.id);
    if (peer === undefined || isSilent(server, peer)) return true;
    if (peer.matchIndex >= (this.#unacknowledged?.index ?? 0)) this.#unacknowledged = undefined;
    if (peer.matchIndex >= durability.durableIndex) return false;
    this.#unacknowledged ??= { index: peer.matchIndex + 1, since: now };
    // Allow extra time for a consistently slow disk. Otherwise the partner would be demoted and
    // promoted again on every write.
    const stallMs = Math.max(options.timing.diskStallMs, 2 * (peer.speed.slowWriteMs ?? 0));
    return now - this.#unacknowledged.since >= stallMs + extensionMs;
  }

  // Adding and dropping a ticket

  /** Returns the other voter in a pair, or the learner that's waiting to become that voter. */
  partner(server: ServerView): NodeId | undefined {
    const { voters, learners } = server.configuration;
    if (voters.length === 1) return learners.find((id) => id === this.#pendingVoter);
    return voters.length === 2 ? otherVoter(server) : undefined;
  }

  /**
   * Returns true if the learner can be promoted now. If not, it may be chosen as the partner for
   * the next ticket offer. Promotion waits for that offer because, without a ticket, a second voter
   * that kept crashing would make the first one unavailable too.
   */
  requestPromotionTicket(server: ServerView, leader: LeaderView, id: NodeId): boolean {
    const { index, configuration } = server.configurations.current;
    if (!server.options.witness || configuration.voters.length > 1) return true;
    // Check replication progress as well as liveness, because a learner with a hung disk still
    // responds and would otherwise be promoted over and over.
    const isFit = (peer: PeerView | undefined) =>
      peer !== undefined && peer.matchIndex >= index && !isSilent(server, peer);
    if (!isFit(leader.peers.get(id))) return false;
    // Stick with the learner that's already waiting. If two learners kept replacing each other as
    // the partner, neither would ever get an offer.
    const isOtherWaiting = isFit(leader.peers.get(this.#pendingVoter ?? server.id));
    if (this.offer !== undefined || !isOtherWaiting) this.#pendingVoter = id;
    return this.offer?.partner === id;
  }

  /**
   * Returns the target configuration for a membership change, including the ticket (if any) that
   * the first step of the change should carry (rules 1 and 3). This doesn't consume the offer,
   * because the change may still be rejected.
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

  /**
   * Returns a configuration that adds or drops the ticket, or undefined if neither is due. These
   * are always separate changes (rule 4).
   */
  takeDueChange(server: ServerView, leader: LeaderView): Configuration | undefined {
    const { configuration, options } = server;
    if (configuration.voters.length !== 2 || !isSettled(server, leader)) return undefined;
    if (configuration.ticket === undefined) {
      const ticket = this.#offeredTicket(otherVoter(server));
      this.#clearOffer();
      return ticket === undefined ? undefined : { ...configuration, ticket };
    }
    if (options.witness && configuration.ticket !== this.unusable) return undefined;
    // Keep the ticket if the partner is failing. Dropping it couldn't be committed anyway, and this
    // leader may still be able to win it.
    return this.#pollPeerFailure(server, leader) ? undefined : withoutTicket(configuration);
  }

  #offeredTicket(partner: NodeId | undefined): string | undefined {
    const { offer } = this;
    return offer?.partner === partner ? offer?.ticket : undefined;
  }

  /** Discards the offer, because reusing a ticket would make an earlier win count again. */
  #clearOffer(): void {
    this.offer = undefined;
    this.#pendingVoter = undefined;
  }
}

/**
 * Returns true if a learner's slow response should extend the adaptive timeouts. A winner running
 * alone never waits for a majority, so without this its timeouts would never adapt, and a busy
 * partner would be demoted every time it stalled.
 */
export function isStallOfPartner(server: ServerView, delayMs: number): boolean {
  const runsAlone = server.options.witness && server.configuration.voters.length === 1;
  return runsAlone && delayMs <= MAX_STALL_MS;
}

/**
 * Returns true if the change needs a joint configuration even when it only adds or removes one
 * voter (rules 1 and 3).
 */
export function involvesTicket(from: Configuration, to: Configuration): boolean {
  return from.ticket !== undefined || to.ticket !== undefined;
}

/** Returns a configuration with the ticket's winner as the only voter. */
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

/** Returns the ticket that would let this server form a quorum alone, if any (rule 2). */
function usableTicket(server: ServerView): string | undefined {
  const { id, configuration } = server;
  const { ticket, voters, outgoing = voters } = configuration;
  const isInBothHalves = voters.includes(id) && outgoing.includes(id);
  return isInBothHalves && !hasLostStore(server) ? ticket : undefined;
}

/**
 * Returns true if the leader can start a membership change. See `proposeChange` in
 * rules/membership.ts.
 */
function isSettled({ commitIndex, configurations }: ServerView, leader: LeaderView): boolean {
  const { index, configuration } = configurations.current;
  return commitIndex >= Math.max(index, leader.termStartIndex) && !isJoint(configuration);
}

function otherVoter({ id, configuration }: ServerView): NodeId | undefined {
  // This runs on every turn, so avoid `votersOf`, which builds a set.
  const { voters, outgoing = voters } = configuration;
  return [...voters, ...outgoing].find((voter) => voter !== id);
}

/**
 * Uses the minimum election timeout so that the leader claims the ticket before CheckQuorum forces
 * it to step down.
 */
function isSilent(server: ServerView, peer: PeerView): boolean {
  const silentMs = server.now - peer.silentSince(server);
  return peer.isDisconnected || silentMs >= server.minTimeoutMs + server.extensionMs;
}
