// Leader election, locks with fencing tokens, and jobs that run once.

export type { Claim } from "./state/claims.ts";
export type { ListOptions } from "./state/inputs.ts";
export type { FinishedRun, IncompleteRun, Job, JobRules } from "./state/jobs.ts";
export type { LocksCaller } from "./leases/lease.ts";
export { Locks, locks } from "./locks.ts";
export type { AcquireOptions, EveryOptions, Lock, LockOptions, LocksOptions } from "./locks.ts";
export type { JobInfo, JobPage, ListedJob, LockInfo, LockPage } from "./state/queries.ts";
export type { JobOptions, JobRun, RunOptions, Work } from "./jobs/runner.ts";
export type { LocksState } from "./state/definition.ts";
