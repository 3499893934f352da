// Locks and jobs as a replicated state. This file lists the commands and queries with the schemas
// of their inputs. queue.ts, tokens.ts and jobs.ts contain the rules.

import { schema } from "@quorate/contracts/adapter-kit";
import {
  checked,
  type Context,
  type Data,
  type Definition,
  defineState,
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
  inputSchema,
  standardSchema,
  text,
} from "./inputs.ts";
import * as jobs from "./jobs.ts";
import * as queries from "./queries.ts";
import * as queue from "./queue.ts";
import { endRestoreWait } from "./restore-wait.ts";
import { MAX_TOKEN_FLOOR, raiseTokens } from "./tokens.ts";

/**
 * The type of `locks.state`. It contains the commands and queries that applications may use. The
 * records of its tables, and the commands that `Locks` sends, can change in any release.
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
     * Throws the rejection `QUORATE_LOCK_LOST` unless the token holds the lock. Call it at the
     * start of your own commands.
     */
    check: (tables: WritableTables<T>, lock: queue.HeldLock, context: Context) => void;
    /** See `Locks.revoke`. */
    revoke: (tables: WritableTables<T>, input: queue.RevokeInput, context: Context) => boolean;
    /** Makes all later tokens larger than `above`. Returns the counter of the tokens. */
    raiseTokens: (tables: WritableTables<T>, input: { above: number }, context: Context) => number;
    /** Lets a restored cluster grant locks now. Call it only if all old holders have stopped. */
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
const runStart = inputSchema<jobs.StartInput>({
  ...run,
  previousDueAt: natural,
  awaitsPrevious: schema.optional(schema.flag),
  manualLock: schema.optional(text),
});

const rules = defineState({
  tables: jobs.jobTables,
  commands: {
    acquire: checked(
      inputSchema<queue.AcquireInput>({ ...claim, waits: schema.flag }),
      queue.acquire,
    ),
    renew: checked(
      inputSchema<ClaimName & queue.HeldLock>({ ...claimName, token: natural }),
      queue.renew,
    ),
    release: checked(inputSchema<ClaimName>(claimName), queue.release),
    check: checked(
      exactInput<queue.HeldLock>({ name: text, token: natural }),
      asOwner(queue.check),
    ),
    startRun: checked(runStart, jobs.startRun),
    retryRun: checked(inputSchema<jobs.RetryInput>(run), jobs.retryRun),
    finishRun: checked(
      inputSchema<jobs.FinishInput>({ ...claimName, hasFailed: schema.optional(schema.flag) }),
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
    hasClaim: queue.hasClaim,
    get: checked(standardSchema<string>(text), queries.get),
    list: checked(exactInput<ListOptions>(listOptions), queries.list),
    job: checked(standardSchema<string>(text), queries.job),
    listJobs: checked(exactInput<ListOptions>(listOptions), queries.listJobs),
  },
});

/** The whole definition, with the commands and queries that only this package sends. */
export const definition = owningPrivateTables(rules);

// The assignment lets the compiler compare the public signatures with the definition.
const publicPart: PublicDefinition<typeof jobs.jobTables> = Object.freeze({
  ...definition,
  kind: "locks",
});

/** The value of `locks.state`. The cast only hides the types of the records. */
export const state = publicPart as unknown as LocksState;
