// Proposes the membership changes that policy.ts decides on, while this node leads.
//
// It sets no timer. A leader has a turn for each heartbeat anyway, so an idle cluster does not wake
// up more often for this.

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

/** The time between two searches for due changes. A busy leader has thousands of turns a second. */
const PAUSE_MS = 25;

export class AutomaticChanges {
  readonly #node: LocalNode;
  readonly #departure: Pick<Departure, "leaving">;
  readonly #readyLearners: ReadyLearners;
  #dueAtMs = Number.NEGATIVE_INFINITY;
  #leavingIds: readonly NodeId[] = [];
  #listingTooFew: readonly NodeId[] = [];
  /** The learners whose promotion such a list has prevented since the last change of votes. */
  readonly #blockedLearners = new Set<NodeId>();
  #voterTarget: number | undefined;

  constructor(node: LocalNode, departure: Pick<Departure, "leaving">) {
    this.#node = node;
    this.#departure = departure;
    this.#readyLearners = new ReadyLearners(node);
  }

  /** The members whose options list no majority of the voters, and so block a change of voters. */
  get listingTooFew(): readonly NodeId[] {
    return this.#listingTooFew;
  }

  get desiredVoters(): number | undefined {
    return this.#voterTarget ?? this.#node.voters;
  }

  /** True on a learner until its leader reports that all voters respond and none is leaving. */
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

  /** The fields of this node's announcements that concern joining and leaving. */
  introduction(): Pick<Introduction, "voters" | "leaving" | "readyRuns"> {
    const { voters } = this.#node;
    return { voters, leaving: this.#departure.leaving, readyRuns: this.#readyLearners.runs };
  }

  /** Returns the step of a peer's departure once the peer need not wait for that step. */
  released(id: NodeId, nowMs: number): Leaving | undefined {
    const { raft, voters } = this.#node;
    const leaving = contactOf(this.#node, id)?.announcement.leaving;
    if (leaving === undefined || !raft.isLeader) {
      return undefined;
    }
    if (voters === undefined) {
      return leaving;
    }
    // An uncommitted change may still need the peer's vote, or the next leader may undo it.
    if (!this.#isConfigurationCommitted()) {
      return undefined;
    }
    const view = clusterView(this.#node, this.#departure.leaving, nowMs);
    const member = view.followers.find((each) => each.id === id);
    return member !== undefined && isNeeded(member, view) ? undefined : leaving;
  }

  /** Makes the next call of {@link tick} look for changes. */
  checkAtNextTick(): void {
    this.#dueAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Proposes the due change. Returns true if `readyRuns` or `listingTooFew` has changed. */
  tick(nowMs: number): boolean {
    if (this.#node.voters === undefined || nowMs < this.#dueAtMs) {
      return false;
    }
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
    // Right after `checkPeers`, look in every turn. Otherwise the responses would be noticed only
    // at the next heartbeat.
    if (nowMs < this.#node.checkedAtMs + PAUSE_MS) {
      this.checkAtNextTick();
    }
    const areSameReady = isSameList(readyRuns, this.#readyLearners.runs);
    return !areSameReady || !isSameList(listedTooFew, this.#listingTooFew);
  }

  /** Checks all peers when a departure begins, so that no vote goes to a crashed learner. */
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
    // A blocked change counts as complete. It is unblocked by restarting a node with a longer
    // list, and a deploy restarts that node only after the learners are ready.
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

  /** Returns undefined while the second voter of a pair waits for its ticket. */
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
