// Defines the read consistency levels. Nodes, servers, clients and the CLI all base their
// validation on this file. The levels are implemented by `run` in calls/reads.ts in
// `@quorate/raft`.

/** Only append to this list, because each level's index is used as its wire encoding. */
export const consistencies = ["linearizable", "lease", "stale"] as const;

/**
 * How up to date a query's result must be.
 *
 * - `linearizable` reads see every write that was acknowledged before the read started (thesis
 *   6.4).
 * - `lease` reads give the same guarantee on any node, provided that no clock drifts by more than
 *   `maxClockDrift`. They avoid a network round trip for 25 ms after a confirmed read, and fall
 *   back to `linearizable` when there's no valid lease.
 * - `stale` reads are served from any node's local state, which may be out of date.
 */
export type Consistency = (typeof consistencies)[number];

/**
 * Whether each consistency level requires the leader. Clients send these reads to the leader unless
 * the `forward` option is set. Other reads can be served by any node, and take a `maxAgeMs` option
 * instead.
 */
export const needsLeader: Readonly<Record<Consistency, boolean>> = {
  linearizable: true,
  lease: true,
  stale: false,
};
