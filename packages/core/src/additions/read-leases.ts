// Short read leases, which let any server serve linearizable reads without sending a message. This
// extension goes beyond the Raft thesis, where only the leader holds a lease (6.4.1). Rule 3 comes
// from Paxos Quorum Leases (Moraru et al., 2014).
//
// Once a read has been confirmed (see rules/reads.ts), the confirmation can be reused for 25 ms.
// Four rules make this safe:
//
// 1. The holder times its lease from just before it sent the request, and shortens it to allow for
//    clock drift. The confirmation proves that no newer leader had been elected at that point, but
//    says nothing about any later time.
// 2. A new leader waits for one lease period before committing anything. It doesn't know which
//    leases earlier leaders granted, but they will all have expired by then.
// 3. The leader doesn't commit an entry until every holder has either persisted it or lost its
//    lease through expiry.
// 4. A holder only reads locally once it has applied every entry it has persisted, because it can't
//    tell which of them the leader has committed in the meantime.
//
// Together, these rules ensure that a holder has every committed entry and that its reads reflect
// all of them. A faulty clock can cause a stale read, but it can't affect the safety of writes,
// because the rules only ever delay commits.

import { isJoint } from "../data/configuration.ts";
import { READ_LEASE_MS, type ReadLease } from "../data/read-lease.ts";
import type { NodeId } from "../data/types.ts";
import type { ReplicationDelay } from "./replication-delay.ts";
import type { ServerView } from "./server-view.ts";

/** Tracks the read lease that this server holds. */
export class HeldLease {
  /**
   * Identifies this process in lease requests and acknowledgements. It's assigned on the first
   * lease request. The server ID isn't enough, because a process running on a new or cloned disk
   * has the same ID, and its acknowledgements say nothing about the actual holder's log.
   */
  holderId: number | undefined;
  #lease: ReadLease | undefined;

  /**
   * Returns the `holderId` that a follower should send to request a lease, or undefined if the
   * round trip to the leader is too slow. In that case the lease would expire before it arrived,
   * and would do nothing but delay writes.
   */
  ask(server: ServerView, request: { requestId: number; lastWaitMs: number }): number | undefined {
    if (request.lastWaitMs >= usableMs(server)) return undefined;
    this.holderId ??= request.requestId;
    return this.holderId;
  }

  /** Starts a lease after a read is confirmed, timed from when the read was requested (rule 1). */
  take(server: ServerView, { askedAt, index }: { askedAt: number; index: number }): void {
    this.#lease = { index, until: askedAt + usableMs(server) };
  }

  /**
   * Drops the lease. A leader doesn't wait to apply everything it has persisted (rule 4), so a
   * follower that kept its lease after being elected could miss entries that the previous leader
   * had committed.
   */
  onRoleChanged(): void {
    this.#lease = undefined;
  }

  /**
   * Returns the latest lease, with the index that must be applied before reading (rule 4). A leader
   * doesn't have to wait for its uncommitted entries, because no other server can commit them while
   * its lease lasts.
   */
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
  /** The holder won't serve a read until its state machine has applied this index. */
  storedIndex: number;
  until: number;
};

type Applicant = {
  readonly id: NodeId;
  readonly holderId: number;
  readonly progress: { readonly matchIndex: number; readonly delay: ReplicationDelay };
};

/** Tracks the leases that a leader has to honour during its term. */
export class GrantedLeases {
  /** When a lease that's blocking a commit will expire, or Infinity if no commit is blocked. */
  deadline: number = Number.POSITIVE_INFINITY;
  readonly #earlierLeasesEnd: number;
  /**
   * Grants are kept even if the holder leaves the cluster, because it may not know that it has been
   * removed.
   */
  readonly #grants = new Map<NodeId, Grant>();

  /** Must be called on winning the election, before the term's first entry is appended. */
  constructor({ now, log }: ServerView) {
    // Leases are only granted after an entry is committed, and every later leader has that entry.
    // An empty log therefore means that there are no earlier leases to wait for.
    const isFirstLeader = log.lastIndex === 0;
    this.#earlierLeasesEnd = isFirstLeader ? now : now + READ_LEASE_MS;
  }

  /**
   * Grants a lease to a follower whose read has been confirmed, and returns the `leaseIndex` for
   * the response. Returns undefined if the follower is slow or behind, because it would delay every
   * write for as long as it kept renewing the lease.
   */
  grant(server: ServerView, applicant: Applicant): number | undefined {
    const { id, holderId, progress } = applicant;
    if (progress.delay.isBehindOrSlow(server.now)) return undefined;
    const running = this.#grants.get(id);
    const isRunning = running !== undefined && server.now < running.until;
    const grant = isRunning ? running : { holderId, storedIndex: progress.matchIndex, until: 0 };
    // Refuse if a different process with the same server ID holds the lease or sent the most recent
    // acknowledgements.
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

  /**
   * Returns the highest index, up to `index`, that leases allow to be committed (rules 2 and 3).
   */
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

/**
 * Returns how long a holder can rely on its lease. This is less than the full lease period, because
 * the holder's clock may run slower than the leader's.
 */
function usableMs({ options }: ServerView): number {
  return READ_LEASE_MS * (1 - options.reads.maxClockDrift);
}

/**
 * Returns true if this server is the leader and only voter, and has committed both that
 * configuration and an entry from its own term. No other server can be elected until this leader
 * adds it, so the lease never has to expire and doesn't depend on a clock.
 */
function isOnlyVoter({ id, role, term, log, commitIndex, configurations }: ServerView): boolean {
  if (role.name !== "leader") return false;
  const { index, configuration } = configurations.current;
  const { voters } = configuration;
  if (voters.length > 1 || voters[0] !== id || isJoint(configuration)) return false;
  return index <= commitIndex && log.termAt(commitIndex) === term;
}
