// Lets a node shut down gracefully, without costing the cluster its majority or causing a long
// election.
//
// The node announces that it's leaving and transfers leadership if it's the leader. With the
// `voters` option, it then waits for the leader to confirm that its vote is no longer needed. It
// doesn't wait if there's no node to replace it, for example when every member is leaving. The
// caller is responsible for the timeout.

import type { NodeId, RaftStatus } from "@quorate/core";
import { votersOf } from "@quorate/core/internal";
import type { Loop } from "../../loop/loop.ts";
import type { Leaving } from "../announcements/announcement.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import {
  checkPeers,
  clusterView,
  contactOf,
  joinersOf,
  leaderAnnouncement,
  type LocalNode,
} from "./cluster-view.ts";
import { isNeeded } from "./policy.ts";

/**
 * How many election timeouts a leaving node waits when there's no leader, in case an election needs
 * its vote. After that, it assumes that the majority is gone.
 */
const TIMEOUTS_WITHOUT_LEADER = 3;
/**
 * How long to wait before retrying when every leadership transfer has failed and the cluster still
 * needs this leader.
 */
const RETRY_TRANSFERS_MS = 1000;
/** A routine handover takes less time than this, so it doesn't log anything. */
const REPORT_AFTER_MS = 1000;

export class Departure {
  readonly #node: LocalNode;
  readonly #peers: PeerRegistry;
  readonly #loop: Pick<Loop, "publish">;
  #leaving: Leaving | undefined;
  #reportAtMs = Number.POSITIVE_INFINITY;
  #waiting: (() => void)[] = [];
  /** The index of the last entry that this node appended as leader while it was leaving. */
  #ledUntilIndex: number | undefined;
  /**
   * The term in which we last tried to transfer leadership to each voter. A failed transfer pauses
   * writes, so each voter is normally only tried once per term.
   */
  readonly #transferTerms = new Map<NodeId, number>();
  #lastTransferAtMs = Number.NEGATIVE_INFINITY;

  constructor(node: LocalNode, peers: PeerRegistry, loop: Pick<Loop, "publish">) {
    this.#node = node;
    this.#peers = peers;
    this.#loop = loop;
  }

