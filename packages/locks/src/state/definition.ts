// Defines the replicated state for locks and jobs by listing its commands and queries along with
// their input schemas. The implementations are in queue.ts, tokens.ts and jobs.ts.

import { schema } from "@quorate/contracts/adapter-kit";
import {
  checked,
  type Context,
  type Data,
  type Definition,
  defineState,
  markAsGuard,
  type ReadableTables,
  type Table,
  type WritableTables,
} from "@quorate/state";
import { asOwner, owningPrivateTables } from "@quorate/state/internal";
import {
  claim,
  type ClaimName,
  claimName,
  exactInput,
  jobRules,
  type ListOptions,
  listOptions,
  natural,
  standardSchema,
  text,
} from "./inputs.ts";
import * as jobs from "./jobs.ts";
import * as queries from "./queries.ts";
import * as queue from "./queue.ts";
import { endRestoreWait } from "./restore-wait.ts";
import { MAX_TOKEN_FLOOR, raiseTokens } from "./tokens.ts";

/**
 * The type of `locks.state`. It only exposes the commands and queries that applications may use.
 * The table records and the internal commands that `Locks` sends can change in any release.
 */
export interface LocksState extends PublicDefinition<OpaqueTables> {}

type OpaqueTable = Table<Data> & { readonly isPrivate: true };

type OpaqueTables = {
  readonly lockClaims: OpaqueTable;
  readonly lockCounters: OpaqueTable;
  readonly lockJobs: OpaqueTable;
};

type PublicDefinition<T extends Definition["tables"]> = Definition<
  T,
  {
    /**
     * Throws a `QUORATE_LOCK_LOST` rejection unless the lock is currently held with the given
     * token. Call this at the start of your own commands.
     */
    check: (tables: WritableTables<T>, lock: queue.HeldLock, context: Context) => void;
    /** See `Locks.revoke`. */
    revoke: (tables: WritableTables<T>, input: queue.RevokeInput, context: Context) => boolean;
    /**
     * Ensures that all future tokens are greater than `above`. Returns the token counter's new
     * value.
     */
    raiseTokens: (tables: WritableTables<T>, input: { above: number }, context: Context) => number;
    /**
     * Allows a restored cluster to start granting locks immediately. Only call this if all lock
     * holders from the old cluster have stopped.
     */
    endRestoreWait: (tables: WritableTables<T>, input: undefined, context: Context) => void;
    /** See `Locks.resetJob`. */
    resetJob: (tables: WritableTables<T>, input: { name: string }, context: Context) => boolean;
  },
  {
    /** See `Locks.inspect`. */
    get: (
      tables: ReadableTables<T>,
      name: string,
      context: Context,
    ) => queries.LockInfo | undefined;
    /** See `Locks.list`. */
    list: (tables: ReadableTables<T>, options: ListOptions, context: Context) => queries.LockPage;
    /** See `Locks.inspectJob`. */
    job: (tables: ReadableTables<T>, name: string, context: Context) => queries.JobInfo | undefined;
    /** See `Locks.listJobs`. */
    listJobs: (
      tables: ReadableTables<T>,
      options: ListOptions,
      context: Context,
    ) => queries.JobPage;
  }
>;

const tokenFloor = exactInput<{ above: number }>({
  above: schema.wholeNumber({ from: 0, to: MAX_TOKEN_FLOOR }),
});

const run = { ...claim, ...jobRules, dueAt: natural };
const runStart = exactInput<jobs.StartInput>(
  {
    ...run,
    previousDueAt: natural,
    awaitsPrevious: schema.optional(schema.flag),
    manualLock: schema.optional(text),
  },
  // The client chooses the lock name for a manual run, so check that the name belongs to this job.
  // Otherwise, a client with permission to run one job could use it to take any lock.
  ({ name, manualLock }) => {
    const isOfJob = (lock: unknown) => String(lock).replace(/@\w+$/, "@") === `${name}@`;
    const ofJob = schema.is(`"${name}@" followed by letters and digits`, isOfJob);
    return schema.optional(ofJob)(manualLock, "manualLock");
  },
);
const watchedClaim = exactInput<queue.WatchedClaim>({
  key: schema.text,
  token: schema.optional(natural),
});

const rules = defineState({
  tables: jobs.jobTables,
  commands: {
    acquire: checked(
      exactInput<queue.AcquireInput>({ ...claim, waits: schema.flag }),
      queue.acquire,
    ),
    renew: checked(
      exactInput<ClaimName & queue.HeldLock>({ ...claimName, token: natural }),
      queue.renew,
    ),
    release: checked(exactInput<ClaimName>(claimName), queue.release),
    check: checked(
      exactInput<queue.HeldLock>({ name: text, token: natural }),
      asOwner(queue.check),
    ),
    startRun: checked(runStart, jobs.startRun),
    retryRun: checked(exactInput<jobs.RetryInput>(run), jobs.retryRun),
    finishRun: checked(
      exactInput<jobs.FinishInput>({ ...claimName, hasFailed: schema.optional(schema.flag) }),
      jobs.finishRun,
    ),
    revoke: checked(
      exactInput<queue.RevokeInput>({ name: text, immediately: schema.optional(schema.flag) }),
      asOwner(queue.revoke),
    ),
    raiseTokens: checked(tokenFloor, asOwner(raiseTokens)),
    endRestoreWait: asOwner(endRestoreWait),
    resetJob: checked(exactInput<{ name: string }>({ name: text }), asOwner(jobs.resetJob)),
  },
  adminCommands: ["revoke", "raiseTokens", "endRestoreWait", "resetJob"],
  onRestore: queue.onRestore,
  queries: {
    hasClaim: checked(watchedClaim, queue.hasClaim),
    get: checked(standardSchema<string>(text), queries.get),
    list: checked(exactInput<ListOptions>(listOptions), queries.list),
    job: checked(standardSchema<string>(text), queries.job),
    listJobs: checked(exactInput<ListOptions>(listOptions), queries.listJobs),
  },
});
markAsGuard(rules.commands.check);

/**
 * The full state definition, including the commands and queries that are internal to this package.
 */
export const definition = owningPrivateTables(rules);

// Assigning to this type makes the compiler check the public signatures against the real
// definition.
const publicPart: PublicDefinition<typeof jobs.jobTables> = Object.freeze({
  ...definition,
  kind: "locks",
});

/** The value exposed as `locks.state`. The cast does nothing more than hide the record types. */
export const state = publicPart as unknown as LocksState;
