// A lease for reads, as the core reports it. Its rules are in additions/read-leases.ts.

/**
 * The length of every lease. It is no option, because a new leader must know for how long the
 * leases of its predecessors last.
 */
export const READ_LEASE_MS = 25;

/**
 * A read that begins before the time `until` needs no message, if the state machine has applied
 * `index`. `until` is Infinity for the only voter of a cluster, whose reads depend on no clock.
 */
export type ReadLease = { readonly index: number; readonly until: number };
