// Serves queries at their consistency level. Thesis 6.4.
//
// A linearizable read has two waits. First it is unconfirmed, until a majority has confirmed the
// leader. Then it is confirmed, and waits until the state machine has applied the index that was
// committed at its arrival. Stale reads and reads under a lease skip the first wait, and often the
// second. A `lease` read without a lease is linearizable, and asks for a lease for later reads.

import { QuorateError } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { Ready } from "@quorate/core";
import type { Consistency, Condition, Queried, QueryOptions } from "../api.ts";
import { busy, notLeader, readTimeout, tooOld } from "../errors.ts";
import type { Loop } from "../loop/loop.ts";
import type { Replica } from "../loop/replica.ts";
import { MAX_MACHINE_MS } from "../loop/turn-limits.ts";
import { Waiting } from "../loop/waiting.ts";
import { LeaseClock } from "./lease-clock.ts";
import { ReadBudget } from "./read-budget.ts";

type PendingRead<Query, Result> = {
  readonly query: Query;
  readonly consistency: Consistency;
  /** The index that the caller requires to be applied; 0 by default. */
  readonly minIndex: number;
  readonly caller: Waiting<Queried<Result>>;
};

const rejections = {
  leadershipLost: "lost its leadership before it could confirm the read",
  leaderChanged: "follows another leader now than the one that it asked about the read",
  noResponse: "asked its leader about the read and got no response",
};

/** True if a follower serves this read, instead of rejecting it. */
export function mayForward({ forward, consistency }: QueryOptions): boolean {
  return forward ?? consistency === "lease";
}

/** The reads of one node that have not ended. */
export class PendingReads<Query, Result> {
  readonly #loop: Loop;
  readonly #replica: Replica<Query, Result, unknown>;
  /** They tell a caller why a suspended node has no leader. */
  readonly #conditions: () => readonly Condition[];
  readonly #leaseClock: LeaseClock;
  readonly #budget: ReadBudget;
  readonly #unconfirmed = new RecentMap<PendingRead<Query, Result>>();
  /** The reads that wait until the state machine has applied `index` and is not busy. */
  #confirmed: { readonly index: number; readonly read: PendingRead<Query, Result> }[] = [];

  constructor(
    loop: Loop,
    replica: Replica<Query, Result, unknown>,
    conditions: () => readonly Condition[],
  ) {
    this.#loop = loop;
    this.#conditions = conditions;
    this.#replica = replica;
    this.#leaseClock = new LeaseClock(loop.clock);
    this.#budget = new ReadBudget(loop.clock);
  }

  get size(): number {
    return this.#unconfirmed.size + this.#confirmed.length;
  }

  /**
   * Returns the result, or a promise if the read must wait. May throw the caller's error at once.
   */
  run(query: Query, options: QueryOptions): Queried<Result> | Promise<Queried<Result>> {
    const { consistency = "linearizable", minIndex = 0 } = options;
    if (consistency === "stale") return this.#stale(query, options);
    const { raft } = this.#loop;
    const index = mayForward(options) || raft.isLeader ? this.#leasedIndex(consistency) : undefined;
    if (index === undefined) return this.#linearizable(query, options);
    if (this.#tryAdmitImmediateRead(Math.max(index, minIndex))) {
      return this.#replica.serve(query, consistency);
    }
    return this.#waitFor(index, query, { ...options, consistency });
  }

  /** True if a read of this level that begins now may use the present state, without any wait. */
  tryAdmitLocalRead(consistency: Consistency): boolean {
    const index = this.#leasedIndex(consistency);
    return index !== undefined && this.#tryAdmitImmediateRead(index);
  }

