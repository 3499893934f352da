// Leader election, distributed locks with fencing tokens, and scheduled jobs that run only once
// across the cluster.
//
//   locks.ts      The public API.
//   state/        The replicated state, and the lock and job commands that run on the leader.
//   leases/       The client side of a lock: waiting, renewing, and aborting before expiry.
//   jobs/         The client side of a job: claiming a due time and running under a lease.
//   schedulers/   Guards that get due times from node-cron, Croner, NestJS or a plain timer.

export type { LocksCaller } from "./caller.ts";
export type { JobOptions, JobRun, RunOptions, Work } from "./jobs/options.ts";
export { locks, Locks } from "./locks.ts";
export type { AcquireOptions, EveryOptions, Lock, LockOptions, LocksOptions } from "./locks.ts";
export type { LocksState } from "./state/definition.ts";
export type { ListOptions } from "./state/inputs.ts";
export type { FinishedRun, IncompleteRun, JobRules } from "./state/jobs.ts";
export type { JobInfo, JobPage, ListedJob, LockInfo, LockPage } from "./state/queries.ts";
