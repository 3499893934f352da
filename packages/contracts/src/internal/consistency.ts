// The consistency levels of reads. Nodes, servers, clients and the command line derive their checks
// from this file. `run` in calls/reads.ts of `@quorate/raft` implements the levels.

/** The position of a level is its code on the wire, so only append to this list. */
export const consistencies = ["linearizable", "lease", "stale"] as const;

/**
 * How fresh the result of a query must be.
 *
 * - `linearizable` sees every write that was acknowledged before the read began. Thesis 6.4.
 * - `lease` gives the same guarantee on any node, as long as no clock drifts by more than
 *   `maxClockDrift`. For 25 ms after a confirmed read, it needs no message. Without such a lease,
 *   the read is `linearizable`.
 * - `stale` is served by any node from its own state, which may be old.
 */
export type Consistency = (typeof consistencies)[number];

/**
 * Whether a read of each level needs the leader. A client sends it there, unless the read has the
 * option `forward`. Any node serves the other reads, which accept the option `maxAgeMs` instead.
 */
export const needsLeader: Readonly<Record<Consistency, boolean>> = {
  linearizable: true,
  lease: true,
  stale: false,
};
