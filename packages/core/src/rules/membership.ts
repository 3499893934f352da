// Membership changes, one at a time, so that the majorities of the old and the new configuration always overlap.
// Thesis chapter 4; the rule about the leader's own term comes from the correction to 4.1 (raft-dev, 2015).
// The leader makes two changes automatically: it promotes learners that have caught up, and readmits members that lost their disk.

import { advanceCommit } from "./commit.ts";
import {
  encodeConfiguration,
  incarnationOf,
  isFormed,
  isJoint,
  isPriority,
  isRecord,
  MAX_ADDRESS_LENGTH,
  recordOf,
  withoutStaleRecords,
  withRecord,
} from "../data/configuration.ts";
import { findShortLists, findShortListsAfterReadmission } from "../additions/forming.ts";
import { Progress } from "../state/progress.ts";
import { majorityOf } from "../data/quorum.ts";
import type { ChangeResult, InvalidChangeReason } from "../data/ready.ts";
import { dismissLeaving } from "./replication.ts";
import type { Leader, Server } from "../state/server.ts";
import { mostUpToDateVoter } from "./transfer.ts";
import type { Configuration, NodeId } from "../data/types.ts";

/** One membership change; several can be made in one step. Thesis 4.1. */
export type MembershipChange =
  /**
   * Sends the log to a new server, without giving it a vote. `promotes`: it gets one as soon as it has caught up. Thesis
   * 4.2.1.
   */
  | {
      readonly type: "addLearner";
      readonly id: NodeId;
      readonly address?: string;
      readonly promotes?: boolean;
    }
  /** Gives a learner that has caught up a vote. */
  | { readonly type: "promote"; readonly id: NodeId }
  /** Turns a voter into a learner, which still receives the log. */
  | { readonly type: "demote"; readonly id: NodeId }
  /** Removes a server from the cluster. */
  | { readonly type: "remove"; readonly id: NodeId }
  /** Readmits a member that lost its store as a learner. A former voter is promoted when it has caught up. */
  | { readonly type: "readmit"; readonly id: NodeId; readonly incarnation: string }
  /** Sets the address of a member. */
  | { readonly type: "move"; readonly id: NodeId; readonly address: string }
  /** Sets the leadership priority of a member, from 0 to 100. Leadership is never offered to a member with priority 0. */
  | { readonly type: "prioritize"; readonly id: NodeId; readonly priority: number };

/** Membership changes and their conditions. */
export type ChangeRequest = {
  /** Applied together as one step; their order does not matter. */
  readonly changes: readonly MembershipChange[];
  /** Refuse the change unless this is the log index of the configuration in use. */
  readonly expectedIndex?: number;
  /** Apply the change even if the responding voters would be no majority afterwards, or a promoted learner lags. */
  readonly force?: boolean;
};

/** Appends the changed configuration to the log, or returns why the change is refused. Thesis 4.1, 4.3. */
export function proposeChange(server: Server, request: ChangeRequest): ChangeResult {
  const leader = server.role;
  if (leader.name !== "leader")
    return { accepted: false, reason: "notLeader", leaderId: server.leaderId };
  const refuse = (
    reason: Extract<ChangeResult, { accepted: false }>["reason"],
    id?: NodeId,
  ): ChangeResult => ({
    accepted: false,
    reason,
    leaderId: server.id,
    ...(id !== undefined && { id }),
  });
  const { index, configuration } = server.configurations.current;
  if (leader.transfer !== undefined) return refuse("transferring");
  // Until then, this leader does not know whether its predecessor's last change is committed.
  if (server.commitIndex < leader.firstOwnIndex) return refuse("notYetCommitted");
  if (index > server.commitIndex || isJoint(configuration)) return refuse("changeInProgress");
  if (request.expectedIndex !== undefined && request.expectedIndex !== index)
    return refuse("configurationChanged");
  const target = changed(configuration, request.changes, (id) =>
    lastIncarnationOf(server, leader, id),
  );
  if ("invalid" in target) return refuse(target.invalid, target.id);
  const isReadmission = request.changes.every(({ type }) => type === "readmit");
  const ids = (isReadmission ? findShortListsAfterReadmission : findShortLists)(server, target);
  if (ids.length > 0) return { accepted: false, reason: "listsTooFew", leaderId: server.id, ids };
  if (request.force !== true) {
    const lagging = target.voters.find((voter) => isLagging(server, leader, voter));
    if (lagging !== undefined) return refuse("notCaughtUp", lagging);
    if (!hasLiveMajority(server, leader, target)) return refuse("wouldLoseQuorum");
  }
  const next = firstStep(configuration, target);
  const twice = countedTwice(configuration, next);
  if (twice !== undefined) return refuse("readmitAlone", twice);
  const entry = appendConfiguration(server, leader, next);
  return { accepted: true, index: entry, term: server.term };
}

