// Membership changes. Thesis chapter 4.
//
// Servers cannot all switch to a new configuration at the same instant. If S1, S2 and S3 added S4
// and S5 in one step, S1 and S2 could elect a leader as a majority of three, while S3, S4 and S5
// elect another as a majority of five.
//
// So one step adds or removes at most one voter. Every majority of the old configuration then
// overlaps every majority of the new one (4.1). A larger change passes through a joint
// configuration, in which decisions need both majorities (4.3). The next step begins only when the
// previous step is committed.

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
import { mostUpToDateVoter } from "./transfer.ts";

type Rejection = Extract<ChangeResult, { accepted: false }>;

/**
 * Appends the changed configuration to the log, or returns why the change is rejected.
 *
 * A new leader must first commit an entry of its own term (the correction to 4.1, raft-dev, 2015).
 * Example: of S1 to S4, S1 appends "add S5" only to its own log. S2 is elected, and commits "remove
 * S1" with S3. Then S1 is elected by S4 and S5, and overwrites that commit. If S2 must first commit
 * an entry on three of the four servers, S1 can no longer win.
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
    // A new leader takes every peer for live at first, even one that has been dead for days.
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
 * Returns the first step from one configuration to another: `to` itself if at most one voter is
 * added or removed (thesis 4.1), and otherwise a joint configuration (thesis 4.3).
 */
export function firstStep(from: Configuration, to: Configuration): Configuration {
  const added = to.voters.filter((voter) => !from.voters.includes(voter));
  const removed = from.voters.filter((voter) => !to.voters.includes(voter));
  const maxDirectChanges = involvesTicket(from, to) ? 0 : 1;
  if (added.length + removed.length <= maxDirectChanges) return to;
  // Outgoing voters still count, so the joint configuration keeps their records.
  const leaving = (from.records ?? []).filter(
    ({ id }) => removed.includes(id) && recordOf(to, id) === undefined,
  );
  const records = [...(to.records ?? []), ...leaving];
  const joint = { ...to, outgoing: from.voters };
  return records.length === 0 ? joint : { ...joint, records };
}

/** Returns the configuration that follows a joint configuration. Thesis 4.3. */
export function withoutOutgoing(joint: Configuration): Configuration {
  const { outgoing: _outgoing, ...configuration } = joint;
  const isPair = configuration.voters.length === 2;
  return withoutStaleRecords(isPair ? configuration : withoutTicket(configuration));
}

/**
 * Continues a change whose latest step is committed. Leaves a joint configuration, and steps down
 * if this leader is no longer a voter. Called once per turn. Thesis 4.2.2, 4.3.
 */
export function concludeChange(server: Server, leader: Leader): void {
  const { index, configuration } = server.configurations.current;
  if (index > server.commitIndex) return;
  if (isJoint(configuration)) {
    // Leaving it is a change too, so it waits for a commit in this leader's term.
    if (server.commitIndex >= leader.termStartIndex) {
      appendConfiguration(server, leader, withoutOutgoing(configuration));
    }
    return;
  }
  informRemovedMembers(server, leader);
  if (configuration.voters.includes(server.id)) return;
  const successor = mostUpToDateVoter(server, leader);
  if (successor !== undefined) server.send({ type: "timeoutNow", ...server.headerTo(successor) });
  const detail = `${server.id} is not a voter of the configuration at index ${index}`;
  server.stepDown(leader, "removed", detail);
}

/**
 * Readmits a member that lost its disk, or promotes a learner that has caught up. Called once per
 * turn, so a rejected change is proposed again later.
 */
export function maintainMembership(server: Server, leader: Leader): void {
  const { records = [] } = server.configuration;
  if (records.length === 0) return;
  // A readmission may have to wait for a promotion, so a rejection must not prevent the next
  // change.
  for (const change of [dueReadmission(server, leader), duePromotion(server, leader)]) {
    if (change !== undefined && proposeChange(server, { changes: [change] }).accepted) return;
  }
}

/** Uses, adds or drops a ticket: see additions/witness.ts. Called once per turn. */
export function maintainTicket(server: Server, leader: Leader): void {
  const { witness, configuration, id } = server;
  // The winner changes no quorum, so it waits for no commit.
  if (witness.isQuorumAlone(server)) {
    appendConfiguration(server, leader, aloneIn(configuration, id));
  } else if (leader.transfer === undefined) {
    const next = witness.takeDueChange(server, leader);
    if (next !== undefined) appendConfiguration(server, leader, next);
  }
}

/**
 * An entry that fits into no message would block every later entry. A configuration that is too
 * large already, because the limit was lowered, may still shrink.
 */
function growsTooLarge(server: Server, next: Configuration): boolean {
  const sizeBytes = encodeConfiguration(next).length;
  const currentBytes = encodeConfiguration(server.configuration).length;
  return sizeBytes > Math.max(server.options.limits.maxConfigurationBytes, currentBytes);
}

/** Appends a configuration, uses it at once, and returns its index. Thesis 4.1. */
function appendConfiguration(server: Server, leader: Leader, configuration: Configuration): number {
  const index = server.log.lastIndex + 1;
  const previous = server.configuration;
  const data = encodeConfiguration(configuration);
  server.append([{ index, term: server.term, kind: "configuration", data }]);
  updatePeers(server, leader, previous);
  // The new majority may have stored more than the old majority.
  advanceCommit(server, leader);
  return index;
}

/** Updates the leader's peers to the configuration. Remaining members keep their progress. */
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
 * Sends each removed member the committed entry that removed it, in one message that may be lost.
 * Not in the thesis; see additions/removal.ts.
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

/** Returns the promotion of a learner that receives entries. `proposeChange` checks its lag. */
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

/** True for a new voter that lacks many entries and would delay every commit. Thesis 4.2.1. */
function isLagging(server: Server, leader: Leader, voter: NodeId): boolean {
  if (server.configuration.voters.includes(voter)) return false;
  // A server that is added and promoted in one request has no progress yet.
  const matchIndex = leader.peers.get(voter)?.matchIndex ?? 0;
  return matchIndex + server.options.limits.maxPromotionLag < server.log.lastIndex;
}

function liveVoters(server: Server, leader: Leader, { voters }: Configuration): NodeId[] {
  const isConnected = (peer: NodeId) =>
    isLive(server, leader, peer) && leader.peers.get(peer)?.isDisconnected !== true;
  return voters.filter((voter) => voter === server.id || isConnected(voter));
}

/** True if the peer has responded from its expected store within the maximum election timeout. */
function isLive(server: Server, leader: Leader, id: NodeId): boolean {
  const progress = leader.peers.get(id);
  return progress !== undefined && !isReplaced(progress) && progress.isResponsive(server);
}

function reject({ leaderId }: Server, reason: Rejection["reason"], id?: NodeId): Rejection {
  const rejection = { accepted: false, reason, leaderId } as const;
  return id === undefined ? rejection : { ...rejection, id };
}
