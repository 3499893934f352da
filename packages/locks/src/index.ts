// Leader election, locks with fencing tokens, and jobs that run once.

export type { Claim } from "./claims.ts";
export type { ListOptions } from "./inputs.ts";
export type { FinishedRun, IncompleteRun, Job, JobRules } from "./jobs.ts";
export type { LocksCaller } from "./lease.ts";
export { Locks, locks } from "./locks.ts";
export type { AcquireOptions, EveryOptions, Lock, LockOptions, LocksOptions } from "./locks.ts";
export type { JobInfo, JobPage, ListedJob, LockInfo, LockPage } from "./queries.ts";
export type { JobOptions, JobRun, RunOptions, Work } from "./runner.ts";
export type { LocksState } from "./state.ts";