function lastIncarnationOf(server: Server, leader: Leader, id: NodeId): string | undefined {
  return id === server.id ? server.options.incarnation : leader.peers.get(id)?.incarnation;
}

/** True for a new voter that lacks many entries and would delay every commit. Thesis 4.2.1. */
function isLagging(server: Server, leader: Leader, voter: NodeId): boolean {
  const progress = leader.peers.get(voter);
  const isNew = !server.configuration.voters.includes(voter);
  // A server that is added and promoted in one request has no entries yet.
  return (
    isNew &&
    (progress?.matchIndex ?? 0) + server.options.limits.maxPromotionLag < server.log.lastIndex
  );
}

function hasLiveMajority(server: Server, leader: Leader, { voters }: Configuration): boolean {
  const isConnected = (peer: NodeId) =>
    isLive(server, leader, peer) && leader.peers.get(peer)?.isDisconnected !== true;
  return (
    voters.filter((voter) => voter === server.id || isConnected(voter)).length >= majorityOf(voters)
  );
}

/** Appends a configuration and uses it at once. Thesis 4.1. */
function appendConfiguration(server: Server, leader: Leader, configuration: Configuration): number {
  const index = server.log.lastIndex + 1;
  const data = encodeConfiguration(configuration);
  server.append([{ index, term: server.term, kind: "configuration", data }]);
  followConfiguration(server, leader);
  // The new majority may have stored more than the old one.
  advanceCommit(server, leader);
  return index;
}

/** Updates the leader's peers to the members of the configuration in use. Remaining members keep their progress. */
function followConfiguration(server: Server, leader: Leader): void {
  leader.lease.restart();
  const members = server.peers;
  for (const [peer, progress] of leader.peers) {
    const { mismatchedIncarnation } = progress;
    const isReadmitted =
      mismatchedIncarnation !== undefined &&
      incarnationOf(server.configuration, peer) === mismatchedIncarnation;
    if (isReadmitted || !members.includes(peer)) leader.peers.delete(peer);
    if (!members.includes(peer)) leader.leaving.set(peer, progress);
  }
  const beginning = {
    nextIndex: server.log.lastIndex,
    now: server.now,
    sinceRound: leader.reads.lastRound,
  };
  for (const peer of members) {
    if (!leader.peers.has(peer)) leader.peers.set(peer, new Progress(beginning));
    leader.leaving.delete(peer);
  }
}

/**
 * Completes a committed change; called once per turn. Leaves a committed joint configuration, and steps down if the committed
 * configuration does not contain this leader as a voter. Thesis 4.2.2, 4.3.
 */
export function concludeChange(server: Server, leader: Leader): void {
  const { index, configuration } = server.configurations.current;
  if (index > server.commitIndex) return;
  if (isJoint(configuration)) {
    // A predecessor's joint configuration counts as committed only after an entry of this leader's own term.
    if (server.commitIndex >= leader.firstOwnIndex)
      appendConfiguration(server, leader, withoutOutgoing(configuration));
    return;
  }
  dismissLeaving(server, leader);
  if (configuration.voters.includes(server.id)) return;
  const successor = mostUpToDateVoter(server, leader);
  if (successor !== undefined) server.send({ type: "timeoutNow", ...server.headerTo(successor) });
  server.stepDown(
    leader,
    "removed",
    `${server.id} is not a voter of the configuration at index ${index}`,
  );
}

