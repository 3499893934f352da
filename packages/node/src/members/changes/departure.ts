// How a node leaves. It announces that in its hellos and transfers its leadership. With the option
// `voters`, it then waits until the leader no longer needs it. It never waits for a successor that
// cannot exist. The caller limits the time.

import type { NodeId, RaftStatus } from "@quorate/core";
import { membersOf } from "@quorate/core/internal";
import {
  checkPeers,
  clusterView,
  contactOf,
  joinersOf,
  leaderHello,
  type LocalNode,
} from "./cluster-view.ts";
import type { Leaving } from "../hellos/hello.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import { isNeeded } from "./policy.ts";

/** An election may need this node's vote. After so many timeouts, no majority is left to elect. */
const TIMEOUTS_WITHOUT_LEADER = 3;
/** A leader that is needed, and whose offers have all failed, repeats them after this time. */
const REPEAT_OFFERS_MS = 1000;

/** The departure of one node. */
export class Departure {
  readonly #node: LocalNode;
  readonly #peers: PeerRegistry;
  #leaving: Leaving | undefined;
  #waiting: (() => void)[] = [];
  /** The last entry that this node has appended as a leaving leader. */
  #ledUntilIndex: number | undefined;
  /** Each failed transfer pauses the writes, so each voter gets one offer in a term. */
  readonly #offeredInTerm = new Map<NodeId, number>();
  #offeredAtMs = Number.NEGATIVE_INFINITY;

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

  /** Ends all waits. */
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
    if (!mustWait || this.#doAllLeave(status, nowMs)) {
      this.end();
    }
  }

  /** Returns true while this node must go on running. Thesis 3.10. */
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
        this.#offeredInTerm.get(id) !== term,
    );
    const isChanging = raft.configurationsInUse.length > 1 || "outgoing" in status.configuration;
    if (voters !== undefined && isChanging) {
      return true;
    }
    if (candidates.length === 0) {
      const mustStay = voters !== undefined && isNeeded(view.leader, view);
      // Otherwise one lost message would end a cluster that has no majority without this node.
      if (mustStay && nowMs - this.#offeredAtMs >= REPEAT_OFFERS_MS) {
        this.#offeredInTerm.clear();
      }
      return mustStay;
    }
    // A deploy stops the oldest instance next, and each transfer pauses the writes. The core lists
    // the voters in the order of their promotion.
    const caughtUp = candidates.filter(({ isCaughtUp }) => isCaughtUp).map(({ id }) => id);
    const successor = status.configuration.voters.findLast((id) => caughtUp.includes(id));
    if (successor !== undefined) {
      this.#offeredInTerm.set(successor, term);
      this.#offeredAtMs = nowMs;
      raft.transferLeadership(successor, nowMs);
    }
    return true;
  }

  /** Returns true while this node must go on running. */
  #tickAsFollower(status: RaftStatus, time: { leaderlessMs: number; nowMs: number }): boolean {
    const { leaderId, lastIndex, commitIndex, contactTimeoutMs, electionBackoffMs } = status;
    const isMember = lastIndex > 0 && !status.isRemoved;
    const needsRelease = this.#node.voters !== undefined && isMember;
    // The callers of a former leader get their results with the first commit of its successor.
    const awaitsCommit = this.#ledUntilIndex !== undefined && commitIndex <= this.#ledUntilIndex;
    if (leaderId === undefined) {
      const timeoutMs = TIMEOUTS_WITHOUT_LEADER * (contactTimeoutMs + electionBackoffMs);
      return (needsRelease || awaitsCommit) && time.leaderlessMs < timeoutMs;
    }
    if (!needsRelease || leaderHello(this.#node)?.released === this.#leaving) {
      return awaitsCommit;
    }
    if (this.isWaiting) {
      this.#peers.get(leaderId)?.helloTimer.sendSoon(time.nowMs);
    }
    return true;
  }

  #doAllLeave({ id, configuration }: RaftStatus, nowMs: number): boolean {
    const others = membersOf(configuration).filter((member) => member !== id);
    const leaves = (other: NodeId) => contactOf(this.#node, other)?.hello.leaving !== undefined;
    return others.every(leaves) && joinersOf(this.#node, nowMs).length === 0;
  }
}
