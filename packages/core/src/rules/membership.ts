// Membership changes. See thesis chapter 4.
//
// Servers can't all switch to a new configuration at the same instant, which makes arbitrary
// changes unsafe. If S1, S2 and S3 added S4 and S5 in a single step, S1 and S2 could elect one
// leader as a majority of the old three, while S3, S4 and S5 elected another as a majority of the
// new five.
//
// To prevent this, a single step adds or removes at most one voter, which guarantees that any old
// majority overlaps any new one (4.1). Larger changes go through a joint configuration, in which
// every decision needs both the old and new majorities (4.3). Each step must be committed before
// the next one starts.

import {
  dueReadmission,
  findVoterWithTwoStores,
  isReplaced,
  lastKnownStore,
} from "../additions/incarnations.ts";
import { aloneIn, involvesTicket, withoutTicket } from "../additions/witness.ts";
import {
  encodeConfiguration,
  isJoint,
  recordOf,
  withoutStaleRecords,
} from "../data/configuration.ts";
import {
  applyChanges,
  type ChangeRequest,
  type MembershipChange,
} from "../data/membership-change.ts";
import { majorityOf } from "../data/quorum.ts";
import type { ChangeResult } from "../data/ready.ts";
import type { Configuration, NodeId } from "../data/types.ts";
import { Progress } from "../state/progress.ts";
import type { Leader } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { advanceCommit } from "./commit.ts";
import { sendAppend } from "./replication.ts";
import { bestSuccessor } from "./transfer.ts";

type Rejection = Extract<ChangeResult, { accepted: false }>;

/**
 * Appends a new configuration to the log, or returns the reason that the change was rejected.
 *
 * A new leader must commit an entry from its own term before it changes the membership. This is the
 * correction to thesis 4.1 that was posted to raft-dev in 2015. To see why it's needed, take a
 * cluster of S1 to S4:
 *
 * 1. S1 appends "add S5" to its own log, but doesn't replicate it.
 * 2. S2 is elected and commits "remove S1", which only needs S2 and S3.
 * 3. S1 is elected with votes from S4 and S5, and overwrites the committed entry.
 *
 * If S2 first has to commit an entry on three of the four servers, S1 can no longer win.
 */
export function proposeChange(server: Server, request: ChangeRequest): ChangeResult {
  const leader = server.role;
  if (leader.name !== "leader") return reject(server, "notLeader");
  if (leader.transfer !== undefined) return reject(server, "transferring");
  if (server.commitIndex < leader.termStartIndex) return reject(server, "notYetCommitted");
  const { index, configuration } = server.configurations.current;
  if (index > server.commitIndex || isJoint(configuration)) {
    return reject(server, "changeInProgress");
  }
  if (request.expectedIndex !== undefined && request.expectedIndex !== index) {
    return reject(server, "configurationChanged");
  }

  const target = applyChanges(configuration, request.changes, (id) =>
    lastKnownStore(server, leader, id),
  );
  if ("invalid" in target) return reject(server, target.invalid, target.id);
  const ids = server.bootstrap.membersThatListTooFewAfter(server, request, target);
  if (ids.length > 0) return { ...reject(server, "listsTooFew"), ids };
  if (request.force !== true) {
    const lagging = target.voters.find((voter) => isLagging(server, leader, voter));
    if (lagging !== undefined) return reject(server, "notCaughtUp", lagging);
    const live = liveVoters(server, leader, target);
    if (live.length < majorityOf(target.voters)) return reject(server, "wouldLoseQuorum");
    // A new leader initially assumes that every peer is alive, even one that has been down for
    // days, so also require a majority to have actually responded.
    const proven = live.filter((voter) => leader.peers.get(voter)?.hasResponded !== false);
    if (proven.length < majorityOf(target.voters)) return reject(server, "awaitingVoters");
  }

  const next = firstStep(configuration, server.witness.withTicket(server, target));
  const ambiguous = findVoterWithTwoStores(configuration, next);
  if (ambiguous !== undefined) return reject(server, "readmitAlone", ambiguous);
  if (growsTooLarge(server, next)) return reject(server, "tooLarge");

  server.witness.onChangeAccepted(server, target);
  const appendedIndex = appendConfiguration(server, leader, next);
  return { accepted: true, index: appendedIndex, term: server.term };
}

