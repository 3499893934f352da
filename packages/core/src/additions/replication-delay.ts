// Measures how much later than the majority each peer persists entries. This extension isn't
// part of the Raft thesis.
//
// A peer with a slow disk or a high-latency link normally doesn't affect commit latency, because
// the majority goes ahead without it. That changes if the peer holds a read lease, since commits
// have to wait for lease holders (see read-leases.ts). The leader therefore measures every peer,
// whether or not it holds a lease, and refuses leases to those that would slow down commits.

import { READ_LEASE_MS } from "../data/read-lease.ts";

/** A peer counts as slow if its average delay exceeds this threshold. */
const MAX_DELAY_MS = 5;
/**
 * The weight of each new sample in the moving average. It's kept low so that a single pause doesn't
 * mark a peer as slow.
 */
const SAMPLE_WEIGHT = 1 / 8;
/**
 * Delays can only be measured during writes. After this long without a sample, a slow peer gets
 * another chance, since it may have recovered.
 */
const FORGET_AFTER_MS = 10_000;
/**
 * A peer also counts as slow if it stalls this often, as can happen under a CPU quota. Its many
 * fast writes keep the average low, but each stall would block all commits for most of a lease.
 */
const STALLS = { count: 4, ofMs: 20, withinMs: 1000 };

/** Tracks one peer's replication delay, as measured by the current leader. */
export class ReplicationDelay {
  #storedByMajority = 0;
  #storedByPeer = 0;
  /** The entry currently being timed, and when it became durable on a majority. */
  #timed: { readonly index: number; readonly since: number } | undefined;
  #averageMs = 0;
  #sampledAt = Number.NEGATIVE_INFINITY;
  /** The end times of the most recent stalls, oldest first. */
  #stalledAt: readonly number[] = [];

  /**
   * Updates the delay. Call this whenever the peer or the majority may have persisted more entries.
   */
  update(now: number, storedByPeer: number, storedByMajority: number): void {
    const timed = this.#timed;
    if (timed !== undefined && storedByPeer >= timed.index) {
      this.#timed = undefined;
      this.#addSample(now, now - timed.since);
    } else if (timed === undefined && storedByMajority > this.#storedByMajority) {
      if (storedByPeer >= storedByMajority) this.#addSample(now, 0);
      else this.#timed = { index: storedByMajority, since: now };
    }
    this.#storedByPeer = storedByPeer;
    this.#storedByMajority = storedByMajority;
  }

  isBehindOrSlow(now: number): boolean {
    if (this.#storedByPeer < this.#storedByMajority) return true;
    const recentStalls = this.#stalledAt.filter((at) => now - at < STALLS.withinMs);
    if (recentStalls.length >= STALLS.count) return true;
    return this.#averageMs > MAX_DELAY_MS && now - this.#sampledAt < FORGET_AFTER_MS;
  }

  #addSample(now: number, delayMs: number): void {
    // A commit never waits longer than one lease, so cap the sample there. Otherwise a single
    // outage would dominate the average.
    const sampleMs = Math.min(delayMs, READ_LEASE_MS);
    this.#averageMs += SAMPLE_WEIGHT * (sampleMs - this.#averageMs);
    this.#sampledAt = now;
    if (delayMs >= STALLS.ofMs) this.#stalledAt = [...this.#stalledAt, now].slice(-STALLS.count);
  }
}
