// Implements `localState`, which runs a state without a cluster, for tests and in-browser demos. It
// uses the same engine as a real node, with a stand-in log that commits immediately.

import { codeOf } from "@quorate/contracts";
import { checkArgument, checkRuntime, schema } from "@quorate/contracts/adapter-kit";
import { batchCaller } from "./callers/batch.ts";
import type { Batch, Calls, Changes, ChangesOptions, Reads } from "./callers/caller-types.ts";
import { callers } from "./callers/callers.ts";
import { followChanges } from "./changes/follow.ts";
import { localWatch } from "./changes/local-watch.ts";
import type { State } from "./definition/definition.ts";
import type { EngineContext } from "./engine/engine.ts";
import type { CommandFailure } from "./engine/failures.ts";
import { migratePath } from "./engine/migrations.ts";
import { type StateSize, TableEngine } from "./engine/table-engine.ts";
import { resolveLimits, type StateLimits } from "./limits.ts";
import { type Call, type CallBatch, copyCall, encodeBody } from "./protocol/call.ts";
import { decodeCompletion } from "./protocol/completion.ts";
import { unwrap, type CallResult, resultOf } from "./protocol/result.ts";

/** Options for `localState`. */
export type LocalStateOptions = {
  /**
   * Returns the current time in milliseconds since the Unix epoch. Defaults to `Date.now`.
   * Advancing this clock increases `context.elapsedMs` and causes records to expire.
   */
  readonly now?: () => number;
  readonly limits?: Partial<StateLimits>;
  /** Called when a command throws. The same error is also passed to the caller as `cause`. */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
};

/** An in-process state with the same functions as a state that runs in a cluster. */
export type LocalState<S extends State> = {
  readonly call: Calls<S, never>;
  readonly batch: Batch<S>;
  readonly read: Reads<S, never>;
  /** The change feed. Expired records only show up as deletions the next time the state is used. */
  readonly changes: Changes<S>;
  /** Runs all unfinished migration steps in order. Rejects with the same errors as a call. */
  readonly migrate: () => Promise<void>;
  /**
   * Returns a hash of the records as 16 hex digits. States with the same records have the same
   * hash.
   */
  readonly stateHash: () => string;
  readonly size: () => StateSize;
};

const optionsSchema = schema.exactObject<LocalStateOptions>({
  now: schema.optional(schema.callback),
  limits: schema.optional(schema.anyObject),
  onCommandFailed: schema.optional(schema.callback),
});

/**
 * Runs a state in the current process, without a cluster. Calls go through the same validation,
 * encoding and commands as they would on a leader.
 *
 * Throws `QUORATE_STATE_INVALID` if the state has invalid or conflicting names, or
 * `QUORATE_OPTIONS_INVALID` if the limits are invalid.
 *
 * @example
 * const { call } = localState({ counters });
 * expect(await call.counters.add({ name: "hits", by: 1 })).toBe(1);
 */
export function localState<S extends State>(
  state: S,
  options: LocalStateOptions = {},
): LocalState<S> {
  checkRuntime();
  checkArgument(optionsSchema, "options", options);
  const log = new LocalLog(state, options);
  const planners = callers(state, "plan", (each) => each);
  const watchChanges = localWatch(() => log.currentEngine());
  const call = (each: Call) => withCauses((causes) => log.submit(each, causes).then(unwrap));
  const batch: Batch<S> = (plan, batchOptions) =>
    withCauses(async (causes) => {
      const submitBatch = batchCaller<S, unknown>(planners, (calls, others) => {
        checkArgument(schema.onlyKeys("atomic"), "options", others);
        return log.submit(calls, causes).then(unwrap);
      });
      const results = await submitBatch(plan, batchOptions);
      for (const result of results) {
        if (result.status === "rejected") addCause(result.reason, causes);
      }
      return results;
    });
  return {
    call: callers(state, "call", call),
    batch,
    read: callers(state, "read", (query) => log.read(query)),
    changes: callers(state, "changes", ({ path }, given?: ChangesOptions) =>
      followChanges(watchChanges, path, given),
    ),
    async migrate() {
      for (const { name } of log.currentEngine().migrations.steps) {
        let isDone = false;
        while (!isDone) {
          const progress = await call({ path: migratePath, input: name });
          isDone = (progress as { isDone: boolean }).isDone; // the `migratePath` result type
        }
      }
    },
    stateHash: () => log.currentEngine().hash,
    size: () => log.currentEngine().size,
  };
}

/** Stands in for Raft by running each request on the engine and committing it immediately. */
class LocalLog {
  readonly #engine: TableEngine;
  readonly #readClock: () => number;
  /** Collects the errors thrown by commands in the current request. */
  #causes: unknown[] = [];
  #now: number;
  #elapsedMs = 0;
  #revision = 0;
  #index = 0;

  constructor(state: State, { now = Date.now, limits, onCommandFailed }: LocalStateOptions) {
    this.#readClock = now;
    this.#now = now();
    this.#engine = new TableEngine(state, {
      limits: resolveLimits(limits),
      onCommandFailed: (failure) => {
        this.#causes.push(failure.error);
        onCommandFailed?.(failure);
      },
    });
  }

  async submit(call: Call | CallBatch, causes: unknown[]): Promise<CallResult> {
    const body = encodeBody(call);
    // Yield first, so that a call made from inside a command runs after that command finishes, as
    // it would in a cluster.
    await Promise.resolve();
    this.#causes = causes;
    const { completion, revisions } = this.currentEngine().run(body, this.#context(1));
    this.#commit(revisions);
    return resultOf(decodeCompletion(completion), { index: this.#index, term: 1 }, false);
  }

  async read(query: Call): Promise<unknown> {
    const copy = copyCall(query);
    // Yield just like `submit` does, so that calls and queries run in the order they were made.
    await Promise.resolve();
    return this.currentEngine().read(copy, this.#context(0));
  }

  /** Catches up with the clock, deletes any expired records and returns the engine. */
  currentEngine(): TableEngine {
    const now = this.#readClock();
    this.#elapsedMs += Math.max(0, now - this.#now);
    this.#now = now;
    while (this.#engine.nextDueMs <= Math.floor(this.#elapsedMs)) {
      this.#commit(this.#engine.runDue(this.#context(1)));
    }
    return this.#engine;
  }

  #context(revisionsAhead: number): EngineContext {
    const revision = this.#revision + revisionsAhead;
    return { revision, now: this.#now, elapsedMs: Math.floor(this.#elapsedMs) };
  }

  #commit(revisions: number): void {
    this.#engine.seal();
    this.#engine.confirm();
    this.#revision += revisions;
    this.#index += 1;
  }
}

/**
 * Runs a request. If it fails because a command threw, the original error is attached as `cause`.
 */
async function withCauses<Result>(run: (causes: unknown[]) => Promise<Result>): Promise<Result> {
  const causes: unknown[] = [];
  try {
    return await run(causes);
  } catch (error) {
    addCause(error, causes);
    throw error;
  }
}

function addCause(error: unknown, causes: unknown[]): void {
  if (error instanceof Error && codeOf(error) === "QUORATE_COMMAND_FAILED") {
    error.cause = causes.shift();
  }
}
