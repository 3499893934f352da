// Leader election, locks with fencing tokens, and jobs that run once.
//
//   locks.ts      The API.
//   state/        The replicated state: the rules of locks and jobs, which the leader runs.
//   leases/       The caller's side of a lock: waiting, renewing, and aborting the signal in time.
//   jobs/         The caller's side of a job: requests a due time, and runs the work under a lease.
//   schedulers/   Guards that read due times from node-cron, Croner, NestJS or a plain timer.

export type { LocksCaller } from "./caller.ts";
export type { JobOptions, JobRun, RunOptions, Work } from "./jobs/options.ts";
export { Locks, locks } from "./locks.ts";
export type { AcquireOptions, EveryOptions, Lock, LockOptions, LocksOptions } from "./locks.ts";
export type { LocksState } from "./state/definition.ts";
export type { ListOptions } from "./state/inputs.ts";
export type { FinishedRun, IncompleteRun, JobRules } from "./state/jobs.ts";
export type { JobInfo, JobPage, ListedJob, LockInfo, LockPage } from "./state/queries.ts";