  get leaving(): Leaving | undefined {
    return this.#leaving;
  }

  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /**
   * Starts a shutdown step and resolves when it's complete. A node never goes back to an earlier
   * step.
   */
  begin(step: Leaving, nowMs: number): Promise<void> {
    checkPeers(this.#node, nowMs);
    this.#leaving = this.#leaving === "cluster" ? "cluster" : step;
    this.#reportAtMs = nowMs + REPORT_AFTER_MS;
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Resolves every pending promise returned by `begin`. */
  end(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) {
      resolve();
    }
  }

  /** Advances the shutdown on every turn. `leaderlessMs` is 0 while there's a known leader. */
  tick(leaderlessMs: number, nowMs: number): void {
    if (this.#leaving === undefined) {
      return;
    }
    const status = this.#node.raft.status(nowMs);
    const mustWait =
      status.role === "leader"
        ? this.#tickAsLeader(status, nowMs)
        : this.#tickAsFollower(status, { leaderlessMs, nowMs });
    if (!mustWait || this.#areAllLeaving(status, nowMs)) {
      this.end();
    } else if (this.isWaiting && nowMs >= this.#reportAtMs && this.#holdsMajority(status, nowMs)) {
      this.#reportAtMs = Number.POSITIVE_INFINITY;
      const detail = `node "${status.id}" is delaying its exit because it's needed for a majority`;
      this.#loop.publish({ type: "incident", code: "QUORATE_CLOSE_DELAYED", detail });
    }
  }

  /** Only the leader knows why a voter can't leave yet, so a follower has to work it out. */
  #holdsMajority({ id, configuration }: RaftStatus, nowMs: number): boolean {
    const { voters, learners } = configuration;
    if (this.#node.voters === undefined || !voters.includes(id)) return false;
    const staying = voters.filter(
      (voter) => this.#peers.isReplying(voter, nowMs) && !this.#isLeaving(voter),
    );
    // Without a learner, the node can't be waiting for a replacement.
    return learners.length === 0 || 2 * staying.length <= voters.length;
  }

  /** Tries to transfer leadership (thesis 3.10). Returns true if this node has to keep running. */
  #tickAsLeader(status: RaftStatus, nowMs: number): boolean {
    const { raft, voters } = this.#node;
    const { term, transferringTo, contactTimeoutMs } = status;
    this.#ledUntilIndex = status.lastIndex;
    if (transferringTo !== undefined) {
      return true;
    }
    const view = clusterView(this.#node, this.#leaving, nowMs);
    const candidates = view.followers.filter(
      ({ id, isVoter, leaving, silentMs }) =>
        isVoter &&
        leaving === undefined &&
        silentMs < contactTimeoutMs &&
        this.#transferTerms.get(id) !== term,
    );
    const isChanging = raft.configurationsInUse.length > 1 || "outgoing" in status.configuration;
    if (voters !== undefined && isChanging) {
      return true;
    }
    if (candidates.length === 0) {
      const mustStay = voters !== undefined && isNeeded(view.leader, view);
      // Retry every voter. Otherwise a single lost message could take down a cluster that has no
      // majority without this node.
      if (mustStay && nowMs - this.#lastTransferAtMs >= RETRY_TRANSFERS_MS) {
        this.#transferTerms.clear();
      }
      return mustStay;
    }
    // A voter that isn't fit to lead may be unable to serve calls, so it's only a last resort.
    const fit = status.peers.filter(({ isFitToLead }) => isFitToLead).map(({ id }) => id);
    const healthy = candidates.filter(({ id }) => fit.includes(id));
    const best = healthy.length > 0 ? healthy : candidates;
    // Prefer the most recently promoted voter, which the core lists last. A rolling deploy will
    // stop the oldest node next, and a second transfer would pause writes again.
    const caughtUp = best.filter(({ isCaughtUp }) => isCaughtUp).map(({ id }) => id);
    const nextLeader = status.configuration.voters.findLast((id) => caughtUp.includes(id));
    if (nextLeader !== undefined) {
      this.#transferTerms.set(nextLeader, term);
      this.#lastTransferAtMs = nowMs;
      raft.transferLeadership(nextLeader, nowMs);
    }
    return true;
  }

  /** Returns true if this node has to keep running. */
  #tickAsFollower(status: RaftStatus, time: { leaderlessMs: number; nowMs: number }): boolean {
    const { leaderId, lastIndex, commitIndex, contactTimeoutMs, electionBackoffMs } = status;
    const isMember = lastIndex > 0 && !status.isRemoved;
    const needsRelease = this.#node.voters !== undefined && isMember;
    // A former leader waits for the new leader's first commit, because that determines the outcome
    // of its pending proposals.
    const awaitsCommit = this.#ledUntilIndex !== undefined && commitIndex <= this.#ledUntilIndex;
    if (leaderId === undefined) {
      const timeoutMs = TIMEOUTS_WITHOUT_LEADER * (contactTimeoutMs + electionBackoffMs);
      return (needsRelease || awaitsCommit) && time.leaderlessMs < timeoutMs;
    }
    if (!needsRelease || leaderAnnouncement(this.#node)?.released === this.#leaving) {
      return awaitsCommit;
    }
    if (this.isWaiting) {
      this.#peers.get(leaderId)?.announcementTimer.sendSoon(time.nowMs);
    }
    return true;
  }

  #areAllLeaving({ id, configuration }: RaftStatus, nowMs: number): boolean {
    // A learner that we've never heard from is probably gone, and won't announce anything.
    const learners = configuration.learners.filter((each) => contactOf(this.#node, each));
    const others = [...votersOf(configuration), ...learners].filter((member) => member !== id);
    const areLeaving = others.every((other) => this.#isLeaving(other));
    return areLeaving && joinersOf(this.#node, nowMs).length === 0;
  }

  #isLeaving(id: NodeId): boolean {
    return contactOf(this.#node, id)?.announcement.leaving !== undefined;
  }
}