/** Proposes the next change that is due; called once per turn. A refused change is proposed again later. */
export function maintainMembership(server: Server, leader: Leader): void {
  const { records = [] } = server.configuration;
  if (records.length === 0) return;
  // A readmission may have to wait for a promotion, so a refusal must not prevent the next change.
  for (const change of [dueReadmission(server, leader), duePromotion(server, leader)]) {
    if (change !== undefined && proposeChange(server, { changes: [change] }).accepted) return;
  }
}

function dueReadmission(server: Server, leader: Leader): MembershipChange | undefined {
  if (server.options.membership.readmission === "manual") return undefined;
  for (const [id, progress] of leader.peers) {
    const { mismatchedIncarnation: incarnation, replacedForMs } = progress;
    // Wait until the old incarnation has been silent for a while. If it still responds, two servers use the same id. If not, a
    // single delayed message from an earlier incarnation must not replace it.
    if (incarnation === undefined || replacedForMs < server.maxTimeoutMs) continue;
    if (!server.isResponsive(progress)) return { type: "readmit", id, incarnation };
  }
  return undefined;
}

function duePromotion(server: Server, leader: Leader): MembershipChange | undefined {
  const { records = [], learners } = server.configuration;
  const promised = records.filter(({ id, promotes }) => promotes === true && learners.includes(id));
  // `proposeChange` checks the lag.
  const live = promised.find(
    ({ id }) => leader.peers.get(id)?.mode === "replicate" && isLive(server, leader, id),
  );
  return live && { type: "promote", id: live.id };
}

/** True if the peer has responded with its current incarnation within the maximum election timeout. */
function isLive(server: Server, leader: Leader, id: NodeId): boolean {
  const progress = leader.peers.get(id);
  return progress !== undefined && progress.replacedForMs === 0 && server.isResponsive(progress);
}

type InvalidChange = { readonly invalid: InvalidChangeReason; readonly id: NodeId };

/**
 * The facts about a server that each change sets. Two changes of one request must not set the same one. Changes are applied in
 * the order of this table, so that the order in which they are listed does not matter.
 */
const factsOf: Readonly<Record<MembershipChange["type"], readonly string[]>> = {
  addLearner: ["presence", "address"],
  readmit: ["vote", "incarnation"],
  promote: ["vote"],
  demote: ["vote"],
  move: ["address"],
  prioritize: ["priority"],
  remove: ["presence", "vote", "incarnation", "address", "priority"],
};
const steps = Object.keys(factsOf);

/**
 * Returns the configuration after all of these changes, or the first invalid change and the reason. `lastIncarnation` returns the
 * incarnation with which a server last responded to the leader; undefined before its first response.
 */
export function changed(
  configuration: Configuration,
  changes: readonly MembershipChange[],
  lastIncarnation: (id: NodeId) => string | undefined = () => undefined,
): Configuration | InvalidChange {
  const sorted = changes.toSorted(
    (a, b) => steps.indexOf(a.type) - steps.indexOf(b.type) || (a.id < b.id ? -1 : 1),
  );
  const contradicted = sorted.find((change, position) =>
    sorted.some((other, place) => place !== position && contradicts(change, other)),
  );
  if (contradicted !== undefined) return { invalid: "contradictory", id: contradicted.id };
  let result = configuration;
  for (const change of sorted) {
    const incarnation = incarnationOf(result, change.id) ?? lastIncarnation(change.id);
    const next = whyUnreadable(change) ?? applied(result, change, incarnation);
    if (typeof next === "string") return { invalid: next, id: change.id };
    result = next;
  }
  const last = sorted.at(-1);
  return result.voters.length === 0 && last !== undefined
    ? { invalid: "noVotersLeft", id: last.id }
    : result;
}

function contradicts(one: MembershipChange, other: MembershipChange): boolean {
  return (
    one.id === other.id && factsOf[one.type].some((fact) => factsOf[other.type].includes(fact))
  );
}

