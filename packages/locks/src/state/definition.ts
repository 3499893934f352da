// Locks and jobs as a replicated state. queue.ts, tokens.ts and jobs.ts contain the rules.

import { shape } from "@quorate/contracts/internal";
import { checked, defineState } from "@quorate/state";
import {
  claim,
  type ClaimName,
  claimName,
  jobRules,
  type ListOptions,
  listOptions,
  natural,
  schema,
  text,
} from "./inputs.ts";
import * as jobs from "./jobs.ts";
import * as queries from "./queries.ts";
import * as queue from "./queue.ts";
import { MAX_TOKEN_FLOOR, raiseTokens } from "./tokens.ts";

const tokenFloor = schema<{ above: number }>({
  above: shape.wholeNumber({ from: 0, to: MAX_TOKEN_FLOOR }),
});

const run = { ...claim, ...jobRules, dueAt: natural };
const runStart = schema<jobs.StartInput>({
  ...run,
  previousDueAt: natural,
  awaitsPrevious: shape.optional(shape.flag),
  manualLock: shape.optional(text),
});

const definition = defineState({
  tables: jobs.jobTables,
  commands: {
    acquire: checked(schema<queue.AcquireInput>({ ...claim, waits: shape.flag }), queue.acquire),
    renew: checked(
      schema<ClaimName & queue.HeldLock>({ ...claimName, token: natural }),
      queue.renew,
    ),
    release: checked(schema<ClaimName>(claimName), queue.release),
    /**
     * Throws the refusal `QUORATE_LOCK_LOST` unless the token holds the lock. Call it from your own
     * commands.
     */
    check: checked(schema<queue.HeldLock>({ name: text, token: natural }), queue.check),
    startRun: checked(runStart, jobs.startRun),
    repeatRun: checked(schema<jobs.RepeatInput>(run), jobs.repeatRun),
    finishRun: checked(
      schema<jobs.FinishInput>({ ...claimName, hasFailed: shape.optional(shape.flag) }),
      jobs.finishRun,
    ),
    revoke: checked(
      schema<queue.RevokeInput>({ name: text, immediately: shape.optional(shape.flag) }),
      queue.revoke,
    ),
    raiseTokens: checked(tokenFloor, raiseTokens),
    resetJob: checked(schema<{ name: string }>({ name: text }), jobs.resetJob),
  },
  adminCommands: ["revoke", "raiseTokens", "resetJob"],
  onRestore: queue.onRestore,
  queries: {
    hasClaim: queue.hasClaim,
    get: queries.get,
    list: checked(schema<ListOptions>(listOptions), queries.list),
    job: queries.job,
    listJobs: checked(schema<ListOptions>(listOptions), queries.listJobs),
  },
});

/** The type of `locks.state`. Its name keeps the declarations of states that contain it short. */
export interface LocksState extends Readonly<typeof definition> {}

export const state: LocksState = definition;
