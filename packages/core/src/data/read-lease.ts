// The read lease that the core exposes to drivers. See additions/read-leases.ts for how it works.

/**
 * The duration of every read lease. This isn't configurable, because a new leader has to know how
 * long the leases granted by earlier leaders can last.
 */
export const READ_LEASE_MS = 25;

/**
 * A read that starts before `until` can be served locally, as long as the state machine has applied
 * `index`. If this server is the only voter, its reads don't depend on a clock and `until` is
 * Infinity.
 */
export type ReadLease = { readonly index: number; readonly until: number };
