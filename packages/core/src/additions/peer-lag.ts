// How much later than a majority a peer stores entries. Not in the thesis.
//
// A majority hides a peer with a slow disk or a long link, but commits wait for a peer that holds a
// lease (read-leases.ts). So the leader measures every peer, whether it holds a lease or not, and
// grants none to a peer that would delay the commits.

import { READ_LEASE_MS } from "../data/read-lease.ts";

/** A peer is slow if its average lag is longer. */
const MAX_LAG_MS = 5;
/** The weight of the latest sample in the average. A single pause must not make a peer slow. */
const SAMPLE_WEIGHT = 1 / 8;
/** Only writes show that a peer has recovered. After this time without any, it may try again. */
const FORGET_AFTER_MS = 10_000;
/**
 * A peer is also slow if it stalls this often, as under a quota of CPU time. Its many fast writes
 * keep the average low, but each stall stops all commits for most of a lease.
 */
const STALLS = { count: 4, ofMs: 20, withinMs: 1000 };

/** The lag of one peer, as one leader has measured it. */
export class PeerLag {
  #storedByMajority = 0;
  #storedByPeer = 0;
  /** The entry that is being timed, and when a majority had stored it. */
  #timed: { readonly index: number; readonly since: number } | undefined;
  #averageMs = 0;
  #sampledAt = Number.NEGATIVE_INFINITY;
  /** When the latest stalls ended, oldest first. */
  #stalledAt: readonly number[] = [];

  /** Call it whenever the peer or a majority may have stored more. */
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
    return this.#averageMs > MAX_LAG_MS && now - this.#sampledAt < FORGET_AFTER_MS;
  }

  #addSample(now: number, lagMs: number): void {
    // No commit waits for longer than a lease, so an outage counts no more than that.
    const sampleMs = Math.min(lagMs, READ_LEASE_MS);
    this.#averageMs += SAMPLE_WEIGHT * (sampleMs - this.#averageMs);
    this.#sampledAt = now;
    if (lagMs >= STALLS.ofMs) this.#stalledAt = [...this.#stalledAt, now].slice(-STALLS.count);
  }
}
