// Proposes the membership changes chosen by policy.ts while this node is the leader.
//
// It doesn't set a timer of its own. A leader already runs a turn for every heartbeat, so this adds
// no extra wake-ups to an idle cluster.

import type { ChangeResult, MembershipChange, NodeId } from "@quorate/core";
import { isJoint } from "@quorate/core/internal";
import { type Introduction, isSameList, type Leaving } from "../announcements/announcement.ts";
import {
  checkPeers,
  clusterView,
  contactOf,
  leaderAnnouncement,
  type LocalNode,
} from "./cluster-view.ts";
import type { Departure } from "./departure.ts";
import {
  areVotersHealthy,
  isNeeded,
  lacksVoters,
  learnerChanges,
  voteChanges,
  voterTarget,
} from "./policy.ts";
import { ReadyLearners } from "./ready-learners.ts";

/**
 * The minimum interval between checks for membership changes. A busy leader runs thousands of turns
 * a second, which is too often to check on every one.
 */
const PAUSE_MS = 25;

export class AutomaticChanges {
  readonly #node: LocalNode;
  readonly #departure: Pick<Departure, "leaving">;
  readonly #readyLearners: ReadyLearners;
  #dueAtMs = Number.NEGATIVE_INFINITY;
  #leavingIds: readonly NodeId[] = [];
  #listingTooFew: readonly NodeId[] = [];
  /**
   * Learners whose promotion has been rejected with `listsTooFew` since the voters last changed.
   */
  readonly #blockedLearners = new Set<NodeId>();
  #voterTarget: number | undefined;

  constructor(node: LocalNode, departure: Pick<Departure, "leaving">) {
    this.#node = node;
    this.#departure = departure;
    this.#readyLearners = new ReadyLearners(node);
  }

  /**
   * The members that are blocking a change of voters because their options don't list a majority of
   * the voters.
   */
  get listingTooFew(): readonly NodeId[] {
    return this.#listingTooFew;
  }

  get desiredVoters(): number | undefined {
    return this.#voterTarget ?? this.#node.voters;
  }

