// Short leases, under which any server reads without a message. Not in the thesis, whose lease
// (6.4.1) serves only the leader. Rule 3 is that of Paxos Quorum Leases (Moraru et al., 2014).
//
// A confirmed read (rules/reads.ts) stays good for 25 ms. Four rules make that safe:
//
// 1. The holder counts from before it asked, less the drift of the clocks. The confirmation proves
//    that no later leader had been elected by then, but nothing about any later moment.
// 2. A new leader commits nothing for the length of a lease. It does not know which leases its
//    predecessors have granted, but they have all ended by then.
// 3. A leader commits an entry only when each holder has stored it, or its lease has ended.
// 4. A holder reads locally only if it has applied all that it has stored. It cannot know which of
//    those entries the leader has committed meanwhile.
//
// So a holder has every committed entry, and its reads see them all. A wrong clock can make such a
// read old. It cannot harm a write, because the rules only ever delay a commit.

import { isJoint } from "../data/configuration.ts";
import { READ_LEASE_MS, type ReadLease } from "../data/read-lease.ts";
import type { NodeId } from "../data/types.ts";
import type { PeerLag } from "./peer-lag.ts";
import type { ServerView } from "./server-view.ts";

/** The lease that a server holds itself. */
export class HeldLease {
  /**
   * Names this process in its requests and acknowledgements, from its first request for a lease.
   * The server's id is not enough: a process on a new or cloned disk has the same id, and its
   * acknowledgements say nothing about the log of the holder.
   */
  holderId: number | undefined;
  #lease: ReadLease | undefined;

  /**
   * Returns the `holderId` with which a follower's request asks for a lease, or undefined if the
   * leader is too far away. The lease would then arrive expired, and only delay writes.
   */
  ask(server: ServerView, request: { requestId: number; lastWaitMs: number }): number | undefined {
    if (request.lastWaitMs >= usableMs(server)) return undefined;
    this.holderId ??= request.requestId;
    return this.holderId;
  }

  /** Rule 1. Takes the lease that the confirmation of a read leaves. */
  take(server: ServerView, { askedAt, index }: { askedAt: number; index: number }): void {
    this.#lease = { index, until: askedAt + usableMs(server) };
  }

  /**
   * Ends the lease. A holder that became leader would no longer wait for its stored entries, and
   * would miss those that its predecessor has committed.
   */
  onRoleChanged(): void {
    this.#lease = undefined;
  }

  /** Rule 4. A leader need not wait for its uncommitted entries, because only it commits them. */
  current(server: ServerView): ReadLease | undefined {
    const { commitIndex, role, durability } = server;
    if (isOnlyVoter(server)) return { index: commitIndex, until: Number.POSITIVE_INFINITY };
    if (this.#lease === undefined) return undefined;
    const storedIndex = role.name === "leader" ? 0 : durability.durableIndex;
    const index = Math.max(this.#lease.index, commitIndex, storedIndex);
    return { index, until: this.#lease.until };
  }
}

type Grant = {
  readonly holderId: number;
  /** The holder reads only from a state that has applied this index. */
  storedIndex: number;
  until: number;
};

type Applicant = {
  readonly id: NodeId;
  readonly holderId: number;
  readonly progress: { readonly matchIndex: number; readonly lag: PeerLag };
};

/** The leases that a leader must respect in its term. */
export class GrantedLeases {
  /** When a lease ends that holds back a commit. Infinity if none does. */
  deadline: number = Number.POSITIVE_INFINITY;
  readonly #earlierLeasesEnd: number;
  /** A grant outlives the membership of its holder, which may not have learned of its removal. */
  readonly #grants = new Map<NodeId, Grant>();

  /** Call it when the election is won, before the first entry of the term is appended. */
  constructor({ now, log }: ServerView) {
    // A lease needs a committed entry, and every later leader has that entry.
    const isFirstLeader = log.lastIndex === 0;
    this.#earlierLeasesEnd = isFirstLeader ? now : now + READ_LEASE_MS;
  }

  /**
   * Grants a lease to a follower whose read is confirmed, and returns the `leaseIndex` of the
   * response. Returns undefined for a follower that is slow or behind. With one lease after
   * another, it would delay every write.
   */
  grant(server: ServerView, applicant: Applicant): number | undefined {
    const { id, holderId, progress } = applicant;
    if (progress.lag.isBehindOrSlow(server.now)) return undefined;
    const running = this.#grants.get(id);
    const isRunning = running !== undefined && server.now < running.until;
    const grant = isRunning ? running : { holderId, storedIndex: progress.matchIndex, until: 0 };
    // Another process with this id holds a lease, or has sent the latest acknowledgements.
    if (grant.holderId !== holderId || grant.storedIndex < progress.matchIndex) return undefined;
    grant.until = server.now + READ_LEASE_MS;
    this.#grants.set(id, grant);
    return Math.max(server.commitIndex, grant.storedIndex);
  }

  onAcknowledged(response: { from: NodeId; matchIndex: number; holderId?: number }): void {
    const grant = this.#grants.get(response.from);
    if (grant === undefined || grant.holderId !== response.holderId) return;
    grant.storedIndex = Math.max(grant.storedIndex, response.matchIndex);
  }

  /** Rules 2 and 3. Returns how much of the log up to `index` may be committed now. */
  limitCommit({ now }: ServerView, index: number): number {
    if (now < this.#earlierLeasesEnd) {
      this.deadline = this.#earlierLeasesEnd;
      return 0;
    }
    this.deadline = Number.POSITIVE_INFINITY;
    let limit = index;
    for (const [id, { storedIndex, until }] of this.#grants) {
      if (now >= until) {
        this.#grants.delete(id);
      } else if (storedIndex < index) {
        limit = Math.min(limit, storedIndex);
        this.deadline = Math.min(this.deadline, until);
      }
    }
    return limit;
  }
}

/** The holder's clock may be slower than the clock of the leader that waits for it. */
function usableMs({ options }: ServerView): number {
  return READ_LEASE_MS * (1 - options.reads.maxClockDrift);
}

/**
 * True for a leader that is the only voter, once its term and that configuration are committed.
 * No other server can be elected before this leader has added it, so its lease needs no clock.
 */
function isOnlyVoter({ id, role, term, log, commitIndex, configurations }: ServerView): boolean {
  if (role.name !== "leader") return false;
  const { index, configuration } = configurations.current;
  const { voters } = configuration;
  if (voters.length > 1 || voters[0] !== id || isJoint(configuration)) return false;
  return index <= commitIndex && log.termAt(commitIndex) === term;
}
