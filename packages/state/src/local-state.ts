// `localState`, which runs a state without a cluster, for tests and for demonstrations in a
// browser. It uses the same engine as a node, with a log that commits at once.

import { codeOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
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

/** The options of `localState`. */
export type LocalStateOptions = {
  /**
   * The clock, in ms since 1970. Default `Date.now`. When it moves forward, `context.elapsedMs`
   * grows and records expire.
   */
  readonly now?: () => number;
  readonly limits?: Partial<StateLimits>;
  /** Called with the error that a command threw. The caller also gets that error as `cause`. */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
};

/** A state that runs in this process, and has the same functions as the state of a cluster. */
export type LocalState<S extends State> = {
  readonly call: Calls<S, never>;
  readonly batch: Batch<S>;
  readonly read: Reads<S, never>;
  /** The change feed. The deletion of an expired record appears when the state is next used. */
  readonly changes: Changes<S>;
  /** Runs all unfinished steps of the migrations, in order. Rejects like a call. */
  readonly migrate: () => Promise<void>;
  /** Returns 16 hexadecimal digits that are equal for states with equal records. */
  readonly stateHash: () => string;
  readonly size: () => StateSize;
};

const optionsSchema = schema.exactObject<LocalStateOptions>({
  now: schema.optional(schema.callback),
  limits: schema.optional(schema.anyObject),
  onCommandFailed: schema.optional(schema.callback),
});

/**
 * Runs a state in this process, without a cluster. Calls go through the same checks, encoding and
 * commands as on a leader.
 *
 * Throws `QUORATE_STATE_INVALID` if names in the state are invalid or clash, and
 * `QUORATE_OPTIONS_INVALID` for invalid limits.
 *
 * @example
 * const { call } = localState({ counters });
 * expect(await call.counters.add({ name: "hits", by: 1 })).toBe(1);
 */
export function localState<S extends State>(
  state: S,
  options: LocalStateOptions = {},
): LocalState<S> {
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
          isDone = (progress as { isDone: boolean }).isDone; // the result of `migratePath`
        }
      }
    },
    stateHash: () => log.currentEngine().hash,
    size: () => log.currentEngine().size,
  };
}

/** Takes the place of Raft: it runs each request on the engine and commits it at once. */
class LocalLog {
  readonly #engine: TableEngine;
  readonly #readClock: () => number;
  /** Collects the errors that the commands of the running request throw. */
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
    // If a command makes this call, the call must run after that command, as it does in a cluster.
    await Promise.resolve();
    this.#causes = causes;
    const { completion, revisions } = this.currentEngine().run(body, this.#context(1));
    this.#commit(revisions);
    return resultOf(decodeCompletion(completion), { index: this.#index, term: 1 }, false);
  }

  async read(query: Call): Promise<unknown> {
    const copy = copyCall(query);
    // Waits as long as `submit` does, so that calls and queries keep their order.
    await Promise.resolve();
    return this.currentEngine().read(copy, this.#context(0));
  }

  /** Reads the clock and deletes the expired records. Returns the engine. */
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

/** Runs a request. If it fails, its error gets the error of the command as its cause. */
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