  /**
   * True if this node is a learner and its leader hasn't yet confirmed that every voter is
   * responding and none is leaving.
   */
  get isAwaitingVoters(): boolean {
    const { raft, voters, run } = this.#node;
    const { learners } = raft.latestConfiguration.configuration;
    if (voters === undefined || !learners.includes(raft.options.id)) {
      return false;
    }
    const announcement = leaderAnnouncement(this.#node);
    const isConfirmed = announcement?.readyRuns?.includes(run) === true;
    return announcement === undefined || (announcement.voters !== undefined && !isConfirmed);
  }

  /** Returns the announcement fields that relate to joining and leaving the cluster. */
  introduction(): Pick<Introduction, "voters" | "leaving" | "readyRuns"> {
    const { voters } = this.#node;
    return { voters, leaving: this.#departure.leaving, readyRuns: this.#readyLearners.runs };
  }

  /**
   * Returns a leaving peer's current shutdown step if that step is complete, or undefined if the
   * peer has to keep waiting.
   */
  released(id: NodeId, nowMs: number): Leaving | undefined {
    const { raft, voters } = this.#node;
    const leaving = contactOf(this.#node, id)?.announcement.leaving;
    if (leaving === undefined || !raft.isLeader) {
      return undefined;
    }
    if (voters === undefined) {
      return leaving;
    }
    // Don't release the peer until the configuration has committed. The change may still need the
    // peer's vote, or the next leader may undo it.
    if (!this.#isConfigurationCommitted()) {
      return undefined;
    }
    const view = clusterView(this.#node, this.#departure.leaving, nowMs);
    const member = view.followers.find((each) => each.id === id);
    return member !== undefined && isNeeded(member, view) ? undefined : leaving;
  }

  /** Returns true if {@link tick} would check for membership changes now. */
  isDue(nowMs: number): boolean {
    return this.#node.voters !== undefined && nowMs >= this.#dueAtMs;
  }

  /** Forces the next {@link tick} to check for membership changes. */
  checkAtNextTick(): void {
    this.#dueAtMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Proposes any membership change that's due. Returns true if `readyRuns` or `listingTooFew` has
   * changed.
   */
  tick(nowMs: number): boolean {
    if (!this.isDue(nowMs)) return false;
    const readyRuns = this.#readyLearners.runs;
    const listedTooFew = this.#listingTooFew;
    this.#noteDepartures(nowMs);
    this.#dueAtMs = nowMs + PAUSE_MS;
    if (!this.#node.raft.isLeader) {
      this.#readyLearners.clear();
      this.#listingTooFew = [];
      this.#voterTarget = undefined;
    } else if (this.#isConfigurationCommitted()) {
      this.#propose(nowMs);
    } else {
      this.checkAtNextTick();
    }
    // Check on every turn just after `checkPeers`. Otherwise we wouldn't notice the responses until
    // the next heartbeat.
    if (nowMs < this.#node.checkedAtMs + PAUSE_MS) {
      this.checkAtNextTick();
    }
    const areSameReady = isSameList(readyRuns, this.#readyLearners.runs);
    return !areSameReady || !isSameList(listedTooFew, this.#listingTooFew);
  }

  /**
   * Checks on all peers when a node starts to leave, so that its vote isn't given to a learner that
   * has crashed.
   */
  #noteDepartures(nowMs: number): void {
    const known = this.#leavingIds;
    const leaving = this.#node.contacts.filter(
      ({ announcement }) => announcement.leaving !== undefined,
    );
    this.#leavingIds = leaving.map(({ nodeId }) => nodeId);
    if (this.#leavingIds.some((id) => !known.includes(id))) {
      checkPeers(this.#node, nowMs);
    }
  }

  #propose(nowMs: number): void {
    const { raft } = this.#node;
    const view = clusterView(this.#node, this.#departure.leaving, nowMs);
    this.#voterTarget = voterTarget(view);
    const changesOfVotes = voteChanges(view, this.#blockedLearners);
    const hasVoteChanges = changesOfVotes.length > 0;
    const result = hasVoteChanges ? this.#proposeVotes(changesOfVotes) : undefined;
    const isBlocked = result?.accepted === false && result.reason === "listsTooFew";
    this.#listingTooFew = isBlocked ? (result.ids ?? []) : [];
    // Treat a blocked change as complete to avoid a deadlock. Unblocking it means restarting a node
    // with a longer list, but a rolling deploy won't restart that node until the learners are
    // ready.
    const isComplete = isBlocked || (!hasVoteChanges && !lacksVoters(view));
    if (isComplete && areVotersHealthy(view)) {
      this.#readyLearners.update(view, nowMs);
    } else {
      this.#readyLearners.clear();
    }
    const changesOfLearners = learnerChanges(view);
    if (result?.accepted !== true && changesOfLearners.length > 0) {
      raft.proposeConfiguration({ changes: changesOfLearners });
    }
  }

  /**
   * Proposes a change of voters. Returns undefined while a pair's second voter is still waiting for
   * a ticket.
   */
  #proposeVotes(changes: readonly MembershipChange[]): ChangeResult | undefined {
    const { raft } = this.#node;
    const promoted = changes.filter(({ type }) => type === "promote").map(({ id }) => id);
    if (changes.length === 1 && !promoted.every((id) => raft.requestPromotionTicket(id))) {
      return undefined;
    }
    const result = raft.proposeConfiguration({ changes });
    if (result.accepted) {
      this.#blockedLearners.clear();
    } else if (result.reason === "listsTooFew") {
      for (const id of promoted) this.#blockedLearners.add(id);
    }
    return result;
  }

  #isConfigurationCommitted(): boolean {
    const { configuration, configurationIndex, commitIndex } = this.#node.raft.status();
    return configurationIndex <= commitIndex && !isJoint(configuration);
  }
}