  /**
   * Handles the reads that the core has confirmed or rejected, and serves the reads that are due.
   */
  perform({ confirmedReads, rejectedReads }: Ready): void {
    for (const { readId, index } of confirmedReads) {
      const read = this.#unconfirmed.get(readId);
      this.#unconfirmed.delete(readId);
      if (read !== undefined) this.#confirmed.push({ index: Math.max(index, read.minIndex), read });
    }
    for (const { readId, reason } of rejectedReads) {
      const message = `${this.#loop.raft.options.id} ${rejections[reason]}`;
      const hint = "retry with backoff: an election may be in progress";
      const error = new QuorateError({ code: "QUORATE_NO_LEADER", message, hint });
      this.#unconfirmed.get(readId)?.caller.reject(error);
      this.#unconfirmed.delete(readId);
    }
    this.serveWaiting();
  }

  /** Serves the reads whose index is applied, unless the state machine is busy. */
  serveWaiting(): void {
    if (this.#confirmed.length === 0 || this.#replica.isBusy) return;
    const lastApplied = this.#replica.last.index;
    const due = this.#confirmed.filter(({ index }) => index <= lastApplied);
    this.#confirmed = this.#confirmed.filter(({ index }) => index > lastApplied);
    const { clock, scheduleTurn } = this.#loop;
    const endMs = clock.now() + MAX_MACHINE_MS;
    for (const [position, { read }] of due.entries()) {
      if (position > 0 && clock.now() >= endMs) {
        this.#confirmed = due.slice(position).concat(this.#confirmed);
        scheduleTurn();
        return;
      }
      this.#serve(read);
    }
  }

  /** Rejects the reads whose deadline has passed, and forgets the aborted reads. */
  expire(nowMs: number): void {
    for (const [readId, { caller }] of this.#unconfirmed.entries()) {
      if (nowMs >= caller.deadlineMs) caller.reject(this.#timeout(caller.timeoutMs));
      if (caller.isSettled) this.#unconfirmed.delete(readId);
    }
    for (const { read } of this.#confirmed) {
      const { caller, minIndex } = read;
      if (nowMs >= caller.deadlineMs) caller.reject(this.#timeout(caller.timeoutMs, minIndex));
    }
    this.#confirmed = this.#confirmed.filter(({ read }) => !read.caller.isSettled);
  }

  rejectAll(error: () => Error): void {
    for (const { caller } of this.#unconfirmed.values()) caller.reject(error());
    for (const { read } of this.#confirmed) read.caller.reject(error());
    this.#unconfirmed.clear();
    this.#confirmed = [];
  }

  #linearizable(query: Query, options: QueryOptions): Promise<Queried<Result>> {
    this.#rejectBeyondLimit();
    const readId = this.#requestConfirmation(options);
    const read = this.#pending(query, "linearizable", options);
    this.#unconfirmed.set(readId, read);
    return read.caller.promise;
  }

  /** Asks the core to confirm the leader with a majority. Returns the id of that read. */
  #requestConfirmation(options: QueryOptions): number {
    const { raft } = this.#loop;
    const lease = options.consistency === "lease";
    const result = raft.readIndex({ forward: mayForward(options), lease });
    if (result.accepted) return result.readId;
    if (result.reason === "busy") throw busy("reads");
    throw notLeader({ ...raft.status(), conditions: this.#conditions() });
  }

  /** Returns the index that a read under the lease must see, or undefined if the read must ask. */
  #leasedIndex(consistency: Consistency): number | undefined {
    const { raft } = this.#loop;
    const { lease } = raft;
    if (lease === undefined || !this.#leaseClock.covers(lease, consistency)) return undefined;
    // A read must not wait for a stored entry, which may never be committed.
    return lease.index <= raft.lastCommitted.index ? lease.index : undefined;
  }

  #tryAdmitImmediateRead(index: number): boolean {
    const { isBusy, last } = this.#replica;
    return !isBusy && last.index >= index && this.#budget.take();
  }

  #stale(query: Query, options: QueryOptions): Queried<Result> | Promise<Queried<Result>> {
    const { minIndex = 0, maxAgeMs } = options;
    const { last, isBusy } = this.#replica;
    // The core knows only the age of its commit index, and a slow machine may be far behind that.
    const index = maxAgeMs === undefined ? 0 : this.#loop.raft.status().commitIndex;
    if (last.index >= minIndex) {
      if (maxAgeMs !== undefined && this.#needsHeartbeat(maxAgeMs)) {
        return this.#afterHeartbeat(query, options);
      }
      this.#rejectIfOlder(maxAgeMs);
      if (!isBusy && last.index >= index) return this.#replica.serve(query, "stale");
    }
    return this.#waitFor(index, query, options).then((queried) => {
      this.#rejectIfOlder(maxAgeMs);
      return queried;
    });
  }

  /** Responds when the state machine has applied `index` and the caller's `minIndex`. */
  #waitFor(index: number, query: Query, options: QueryOptions): Promise<Queried<Result>> {
    this.#rejectBeyondLimit();
    const read = this.#pending(query, options.consistency ?? "stale", options);
    this.#confirmed.push({ index: Math.max(index, read.minIndex), read });
    return read.caller.promise;
  }

