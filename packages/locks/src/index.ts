// Leader election, locks with fencing tokens, and jobs that run once.

export type { IncompleteRun, Job } from "./jobs.ts";
export type { LocksCaller } from "./lease.ts";
export { Locks, locks } from "./locks.ts";
export type { JobOptions, Lock, LockOptions, LocksOptions, RunOptions, Work } from "./locks.ts";
export type { Claim } from "./claims.ts";
export type { LocksState } from "./state.ts";
