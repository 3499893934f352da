// Servers that lose their disk. Not in the thesis, which assumes that persistent state survives
// (3.8).
//
// Example: S1 and S2 store an entry, so it is committed. S2 loses its disk and restarts under the
// same id. It now votes for S3, which lacks the entry, and S3 overwrites the entry on S1.
//
// So every store has a random identity, its incarnation, and the configuration records the
// incarnation of each voter. Votes and acknowledgements from another incarnation do not count. The
// leader readmits such a member as a learner, and promotes it when it has caught up.

import { incarnationOf, isJoint, votersOf } from "../data/configuration.ts";
import type { MembershipChange } from "../data/membership-change.ts";
import type { FollowerResponse, HeartbeatRequest, Message, VoteResponse } from "../data/message.ts";
import type { Configuration, NodeId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** Returns true if the configuration records another store for the sender of a message. */
export function isFromOtherStore(server: ServerView, message: Message): boolean {
  return !isRecorded(server.configuration, message.from, message.incarnation);
}

/**
 * Returns true if a vote was given to an earlier store of this candidate. That store may have won
 * the term with it, so a duplicate of the vote must not elect a second leader.
 */
export function isForOtherStore({ options }: ServerView, vote: VoteResponse): boolean {
  const { candidateIncarnation = options.incarnation } = vote;
  return candidateIncarnation !== options.incarnation;
}

/**
 * Returns true if this server is a voter of `configuration` with its present store. A readmitted
 * learner must not campaign in place of its old store, which may have won the same term already.
 */
export function isVotingStore({ id, options }: ServerView, configuration: Configuration): boolean {
  return votersOf(configuration).includes(id) && isRecorded(configuration, id, options.incarnation);
}

/**
 * Returns true if the configuration records another store for this server. The votes and entries of
 * that store are lost.
 */
export function hasLostStore({ configuration, id, options }: ServerView): boolean {
  return !isRecorded(configuration, id, options.incarnation);
}

/**
 * Returns true if this store has lost entries that it had acknowledged. The commit index in a
 * heartbeat never exceeds what the store in its `matchIncarnation` has acknowledged.
 *
 * That may be the previous store, although the log records this one: a deposed leader can readmit a
 * store that the present leader has not seen yet. Such a store has lost nothing, and must not stop.
 */
export function hasLostEntries(server: ServerView, heartbeat: HeartbeatRequest): boolean {
  const { incarnation } = server.options;
  if (incarnation === undefined || heartbeat.commitIndex <= server.log.lastIndex) return false;
  const { matchIncarnation = incarnation } = heartbeat;
  if (matchIncarnation !== incarnation) return false;
  return incarnationOf(server.configuration, server.id) === incarnation;
}

/**
 * Returns a voter that would have a different store in each half of the joint configuration `next`.
 * That voter must be readmitted in a separate change.
 */
export function findVoterWithTwoStores(
  current: Configuration,
  next: Configuration,
): NodeId | undefined {
  if (!isJoint(next)) return undefined;
  return current.voters.find((id) => incarnationOf(current, id) !== incarnationOf(next, id));
}

/** The part of a leader's state that this addition uses. */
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

/** Returns the incarnation in a server's last response, or undefined if it has not responded. */
export function lastKnownStore(
  server: ServerView,
  leader: LeaderView,
  id: NodeId,
): string | undefined {
  return id === server.id ? server.options.incarnation : leader.peers.get(id)?.store.current;
}

/** Returns true if the latest response of a peer came from an unexpected store. */
export function isReplaced(peer: PeerView): boolean {
  return peer.store.mismatchSeenAt > peer.lastContact;
}

/** Returns the readmission that a leader should propose now, if there is one. */
export function dueReadmission(
  server: ServerView,
  leader: LeaderView,
): MembershipChange | undefined {
  if (server.options.membership.readmission === "manual") return undefined;
  for (const [id, peer] of leader.peers) {
    const { mismatched, mismatchSeenAt } = peer.store;
    // Wait until the old store has been silent for a while. If it still responds, two servers use
    // the same id. A single delayed message from an earlier store must not replace it either.
    if (mismatched === undefined || mismatchSeenAt - peer.lastContact < server.maxTimeoutMs) {
      continue;
    }
    if (!peer.isResponsive(server)) return { type: "readmit", id, incarnation: mismatched };
  }
  return undefined;
}

/**
 * Decides whether a response may update the leader's progress of a peer. `newStore` means that the
 * peer is a learner with a new store, so its progress must start again.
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
  // A peer that was removed and added again may have lost its disk in between.
  if (isHeartbeat && message.round <= peer.sinceRound) return "staleResponse";
  if (peer.store.current === message.incarnation) return "counts";
  if (incarnationOf(server.configuration, message.from) !== undefined) return "counts";
  // A learner may change its store, because it does not vote. Only a response to a new heartbeat
  // round proves which store is current. Any other response may be a delayed message of an old
  // store.
  const isNewRound =
    isHeartbeat && message.round > peer.confirmedRound && message.round <= leader.reads.lastRound;
  if (!isNewRound) return "staleResponse";
  return peer.store.current === undefined ? "counts" : "newStore";
}

/** The stores from which one peer has responded to its leader. */
export class PeerStore {
  #current: string | undefined;
  #mismatched: string | undefined;
  #mismatchSeenAt = Number.NEGATIVE_INFINITY;

  /** The incarnation in the latest response that counted. */
  get current(): string | undefined {
    return this.#current;
  }

  /** The field with which a heartbeat names the store whose match it uses. */
  get heartbeatFields(): Pick<HeartbeatRequest, "matchIncarnation"> {
    return this.#current === undefined ? {} : { matchIncarnation: this.#current };
  }

  /** The latest unexpected incarnation, until it is readmitted. */
  get mismatched(): string | undefined {
    return this.#mismatched;
  }

  get mismatchSeenAt(): number {
    return this.#mismatchSeenAt;
  }

  /**
   * Returns true if a change records another store for the peer `id` than the one whose responses
   * have counted. The new store may not have responded yet.
   */
  isReadmitted(previous: Configuration, next: Configuration, id: NodeId): boolean {
    const recorded = incarnationOf(next, id);
    return recorded !== incarnationOf(previous, id) && recorded !== this.#current;
  }

  /** Records a response that counts. */
  onResponse({ incarnation }: FollowerResponse): void {
    this.#current = incarnation;
  }

  /**
   * Records a response from an unexpected store. It may be a delayed message of an old store, so
   * the leader keeps the peer's progress until the readmission.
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

/** A member without a recorded incarnation may use any store. */
function isRecorded(
  configuration: Configuration,
  id: NodeId,
  incarnation: string | undefined,
): boolean {
  const expected = incarnationOf(configuration, id);
  return expected === undefined || expected === incarnation;
}