/**
 * Returns the first configuration to append when moving from `from` to `to`. This is `to` itself if
 * at most one voter is added or removed (thesis 4.1). If more voters change, or a ticket is
 * involved, it's a joint configuration (thesis 4.3).
 */
export function firstStep(from: Configuration, to: Configuration): Configuration {
  const added = to.voters.filter((voter) => !from.voters.includes(voter));
  const removed = from.voters.filter((voter) => !to.voters.includes(voter));
  const maxDirectChanges = involvesTicket(from, to) ? 0 : 1;
  if (added.length + removed.length <= maxDirectChanges) return to;
  // Outgoing voters still count towards a quorum, so the joint configuration keeps their records.
  const leaving = (from.records ?? []).filter(
    ({ id }) => removed.includes(id) && recordOf(to, id) === undefined,
  );
  const records = [...(to.records ?? []), ...leaving];
  const joint = { ...to, outgoing: from.voters };
  return records.length === 0 ? joint : { ...joint, records };
}

/** Returns the final configuration that replaces a joint configuration (thesis 4.3). */
export function withoutOutgoing(joint: Configuration): Configuration {
  const { outgoing: _outgoing, ...configuration } = joint;
  const isPair = configuration.voters.length === 2;
  return withoutStaleRecords(isPair ? configuration : withoutTicket(configuration));
}

/**
 * Continues a membership change once its latest step is committed. The leader either moves on from
 * the joint configuration (thesis 4.3), or steps down if it's no longer a voter (thesis 4.2.2).
 * Called once per `ready()`.
 */
export function concludeChange(server: Server, leader: Leader): void {
  const { index, configuration } = server.configurations.current;
  if (index > server.commitIndex) return;
  if (isJoint(configuration)) {
    // Leaving a joint configuration is itself a membership change, so the leader must first commit
    // an entry from its own term.
    if (server.commitIndex >= leader.termStartIndex) {
      appendConfiguration(server, leader, withoutOutgoing(configuration));
    }
    return;
  }
  informRemovedMembers(server, leader);
  if (configuration.voters.includes(server.id)) return;
  const successor = bestSuccessor(server, leader);
  if (successor !== undefined) server.send({ type: "timeoutNow", ...server.headerTo(successor) });
  const detail = `node "${server.id}" is not a voter in the configuration at index ${index}`;
  server.stepDown(leader, "removed", detail);
}

/**
 * Readmits a member that lost its disk, or promotes a learner that has caught up. This runs on
 * every `ready()`, so a rejected change is retried automatically.
 */
export function maintainMembership(server: Server, leader: Leader): void {
  const { records, learners } = server.configuration;
  if (records === undefined || records.length === 0) return;
  // Try the promotion even if the readmission is rejected, because the readmission may be waiting
  // for that very promotion.
  const readmission = dueReadmission(server, leader);
  const promotion = learners.length === 0 ? undefined : duePromotion(server, leader);
  if (readmission && proposeChange(server, { changes: [readmission] }).accepted) return;
  if (promotion) proposeChange(server, { changes: [promotion] });
}

/**
 * Acts on a ticket that the leader has won, or adds or drops a ticket if needed (see
 * additions/witness.ts). Called once per `ready()`.
 */
export function maintainTicket(server: Server, leader: Leader): void {
  const { witness, configuration, id } = server;
  // The winner is already a quorum by itself, so it can become the only voter without waiting for
  // anything to commit.
  if (witness.isQuorumAlone(server)) {
    appendConfiguration(server, leader, aloneIn(configuration, id));
  } else if (leader.transfer === undefined) {
    const next = witness.takeDueChange(server, leader);
    if (next !== undefined) appendConfiguration(server, leader, next);
  }
}

/**
 * Returns true if `next` would grow past the size limit. An entry that's too large to send would
 * block every entry after it. A configuration that's already oversized because the limit was
 * lowered is still allowed to shrink.
 */
function growsTooLarge(server: Server, next: Configuration): boolean {
  const sizeBytes = encodeConfiguration(next).length;
  const currentBytes = encodeConfiguration(server.configuration).length;
  return sizeBytes > Math.max(server.options.limits.maxConfigurationBytes, currentBytes);
}

