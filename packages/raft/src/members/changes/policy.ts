// The rules by which a leader with the option `voters` adds, promotes, demotes and removes members.
//
// The rules are pure functions of the leader's status and of the announcements. So a node joins or
// leaves without sending a request, and a new leader continues where its predecessor stopped. The
// core still checks that each change is safe (thesis chapter 4).

import type { MembershipChange, NodeId } from "@quorate/core";
import type { Leaving } from "../announcements/announcement.ts";

/** A leader's view of one member, which may be the leader itself. */
export type MemberView = {
  readonly id: NodeId;
  readonly isVoter: boolean;
  /** The member's own option `voters`. */
  readonly voters: number | undefined;
  readonly leaving: Leaving | undefined;
  /** How long a response has been overdue. The pauses between idle heartbeats do not count. */
  readonly silentMs: number;
  /** The time since the member's last response, including the pauses between idle heartbeats. */
  readonly lastContactMs: number;
  /** True if the member has acknowledged entries, and `silentMs` is below `contactTimeoutMs`. */
  readonly responds: boolean;
  /** True if the member responds, has the latest configuration, and lacks only a few entries. */
  readonly isCaughtUp: boolean;
};

export type ClusterView = {
  readonly leader: MemberView;
  /** All other members, sorted by their logs, longest first. */
  readonly followers: readonly MemberView[];
  /** The running nodes of this cluster that are not members and are not leaving. */
  readonly joiners: readonly { readonly id: NodeId; readonly address?: string }[];
  /** The leader's election timeout. It grows on an overloaded machine. */
  readonly contactTimeoutMs: number;
  /** The leader's option `witness`. */
  readonly hasWitness?: boolean;
};

/**
 * A voter that is silent for this long is replaced by a learner. The time is short, because a
 * second crash before the replacement would end the majority, and a needless replacement is
 * harmless.
 */
const MIN_VOTER_SILENCE_MS = 2000;
/** A learner that is silent for this long is removed. */
const LEARNER_SILENCE_MS = 30_000;

/**
 * Returns the promotions and demotions that are due, as one change. It ranks the members, and gives
 * the votes to the first of them. A `blocked` learner must not hold up the others.
 */
export function voteChanges(
  view: ClusterView,
  blocked: ReadonlySet<NodeId> = new Set(),
): readonly MembershipChange[] {
  const { leader, followers } = view;
  const voters = followers.filter(({ isVoter }) => isVoter);
  const learners = followers
    .filter(({ isVoter }) => !isVoter)
    .toSorted((one, other) => Number(blocked.has(one.id)) - Number(blocked.has(other.id)));
  const leavingOrSilent = voters.filter((voter) => !stays(voter, view));
  // A leaving or silent voter ranks last, but keeps its vote until a learner can take it. Otherwise
  // a shutdown of all nodes would leave a single voter, and the loss of that one disk would end
  // the cluster.
  const ranking = [
    leader,
    ...voters.filter((voter) => stays(voter, view)),
    ...learners.filter((learner) => stays(learner, view) && learner.isCaughtUp),
    ...leavingOrSilent.toSorted((one, other) => one.silentMs - other.silentMs),
  ];
  // Suppose that a growing cluster has the voters A and B, and B is leaving. If B kept its vote, A
  // would have no majority afterwards. So the last of an even number of voters is demoted, which
  // does not reduce the failures that the cluster tolerates.
  const target = voterTarget(view);
  const dropsLast =
    leavingOrSilent.length > 0 && ranking.length < target && ranking.length % 2 === 0;
  // One of a pair gives up its vote before it stops, so that a deploy does not need the witness.
  // A learner gets that vote in a later step, because only that step can bring a ticket.
  const isPair = view.hasWitness === true && target === 2 && voters.length === 1;
  const leavesPair = isPair && voters[0]?.leaving !== undefined;
  const usual = dropsLast ? ranking.length - 1 : target;
  const wanted = leavesPair ? 1 : usual;
  // A leader never demotes itself, because it would stop before the next leader has its entries.
  // It transfers the leadership first, and needs a second voter for that.
  const votes = Math.max(wanted, leader.leaving === undefined ? 1 : 2);
  const promoted = ranking.slice(0, votes).filter(({ isVoter }) => !isVoter);
  const demoted = ranking.slice(votes).filter(({ isVoter }) => isVoter);
  return [
    ...promoted.map(({ id }) => ({ type: "promote", id }) as const),
    ...demoted.map(({ id }) => ({ type: "demote", id }) as const),
  ];
}

/** Returns the additions and removals of learners that are due, as one change. */
export function learnerChanges(view: ClusterView): readonly MembershipChange[] {
  const silenceMs = Math.max(LEARNER_SILENCE_MS, view.contactTimeoutMs);
  const learners = view.followers.filter(({ isVoter }) => !isVoter);
  const gone = learners.filter(
    ({ leaving, silentMs }) => leaving === "cluster" || silentMs >= silenceMs,
  );
  return [
    ...view.joiners.map((joiner) => ({ type: "addLearner", ...joiner }) as const),
    ...gone.map(({ id }) => ({ type: "remove", id }) as const),
  ];
}

/** True if a leaving member must keep running. */
export function isNeeded(member: MemberView, view: ClusterView): boolean {
  const members = membersOf(view);
  const staying = members.filter((each) => stays(each, view));
  if (staying.length + view.joiners.length === 0) {
    return false;
  }
  // A learner stays until it is removed. Otherwise a new leader that has missed its announcement
  // could promote it after it has stopped.
  if (!member.isVoter) {
    return member.leaving === "cluster";
  }
  const hasReplacement = view.joiners.length > 0 || staying.some(({ isVoter }) => !isVoter);
  const voters = members.filter(({ isVoter }) => isVoter);
  const remaining = staying.filter(({ isVoter, isCaughtUp }) => isVoter && isCaughtUp);
  return hasReplacement || 2 * remaining.length <= voters.length;
}

/**
 * True if all voters respond and none is leaving. Only then may a deploy stop its next node.
 *
 * This is stricter than `stays`, because a voter that has only just fallen silent may have crashed.
 */
export function areVotersHealthy(view: ClusterView): boolean {
  const voters = membersOf(view).filter(({ isVoter }) => isVoter);
  return voters.every(({ leaving, responds }) => leaving === undefined && responds);
}

/** True if the next learner that catches up gets a vote. */
export function lacksVoters(view: ClusterView): boolean {
  return voterCount(view) < voterTarget(view);
}

/**
 * Returns the number of voters to aim for. It changes only if all staying members want more voters,
 * or all want fewer.
 *
 * Suppose that a rolling deploy changes `voters` from 3 to 5. If only the leader's value counted,
 * each election between old and new nodes would reverse the previous change.
 */
export function voterTarget(view: ClusterView): number {
  const staying = membersOf(view).filter((member) => stays(member, view));
  const wanted = staying.flatMap(({ voters }) => voters ?? []);
  if (wanted.length === 0) {
    return voterCount(view);
  }
  const atLeast = Math.max(voterCount(view), Math.min(...wanted));
  return Math.min(atLeast, Math.max(...wanted));
}

function voterCount(view: ClusterView): number {
  return membersOf(view).filter(({ isVoter }) => isVoter).length;
}

/** True if a member is neither leaving nor silent. */
function stays({ leaving, silentMs }: MemberView, { contactTimeoutMs }: ClusterView): boolean {
  return leaving === undefined && silentMs < Math.max(MIN_VOTER_SILENCE_MS, contactTimeoutMs);
}

function membersOf({ leader, followers }: ClusterView): readonly MemberView[] {
  return [leader, ...followers];
}
