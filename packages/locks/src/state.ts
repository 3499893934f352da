// Locks and jobs as a replicated state. queue.ts and jobs.ts contain the rules.

import { shape } from "@quorate/contracts/adapter-kit";
import { checked, defineState, refusal } from "@quorate/state";
import {
  claim,
  type ClaimInput,
  type ClaimName,
  claimName,
  natural,
  schema,
  text,
} from "./inputs.ts";
import { finishRun, jobTables, runsOf, type StartInput, startRun } from "./jobs.ts";
import * as queue from "./queue.ts";

const heldLock = schema<{ name: string; token: number }>({ name: text, token: natural });
const tokenFloor = schema<{ above: number }>({
  above: shape.wholeNumber({ from: 0, to: queue.MAX_TOKEN_FLOOR }),
});

const definition = defineState({
  tables: jobTables,
  commands: {
    acquire: checked(
      schema<ClaimInput & { waits: boolean }>({ ...claim, waits: shape.flag }),
      queue.acquire,
    ),
    renew: checked(
      schema<ClaimName & { token: number }>({ ...claimName, token: natural }),
      queue.renew,
    ),
    release: checked(schema<ClaimName>(claimName), queue.release),
    /** Throws the refusal `QUORATE_LOCK_LOST` unless the token holds the lock. Call it from your own commands. */
    check: checked(heldLock, (tables, input, context) => {
      const [first] = queue.queueOf(tables, input.name, context);
      const isHeld = first?.token !== undefined && first.token === input.token && !first.isRevoked;
      if (!isHeld) throw refusal("QUORATE_LOCK_LOST", { name: input.name });
    }),
    startRun: checked(
      schema<StartInput>({ ...claim, dueAt: natural, previousDueAt: natural }),
      startRun,
    ),
    finishRun: checked(schema<ClaimName>(claimName), finishRun),
    revoke: checked(
      schema<queue.RevokeInput>({ name: text, immediately: shape.optional(shape.flag) }),
      queue.revoke,
    ),
    raiseTokens: checked(tokenFloor, queue.raiseTokens),
  },
  adminCommands: ["revoke", "raiseTokens"],
  onRestore: queue.onRestore,
  queries: {
    /** Does not read the time, so a watch reports a change at once. */
    isFirst({ lockQueues }, { name, id }: ClaimName) {
      const first = lockQueues.get(name)?.[0];
      return first?.id === id && !first.isRevoked;
    },
    get(tables, name: string, context) {
      const [first, ...others] = queue.queueOf(tables, name, context);
      if (first === undefined) return undefined;
      const { owner, token, ttlMs, isRevoked = false } = first;
      const expiresAt = context.now + queue.remainingMs(first, context);
      return {
        name,
        owner,
        token,
        ttlMs,
        expiresAt,
        isRevoked,
        waiting: others.map((other) => other.owner),
      };
    },
    job(tables, name: string, context) {
      const job = tables.lockJobs.get(name);
      if (job === undefined) return undefined;
      const { running, interrupted } = runsOf(tables, name, context);
      return {
        latestDueAt: job.latestDueAt,
        running: running.map(({ dueAt, owner }) => ({ dueAt, owner })),
        incomplete: [...job.incomplete.map(({ run }) => run), ...interrupted],
      };
    },
  },
});

/** The type of `locks.state`. Its name keeps the declarations of states that contain it short. */
export interface LocksState extends Readonly<typeof definition> {}

export const state: LocksState = definition;
