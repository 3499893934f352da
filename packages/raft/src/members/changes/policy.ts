// The rules that a leader with the `voters` option follows to add, promote, demote and remove
// members.
//
// They're pure functions of the leader's status and its peers' announcements, so a node can join or
// leave without sending a request, and a new leader simply picks up where the previous one left
// off. The core still checks that each change is safe (thesis chapter 4).

import type { MembershipChange, NodeId } from "@quorate/core";
import type { Leaving } from "../announcements/announcement.ts";

/** A leader's view of one member, which may be the leader itself. */
export type MemberView = {
  readonly id: NodeId;
  readonly isVoter: boolean;
  /** The member's own `voters` option. */
  readonly voters: number | undefined;
  readonly leaving: Leaving | undefined;
  /** False if this process has never heard from the member. */
  readonly isKnown: boolean;
  /** How long a response has been overdue, not counting the gaps between idle heartbeats. */
  readonly silentMs: number;
  /** The time since the member last responded, including the gaps between idle heartbeats. */
  readonly lastContactMs: number;
  /** True if the member has acknowledged entries and `silentMs` is less than `contactTimeoutMs`. */
  readonly responds: boolean;
  /**
   * True if the member is responding, has the latest configuration and is at most a few entries
   * behind.
   */
  readonly isCaughtUp: boolean;
};

export type ClusterView = {
  readonly leader: MemberView;
  /** All the other members, with the most up-to-date log first. */
  readonly followers: readonly MemberView[];
  /**
   * Running nodes that belong to this cluster but aren't members, excluding any that are leaving.
   */
  readonly joiners: readonly { readonly id: NodeId; readonly address?: string }[];
  /** The leader's election timeout, which increases when the host is overloaded. */
  readonly contactTimeoutMs: number;
  /** The leader's `witness` option. */
  readonly hasWitness?: boolean;
};

/**
 * How long a voter can be silent before a learner replaces it. This is deliberately short, because
 * a second crash before the replacement would cost the cluster its majority, whereas an unnecessary
 * replacement is harmless.
 */
const MIN_VOTER_SILENCE_MS = 2000;
/** How long a learner can be silent before it's removed. */
const LEARNER_SILENCE_MS = 30_000;

/**
 * Returns the promotions and demotions that are due, to be proposed as a single change. Members are
 * ranked, and those at the top become the voters. Learners in `blocked` rank below the other
 * learners so that they don't hold them up.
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
  // A leaving or silent voter ranks last, but keeps its vote until a learner can take over.
  // Otherwise shutting down every node would leave a single voter, and losing that one disk would
  // destroy the cluster.
  const ranking = [
    leader,
    ...voters.filter((voter) => stays(voter, view)),
    ...learners.filter((learner) => stays(learner, view) && learner.isCaughtUp),
    ...leavingOrSilent.toSorted((one, other) => one.silentMs - other.silentMs),
  ];
  // Suppose a growing cluster has voters A and B, and B is leaving. If B kept its vote, A would be
  // left without a majority. So when there's an even number of voters, demote the lowest-ranked
  // one, which doesn't reduce the cluster's fault tolerance.
  const target = voterTarget(view);
  const dropsLast =
    leavingOrSilent.length > 0 && ranking.length < target && ranking.length % 2 === 0;
  // In a pair, a voter gives up its vote before stopping so that a deploy doesn't depend on the
  // witness. A learner is promoted in a separate step, because that's the only kind of change that
  // can add a ticket.
  const isPair = view.hasWitness === true && target === 2 && voters.length === 1;
  const leavesPair = isPair && voters[0]?.leaving !== undefined;
  const usual = dropsLast ? ranking.length - 1 : target;
  const wanted = leavesPair ? 1 : usual;
  // A leader never demotes itself, because it would stop before the next leader had its entries. It
  // transfers leadership first, which requires a second voter.
  const votes = Math.max(wanted, leader.leaving === undefined ? 1 : 2);
  const promoted = ranking.slice(0, votes).filter(({ isVoter }) => !isVoter);
  const demoted = ranking.slice(votes).filter(({ isVoter }) => isVoter);
  return [
    ...promoted.map(({ id }) => ({ type: "promote", id }) as const),
    ...demoted.map(({ id }) => ({ type: "demote", id }) as const),
  ];
}

/** Returns the learner additions and removals that are due, to be proposed as a single change. */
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

/** Returns true if the cluster still needs a leaving member to keep running. */
export function isNeeded(member: MemberView, view: ClusterView): boolean {
  const members = membersOf(view);
  const staying = members.filter((each) => stays(each, view) && (each.isVoter || each.isKnown));
  if (staying.length + view.joiners.length === 0) {
    return false;
  }
  // Keep a learner running until it has been removed. Otherwise a new leader that missed its
  // announcement could promote it after it has stopped.
  if (!member.isVoter) {
    return member.leaving === "cluster";
  }
  const hasReplacement = view.joiners.length > 0 || staying.some(({ isVoter }) => !isVoter);
  const voters = members.filter(({ isVoter }) => isVoter);
  const remaining = staying.filter(({ isVoter, isCaughtUp }) => isVoter && isCaughtUp);
  return hasReplacement || 2 * remaining.length <= voters.length;
}

/**
 * Returns true if every voter is responding and none is leaving, which is when it's safe for a
 * rolling deploy to stop its next node.
 *
 * This is stricter than `stays`, because a voter that has only just gone silent may have crashed.
 */
export function areVotersHealthy(view: ClusterView): boolean {
  const voters = membersOf(view).filter(({ isVoter }) => isVoter);
  return voters.every(({ leaving, responds }) => leaving === undefined && responds);
}

/**
 * Returns true if the cluster is short of voters, so the next learner to catch up will be promoted.
 */
export function lacksVoters(view: ClusterView): boolean {
  return voterCount(view) < voterTarget(view);
}

/**
 * Returns the number of voters to aim for. It only changes if all the remaining members want more
 * voters, or all of them want fewer.
 *
 * Suppose a rolling deploy changes `voters` from 3 to 5. If only the leader's value counted, the
 * change would be reversed every time leadership moved between old and new nodes.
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

/** Returns true if a member is neither leaving nor silent. */
function stays({ leaving, silentMs }: MemberView, { contactTimeoutMs }: ClusterView): boolean {
  return leaving === undefined && silentMs < Math.max(MIN_VOTER_SILENCE_MS, contactTimeoutMs);
}

function membersOf({ leader, followers }: ClusterView): readonly MemberView[] {
  return [leader, ...followers];
}
