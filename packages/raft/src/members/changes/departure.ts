// Lets a node shut down gracefully, without costing the cluster its majority or causing a long
// election.
//
// The node announces that it's leaving and transfers leadership if it's the leader. With the
// `voters` option, it then waits for the leader to confirm that its vote is no longer needed. It
// doesn't wait if there's no node to replace it, for example when every member is leaving. The
// caller is responsible for the timeout.

import type { NodeId, RaftStatus } from "@quorate/core";
import { membersOf } from "@quorate/core/internal";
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

export class Departure {
  readonly #node: LocalNode;
  readonly #peers: PeerRegistry;
  #leaving: Leaving | undefined;
  #waiting: (() => void)[] = [];
  /** The index of the last entry that this node appended as leader while it was leaving. */
  #ledUntilIndex: number | undefined;
  /**
   * The term in which we last tried to transfer leadership to each voter. A failed transfer pauses
   * writes, so each voter is normally only tried once per term.
   */
  readonly #transferTerms = new Map<NodeId, number>();
  #lastTransferAtMs = Number.NEGATIVE_INFINITY;

  constructor(node: LocalNode, peers: PeerRegistry) {
    this.#node = node;
    this.#peers = peers;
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
    }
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
    const others = membersOf(configuration).filter((member) => member !== id);
    const leaves = (other: NodeId) =>
      contactOf(this.#node, other)?.announcement.leaving !== undefined;
    return others.every(leaves) && joinersOf(this.#node, nowMs).length === 0;
  }
}
