// Keeps the cluster safe when a server loses its disk. This extension isn't part of the Raft
// thesis, which assumes that persistent state is never lost (3.8).
//
// For example, S1 and S2 persist an entry, which commits it. S2 then loses its disk and restarts
// with the same ID. It's now willing to vote for S3, which doesn't have the entry, and S3 goes on
// to overwrite the committed entry on S1.
//
// To prevent this, each *store* (a server's persistent state) has a random ID called its
// *incarnation*, and the configuration records the incarnation of every voter. Votes and
// acknowledgements from any other incarnation are ignored. The leader *readmits* a member with a
// new store as a learner, and promotes it once it has caught up.

import { incarnationOf, isJoint, votersOf } from "../data/configuration.ts";
import type { MembershipChange } from "../data/membership-change.ts";
import type { FollowerResponse, HeartbeatRequest, Message, VoteResponse } from "../data/message.ts";
import type { Configuration, NodeId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** Returns true if the sender's incarnation differs from the one recorded in the configuration. */
export function isFromOtherStore(server: ServerView, message: Message): boolean {
  return !isRecorded(server.configuration, message.from, message.incarnation);
}

/**
 * Returns true if the vote was cast for an earlier incarnation of this candidate. That incarnation
 * may already have won the term, so counting a duplicate of the vote could elect a second leader.
 */
export function isForOtherStore({ options }: ServerView, vote: VoteResponse): boolean {
  const { candidateIncarnation = options.incarnation } = vote;
  return candidateIncarnation !== options.incarnation;
}

/**
 * Returns true if this server's current incarnation is a voter in `configuration`. A readmitted
 * learner must not campaign on behalf of its previous incarnation, which may already have won the
 * same term.
 */
export function isVotingStore({ id, options }: ServerView, configuration: Configuration): boolean {
  return votersOf(configuration).includes(id) && isRecorded(configuration, id, options.incarnation);
}

/**
 * Returns true if the configuration records a different incarnation for this server, which means
 * that the server has lost its earlier votes and entries.
 */
export function hasLostStore({ configuration, id, options }: ServerView): boolean {
  return !isRecorded(configuration, id, options.incarnation);
}

/**
 * Returns true if this store has lost entries that it previously acknowledged. A heartbeat's commit
 * index never exceeds what the store named in `matchIncarnation` has acknowledged, so a shorter log
 * is evidence of data loss.
 *
 * `matchIncarnation` can name the previous store even when the local log records the current one,
 * because a deposed leader can readmit a store that the current leader hasn't seen yet. In that
 * case the new store hasn't lost anything, and the server must keep running.
 */
export function hasLostEntries(server: ServerView, heartbeat: HeartbeatRequest): boolean {
  const { incarnation } = server.options;
  if (incarnation === undefined || heartbeat.commitIndex <= server.log.lastIndex) return false;
  const { matchIncarnation = incarnation } = heartbeat;
  if (matchIncarnation !== incarnation) return false;
  return incarnationOf(server.configuration, server.id) === incarnation;
}

/**
 * Returns a voter that would have a different incarnation in each half of the joint configuration
 * `next`, if there is one. The voter has to be readmitted in a separate change.
 */
export function findVoterWithTwoStores(
  current: Configuration,
  next: Configuration,
): NodeId | undefined {
  if (!isJoint(next)) return undefined;
  return current.voters.find((id) => incarnationOf(current, id) !== incarnationOf(next, id));
}

/** The subset of leader state that the incarnation logic needs. */
type LeaderView = {
  readonly peers: ReadonlyMap<NodeId, PeerView>;
  readonly reads: { readonly lastRound: number };
};

type PeerView = {
  readonly store: PeerStore;
  readonly lastContact: number;
  readonly sinceRound: number;
  readonly confirmedRound: number;
  isResponsive(server: ServerView): boolean;
};

/** Returns the incarnation from a server's last response, or undefined if it hasn't responded. */
export function lastKnownStore(
  server: ServerView,
  leader: LeaderView,
  id: NodeId,
): string | undefined {
  return id === server.id ? server.options.incarnation : leader.peers.get(id)?.store.current;
}

/** Returns true if the peer's most recent response came from an unexpected incarnation. */
export function isReplaced(peer: PeerView): boolean {
  return peer.store.mismatchSeenAt > peer.lastContact;
}

/** Returns the readmission that the leader should propose now, if any. */
export function dueReadmission(
  server: ServerView,
  leader: LeaderView,
): MembershipChange | undefined {
  if (server.options.membership.readmission === "manual") return undefined;
  for (const [id, peer] of leader.peers) {
    const { mismatched, mismatchSeenAt } = peer.store;
    // Wait until the old incarnation has been silent for a while. If it's still responding, two
    // servers are sharing an ID. Waiting also stops a single delayed message from an earlier
    // incarnation from displacing the current one.
    if (mismatched === undefined || mismatchSeenAt - peer.lastContact < server.maxTimeoutMs) {
      continue;
    }
    if (!peer.isResponsive(server)) return { type: "readmit", id, incarnation: mismatched };
  }
  return undefined;
}

/**
 * Decides whether the leader can use a response to update the peer's progress. `newStore` means
 * that the peer is a learner whose store was replaced, so its progress must be reset.
 */
export function admitResponse(
  server: ServerView,
  leader: LeaderView,
  peer: PeerView,
  message: FollowerResponse,
): "counts" | "newStore" | "incarnationMismatch" | "staleResponse" {
  if (isFromOtherStore(server, message)) {
    peer.store.onMismatch(server, message);
    return "incarnationMismatch";
  }
  const isHeartbeat = message.type === "heartbeatResponse";
  // Ignore responses from before the peer was removed and re-added, because it may have lost its
  // disk in between.
  if (isHeartbeat && message.round <= peer.sinceRound) return "staleResponse";
  if (peer.store.current === message.incarnation) return "counts";
  if (incarnationOf(server.configuration, message.from) !== undefined) return "counts";
  // Learners don't vote, so they're allowed to switch stores. However, only a response to a new
  // heartbeat round proves which store is current. Anything else could be a delayed message from an
  // old one.
  const isNewRound =
    isHeartbeat && message.round > peer.confirmedRound && message.round <= leader.reads.lastRound;
  if (!isNewRound) return "staleResponse";
  return peer.store.current === undefined ? "counts" : "newStore";
}

/** Tracks which incarnations of a peer the leader has heard from. */
export class PeerStore {
  #current: string | undefined;
  #mismatched: string | undefined;
  #mismatchSeenAt = Number.NEGATIVE_INFINITY;

  /** The incarnation from the most recent response that the leader accepted. */
  get current(): string | undefined {
    return this.#current;
  }

  /** The heartbeat field that tells the peer which incarnation its matchIndex refers to. */
  get heartbeatFields(): Pick<HeartbeatRequest, "matchIncarnation"> {
    return this.#current === undefined ? {} : { matchIncarnation: this.#current };
  }

  /** The most recent unexpected incarnation. Kept until the peer is readmitted. */
  get mismatched(): string | undefined {
    return this.#mismatched;
  }

  get mismatchSeenAt(): number {
    return this.#mismatchSeenAt;
  }

  /**
   * Returns true if the change records a new incarnation for peer `id`, other than the one that the
   * leader has been accepting responses from. The new incarnation may not have responded yet.
   */
  isReadmitted(previous: Configuration, next: Configuration, id: NodeId): boolean {
    const recorded = incarnationOf(next, id);
    return recorded !== incarnationOf(previous, id) && recorded !== this.#current;
  }

  /** Records the incarnation of a response that the leader has accepted. */
  onResponse({ incarnation }: FollowerResponse): void {
    this.#current = incarnation;
  }

  /**
   * Records a response from an unexpected incarnation. This could just be a delayed message from an
   * old store, so the leader keeps the peer's progress until the peer is actually readmitted.
   */
  onMismatch(server: ServerView, { from: peer, incarnation }: FollowerResponse): void {
    if (incarnation === undefined) return;
    this.#mismatchSeenAt = server.now;
    if (this.#mismatched === incarnation) return;
    this.#mismatched = incarnation;
    const expected = incarnationOf(server.configuration, peer);
    server.emit({ type: "incarnationChanged", peer, incarnation, expected });
  }
}

/** Returns true if `incarnation` matches the member's record, or if no incarnation is recorded. */
function isRecorded(
  configuration: Configuration,
  id: NodeId,
  incarnation: string | undefined,
): boolean {
  const expected = incarnationOf(configuration, id);
  return expected === undefined || expected === incarnation;
}
