// Lets a node leave without costing the cluster its majority or a long election.
//
// The node reports its departure in its announcements, and transfers its leadership. With the
// option `voters`, it then waits until the leader reports that its vote is no longer needed. It
// does not wait if no node can replace it, such as when all members are leaving. The caller sets
// the timeout.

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
 * A node without a leader stays for this many election timeouts, because an election may need its
 * vote. After that, it assumes that no majority is left.
 */
const TIMEOUTS_WITHOUT_LEADER = 3;
/** The pause after all transfers have failed, if the cluster still needs this leader. */
const RETRY_TRANSFERS_MS = 1000;

export class Departure {
  readonly #node: LocalNode;
  readonly #peers: PeerRegistry;
  #leaving: Leaving | undefined;
  #waiting: (() => void)[] = [];
  /** The index of the last entry that this node has appended as a leaving leader. */
  #ledUntilIndex: number | undefined;
  /**
   * The term of the last transfer to each voter. A failed transfer pauses the writes, so each voter
   * is normally tried once in a term.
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

  /** Resolves when this step is complete. A node never returns to an earlier step. */
  begin(step: Leaving, nowMs: number): Promise<void> {
    checkPeers(this.#node, nowMs);
    this.#leaving = this.#leaving === "cluster" ? "cluster" : step;
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Resolves all promises of `begin`. */
  end(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) {
      resolve();
    }
  }

  /** Called in each turn. `leaderlessMs` is 0 while a leader is known. */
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

  /** Transfers the leadership (thesis 3.10). Returns true while this node must keep running. */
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
      // Try all voters again. Otherwise one lost message would end a cluster that has no majority
      // without this node.
      if (mustStay && nowMs - this.#lastTransferAtMs >= RETRY_TRANSFERS_MS) {
        this.#transferTerms.clear();
      }
      return mustStay;
    }
    // Choose the voter that was promoted last, which the core lists last. A deploy stops the oldest
    // node next, and a second transfer would pause the writes again.
    const caughtUp = candidates.filter(({ isCaughtUp }) => isCaughtUp).map(({ id }) => id);
    const nextLeader = status.configuration.voters.findLast((id) => caughtUp.includes(id));
    if (nextLeader !== undefined) {
      this.#transferTerms.set(nextLeader, term);
      this.#lastTransferAtMs = nowMs;
      raft.transferLeadership(nextLeader, nowMs);
    }
    return true;
  }

  /** Returns true while this node must keep running. */
  #tickAsFollower(status: RaftStatus, time: { leaderlessMs: number; nowMs: number }): boolean {
    const { leaderId, lastIndex, commitIndex, contactTimeoutMs, electionBackoffMs } = status;
    const isMember = lastIndex > 0 && !status.isRemoved;
    const needsRelease = this.#node.voters !== undefined && isMember;
    // A former leader waits for the new leader's first commit, which decides its open proposals.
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