/**
 * Appends a configuration and returns its index. It takes effect immediately, without waiting to be
 * committed (thesis 4.1).
 */
function appendConfiguration(server: Server, leader: Leader, configuration: Configuration): number {
  const index = server.log.lastIndex + 1;
  const previous = server.configuration;
  const data = encodeConfiguration(configuration);
  server.append([{ index, term: server.term, kind: "configuration", data }]);
  updatePeers(server, leader, previous);
  // Changing the voters changes the quorum, so more entries may now be durable on a majority.
  advanceCommit(server, leader);
  return index;
}

/**
 * Updates the leader's peers to match the new configuration. Existing members keep their progress
 * unless they were readmitted with a new store.
 */
function updatePeers(server: Server, leader: Leader, previous: Configuration): void {
  const members = server.peers;
  for (const [peer, progress] of leader.peers) {
    if (!members.includes(peer)) {
      leader.peers.delete(peer);
      leader.leaving.set(peer, progress);
    } else if (progress.store.isReadmitted(previous, server.configuration, peer)) {
      leader.peers.delete(peer);
    }
  }
  const initial = {
    nextIndex: server.log.lastIndex,
    now: server.now,
    sinceRound: leader.reads.lastRound,
  };
  for (const peer of members) {
    if (!leader.peers.has(peer)) leader.peers.set(peer, new Progress(initial));
    leader.leaving.delete(peer);
  }
}

/**
 * Makes one best-effort attempt to send each removed member the committed entry that removed it.
 * This is an extension to the thesis; see additions/removal.ts.
 */
function informRemovedMembers(server: Server, leader: Leader): void {
  if (leader.leaving.size === 0) return;
  const { maxAppendBytes } = server.options.limits;
  for (const [peer, progress] of leader.leaving) {
    const lastIndex = progress.lastIndexToSend(server.commitIndex);
    const entries = server.log.slice(progress.nextIndex, lastIndex, maxAppendBytes);
    if (progress.mode === "replicate" && entries !== undefined) {
      sendAppend(server, peer, progress, entries);
    }
  }
  leader.leaving.clear();
}

/**
 * Returns a promotion for a learner that's waiting for one and is actively replicating. Checking
 * whether it has caught up is left to `proposeChange`.
 */
function duePromotion(server: Server, leader: Leader): MembershipChange | undefined {
  const { records = [], learners } = server.configuration;
  const promised = records.filter(({ id, promotes }) => promotes === true && learners.includes(id));
  const live = promised.find(
    ({ id }) => leader.peers.get(id)?.mode === "replicate" && isLive(server, leader, id),
  );
  const isDue =
    live !== undefined && server.witness.requestPromotionTicket(server, leader, live.id);
  return isDue ? { type: "promote", id: live.id } : undefined;
}

/** Returns true if a new voter is so far behind that it could hold up commits (thesis 4.2.1). */
function isLagging(server: Server, leader: Leader, voter: NodeId): boolean {
  if (server.configuration.voters.includes(voter)) return false;
  // A server that's added and promoted in the same request doesn't have any progress yet.
  const matchIndex = leader.peers.get(voter)?.matchIndex ?? 0;
  return matchIndex + server.options.limits.maxPromotionLag < server.log.lastIndex;
}

function liveVoters(server: Server, leader: Leader, { voters }: Configuration): NodeId[] {
  const isConnected = (peer: NodeId) =>
    isLive(server, leader, peer) && leader.peers.get(peer)?.isDisconnected !== true;
  return voters.filter((voter) => voter === server.id || isConnected(voter));
}

/**
 * Returns true if the peer's expected incarnation responded within the maximum election timeout.
 */
function isLive(server: Server, leader: Leader, id: NodeId): boolean {
  const progress = leader.peers.get(id);
  return progress !== undefined && !isReplaced(progress) && progress.isResponsive(server);
}

function reject({ leaderId }: Server, reason: Rejection["reason"], id?: NodeId): Rejection {
  const rejection = { accepted: false, reason, leaderId } as const;
  return id === undefined ? rejection : { ...rejection, id };
}