  /** True if the state counts as too old only because the leader has slowed its heartbeats. */
  #needsHeartbeat(maxAgeMs: number): boolean {
    const { raft, clock } = this.#loop;
    const { stateAgeMs = Number.POSITIVE_INFINITY, contactTimeoutMs } = raft.status(clock.now());
    const isSlowed = contactTimeoutMs > raft.options.timing.electionTimeoutMs[1];
    return isSlowed && stateAgeMs > maxAgeMs && stateAgeMs < contactTimeoutMs;
  }

  /**
   * Serves a stale read after the leader has confirmed the state. Waits for that confirmation for
   * at most an election timeout.
   */
  async #afterHeartbeat(query: Query, options: QueryOptions): Promise<Queried<Result>> {
    const [, maxTimeoutMs] = this.#loop.raft.options.timing.electionTimeoutMs;
    const timeoutMs = Math.min(maxTimeoutMs, options.timeoutMs ?? maxTimeoutMs);
    try {
      const queried = await this.#linearizable(query, { ...options, forward: true, timeoutMs });
      return { ...queried, consistency: "stale" };
    } catch (error) {
      if (options.signal?.aborted !== true) this.#rejectIfOlder(options.maxAgeMs);
      throw error;
    }
  }

  #pending(
    query: Query,
    consistency: Consistency,
    options: QueryOptions,
  ): PendingRead<Query, Result> {
    const { minIndex = 0 } = options;
    this.#loop.scheduleTurn();
    return {
      query,
      consistency,
      minIndex,
      caller: new Waiting(this.#loop.clock.now(), options, "none"),
    };
  }

  /** If the state machine throws on a query, only that query is rejected. */
  #serve(read: PendingRead<Query, Result>): void {
    const { query, consistency, caller } = read;
    if (caller.isSettled) return;
    try {
      caller.resolve(this.#replica.serve(query, consistency));
    } catch (error) {
      caller.reject(error);
    }
  }

  #rejectIfOlder(maxAgeMs: number | undefined): void {
    if (maxAgeMs === undefined) return;
    const { raft, clock } = this.#loop;
    const { id, stateAgeMs = Number.POSITIVE_INFINITY } = raft.status(clock.now());
    if (stateAgeMs > maxAgeMs) throw tooOld(id, { ageMs: stateAgeMs, maxAgeMs });
  }

  #timeout(timeoutMs: number, minIndex = 0): QuorateError {
    const lastApplied = this.#replica.last.index;
    return readTimeout(this.#loop.raft.options.id, { timeoutMs, minIndex, lastApplied });
  }

  /** The core counts only the unconfirmed reads. This check counts the confirmed reads too. */
  #rejectBeyondLimit(): void {
    if (this.size >= this.#loop.raft.options.limits.maxPendingReads) throw busy("reads");
  }
}