/** Returns why no server could read a configuration with the values of this change. */
function whyUnreadable(change: MembershipChange): InvalidChangeReason | undefined {
  const address = "address" in change ? change.address : undefined;
  if (typeof address === "string" && address.length > MAX_ADDRESS_LENGTH) return "addressTooLong";
  if (change.type === "prioritize" && !isPriority(change.priority)) return "notAPriority";
  return isRecord(change) ? undefined : "malformed";
}

/** Returns the configuration after a change, or why it is invalid. `incarnation` is the one that is known for its server so far. */
function applied(
  configuration: Configuration,
  change: MembershipChange,
  incarnation: string | undefined,
): Configuration | InvalidChangeReason {
  const { id } = change;
  const isVoter = configuration.voters.includes(id);
  const isLearner = configuration.learners.includes(id);
  const isMember = isVoter || isLearner;
  switch (change.type) {
    case "addLearner": {
      if (isMember) return "alreadyMember";
      const promotes = change.promotes === true || undefined;
      return withRecord(moved(configuration, id, "learners"), {
        id,
        address: change.address,
        promotes,
      });
    }
    case "promote":
      if (!isLearner) return "notALearner";
      // Without a known incarnation, votes from any incarnation would count for this voter, even after it lost its disk.
      if (isFormed(configuration) && incarnation === undefined) return "noContactYet";
      return withRecord(moved(configuration, id, "voters"), {
        id,
        incarnation,
        promotes: undefined,
      });
    case "demote":
      return isVoter ? moved(configuration, id, "learners") : "notAVoter";
    case "remove":
      return isMember ? withoutStaleRecords(moved(configuration, id, undefined)) : "unknownServer";
    case "readmit": {
      if (!isMember) return "unknownServer";
      if (incarnationOf(configuration, id) === change.incarnation) return "alreadyMember";
      const promotes = isVoter || recordOf(configuration, id)?.promotes;
      return withRecord(moved(configuration, id, "learners"), {
        id,
        incarnation: change.incarnation,
        promotes,
      });
    }
    case "move":
      return isMember
        ? withRecord(configuration, { id, address: change.address })
        : "unknownServer";
    case "prioritize":
      if (!isMember) return "unknownServer";
      return withRecord(configuration, {
        id,
        priority: change.priority === 0 ? undefined : change.priority,
      });
  }
}

/** Returns the configuration with `id` only in the list `to`, or in neither list if `to` is undefined. */
function moved(
  configuration: Configuration,
  id: NodeId,
  to: "voters" | "learners" | undefined,
): Configuration {
  const voters = configuration.voters.filter((voter) => voter !== id);
  const learners = configuration.learners.filter((learner) => learner !== id);
  if (to === "voters") voters.push(id);
  if (to === "learners") learners.push(id);
  return { ...configuration, voters, learners };
}

/**
 * Returns the first step from one configuration to another. If at most one voter is added or removed, old and new majorities
 * overlap, so the new configuration is used at once (thesis 4.1). Otherwise a joint configuration comes first (thesis 4.3).
 */
export function firstStep(from: Configuration, to: Configuration): Configuration {
  const added = to.voters.filter((voter) => !from.voters.includes(voter));
  const removed = from.voters.filter((voter) => !to.voters.includes(voter));
  if (added.length + removed.length <= 1) return to;
  // Outgoing voters still count, so the joint configuration keeps their incarnations.
  const leaving = (from.records ?? []).filter(
    ({ id }) => removed.includes(id) && recordOf(to, id) === undefined,
  );
  const records = [...(to.records ?? []), ...leaving];
  return { ...to, outgoing: from.voters, ...(records.length > 0 && { records }) };
}

/**
 * Returns a voter whose incarnation would differ between the two halves of a joint configuration. Its change must be made
 * separately.
 */
function countedTwice(from: Configuration, step: Configuration): NodeId | undefined {
  if (!isJoint(step)) return undefined;
  return from.voters.find((id) => incarnationOf(from, id) !== incarnationOf(step, id));
}

/** Returns the configuration that follows a joint one. Thesis 4.3. */
export function withoutOutgoing({
  outgoing: _left,
  ...configuration
}: Configuration): Configuration {
  return withoutStaleRecords(configuration);
}
