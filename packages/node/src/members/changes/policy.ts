// The rules by which a leader with the option `voters` changes the members. They are pure functions
// of its status and of the hellos, so joining and leaving need no request, and a new leader
// continues the work of its predecessor. The core still checks each change (thesis chapter 4).

import type { MembershipChange, NodeId } from "@quorate/core";
import type { Leaving } from "../hellos/hello.ts";

/** A leader's view of one member, which may be the leader itself. */
export type MemberView = {
  readonly id: NodeId;
  readonly isVoter: boolean;
  /** The member's own option `voters`. */
  readonly voters: number | undefined;
  readonly leaving: Leaving | undefined;
  /** For how long a response has been missing. The pauses of an idle leader do not count. */
  readonly silentMs: number;
  /** The time since its last response, including those pauses. */
  readonly lastContactMs: number;
  /** True if it has responded to this leader, and has not missed a response since. */
  readonly responds: boolean;
  /** True if it responds now, has the latest configuration, and lacks few entries. */
  readonly isCaughtUp: boolean;
};

export type ClusterView = {
  readonly leader: MemberView;
  /** All other members. Those with the longest log come first. */
  readonly followers: readonly MemberView[];
  /** The running nodes of this cluster that are not members, and do not leave. */
  readonly joiners: readonly { readonly id: NodeId; readonly address?: string }[];
  /** The leader's election timeout. It grows on an overloaded machine. */
  readonly contactTimeoutMs: number;
};

/** A longer time would let a second crash end the majority. A needless swap is harmless. */
const VOTER_SILENCE_MS = 2000;
const LEARNER_SILENCE_MS = 30_000;

/** Returns the promotions and demotions that are due, as one change. */
export function voteChanges(view: ClusterView): readonly MembershipChange[] {
  const { leader, followers } = view;
  const voters = followers.filter(({ isVoter }) => isVoter);
  const learners = followers.filter(({ isVoter }) => !isVoter);
  const unfit = voters.filter((voter) => !stays(voter, view));
  // A voter that leaves or is silent keeps its vote until a learner takes it. Otherwise a shutdown
  // would leave one voter, and the loss of that one disk would end the cluster.
  const ranking = [
    leader,
    ...voters.filter((voter) => stays(voter, view)),
    ...learners.filter((learner) => stays(learner, view) && learner.isCaughtUp),
    ...unfit.toSorted((one, other) => one.silentMs - other.silentMs),
  ];
  // While a cluster grows, a departure could leave one voter of two, which is no majority. Without
  // the last of an even number of voters, a cluster tolerates as many failures as before.
  const target = voterTarget(view);
  const dropsLast = unfit.length > 0 && ranking.length < target && ranking.length % 2 === 0;
  const wanted = dropsLast ? ranking.length - 1 : target;
  // A leader that demoted itself would stop before its successor has its last entries. So it
  // transfers the leadership first, and needs a second voter for that.
  const seats = Math.max(wanted, leader.leaving === undefined ? 1 : 2);
  const promoted = ranking.slice(0, seats).filter(({ isVoter }) => !isVoter);
  const demoted = ranking.slice(seats).filter(({ isVoter }) => isVoter);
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

/** True if a leaving member must go on running. */
export function isNeeded(member: MemberView, view: ClusterView): boolean {
  const members = membersOf(view);
  const staying = members.filter((each) => stays(each, view));
  if (staying.length + view.joiners.length === 0) {
    return false;
  }
  // Until its removal, a new leader that has missed its hello could promote it.
  if (!member.isVoter) {
    return member.leaving === "cluster";
  }
  const hasSuccessor = view.joiners.length > 0 || staying.some(({ isVoter }) => !isVoter);
  const voters = members.filter(({ isVoter }) => isVoter);
  const remaining = staying.filter(({ isVoter, isCaughtUp }) => isVoter && isCaughtUp);
  return hasSuccessor || 2 * remaining.length <= voters.length;
}

/**
 * True if all voters respond and none leaves. Only then may a deploy stop its next instance. A
 * voter that has been silent for less than 2 s may be dead too, so it does not count.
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
 * or all want fewer. If the leader's own value counted, each election during a rolling change of
 * that value would reverse the previous change.
 */
function voterTarget(view: ClusterView): number {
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

function stays({ leaving, silentMs }: MemberView, { contactTimeoutMs }: ClusterView): boolean {
  return leaving === undefined && silentMs < Math.max(VOTER_SILENCE_MS, contactTimeoutMs);
}

function membersOf({ leader, followers }: ClusterView): readonly MemberView[] {
  return [leader, ...followers];
}
