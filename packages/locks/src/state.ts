// Locks and jobs as a replicated state. queue.ts, tokens.ts and jobs.ts contain the rules.

import { shape } from "@quorate/contracts/adapter-kit";
import { checked, defineState } from "@quorate/state";
import { queueOf, remainingMs } from "./claims.ts";
import { claim, type ClaimName, claimName, natural, schema, text } from "./inputs.ts";
import * as jobs from "./jobs.ts";
import * as queue from "./queue.ts";
import { MAX_TOKEN_FLOOR, raiseTokens } from "./tokens.ts";

const tokenFloor = schema<{ above: number }>({
  above: shape.wholeNumber({ from: 0, to: MAX_TOKEN_FLOOR }),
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
    startRun: checked(
      schema<jobs.StartInput>({ ...claim, dueAt: natural, previousDueAt: natural }),
      jobs.startRun,
    ),
    finishRun: checked(schema<ClaimName>(claimName), jobs.finishRun),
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
    get(tables, name: string) {
      const [first, ...others] = queueOf(tables, name);
      if (first === undefined) return undefined;
      const { owner, token, ttlMs, isRevoked } = first.claim;
      return {
        name,
        owner,
        token,
        ttlMs,
        remainingMs: Math.min(remainingMs(tables, first.key), ttlMs),
        isRevoked,
        waiting: others.map((other) => other.claim.owner),
      };
    },
    job(tables, name: string, context) {
      const job = tables.lockJobs.get(name);
      if (job === undefined) return undefined;
      const { running, interrupted } = jobs.runsOf(tables, name, job);
      return {
        latestDueAt: job.latestDueAt,
        /** Present if `latestDueAt` is more than a minute in the future. */
        blockedForMs: jobs.isBlocked(job, context) ? job.latestDueAt - context.now : undefined,
        running: running.map(({ dueAt, owner }) => ({ dueAt, owner })),
        incomplete: [...job.incomplete.map(({ run }) => run), ...interrupted],
      };
    },
  },
});

/** The type of `locks.state`. Its name keeps the declarations of states that contain it short. */
export interface LocksState extends Readonly<typeof definition> {}

export const state: LocksState = definition;
