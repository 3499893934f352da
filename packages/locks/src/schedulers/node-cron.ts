// The run coordinator for node-cron. Before each run, node-cron calls `shouldRun` with a key made
// up of the task name, a colon, and the due time in ISO 8601 format.
//
// Unlike the other guards, the coordinator doesn't invoke the task, because node-cron does that
// itself. The run's `work` function just waits for the event that signals that the task has
// finished.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { TaskContext } from "node-cron";
import { jobFields, type JobOptions, type JobRun } from "../jobs/options.ts";
import { isCausedByClose } from "../jobs/quiet-close.ts";
import { Interruption } from "../jobs/runner.ts";
import type { Locks } from "../locks.ts";
import { lastDueAt } from "./due-times.ts";
import { findTask, type GetTasks, settingsOf, type Task } from "./node-cron-task.ts";

/** Mirrors node-cron's `RunCoordinator` interface. */
export type RunCoordinator = {
  shouldRun(key: string, ttlMs: number): Promise<boolean>;
  onComplete(key: string): Promise<void>;
};

/** Options for `coordinator`. */
export type CoordinatorOptions = JobOptions & {
  /**
   * The `getTasks` function from your copy of node-cron. Only needed if the coordinator would
   * otherwise pick up a different copy.
   */
  readonly getTasks?: GetTasks;
};

const TIME_LENGTH = "2030-01-01T00:00:00.000Z".length;

const coordinatorOptions = schema.exactObject<CoordinatorOptions>({
  ...jobFields,
  getTasks: schema.optional(schema.callback),
});

const executionsByTask = new WeakMap<object, Executions>();

/**
 * Returns a coordinator that lets only one node run a task for each due time. See the guide for how
 * each task option behaves across nodes. `ttlMs` defaults to the task's `distributedLease` option.
 *
 * @example
 * cron.setRunCoordinator(coordinator(locks(node)));
 * cron.schedule("0 3 * * *", report, { name: "report", distributed: true });
 */
export function coordinator(locks: Locks, options: CoordinatorOptions = {}): RunCoordinator {
  checkArgument(schema.port("a `Locks` instance", "runOnce"), "locks", locks);
  checkArgument(coordinatorOptions, "options", options);
  const { getTasks: registry, ...job } = options;
  const finishing = new Map<string, Promise<void>>();
  const self: RunCoordinator = {
    async shouldRun(key, ttlMs) {
      const name = key.slice(0, -TIME_LENGTH - 1);
      const dueAt = Date.parse(key.slice(-TIME_LENGTH));
      const task = findTask(name, { coordinator: self, registry });
      const executions = executionsByTask.getOrInsertComputed(task, () => new Executions(task));
      const { noOverlap, maxExecutions = 0 } = settingsOf(task, job);
      const next = (after: number) => task.timeMatcher.getNextMatch(new Date(after)).getTime();
      const decision = Promise.withResolvers<boolean>();
      const work = (run: JobRun) => {
        if (run.attempt > 1) return executions.retry(run);
        decision.resolve(true);
        return executions.awaitEnd(run);
      };
      const run = {
        ttlMs,
        noOverlap: Boolean(noOverlap),
        onError: (error: unknown) => task.logger.error(error),
        ...job,
        dueAt,
        previousDueAt: lastDueAt(next, dueAt),
        // node-cron treats 0 as unlimited.
        maxRuns: maxExecutions > 0 && Number.isFinite(maxExecutions) ? maxExecutions : undefined,
        onRunsLeft: (runsLeft: number) => executions.setRunsLeft(runsLeft),
      };
      const finished = locks
        .runOnce(name, run, work)
        .then(decision.resolve, decision.reject)
        .finally(() => {
          finishing.delete(key);
          executions.destroyIfExhausted();
        });
      finishing.set(key, finished);
      return decision.promise;
    },
    onComplete: async (key) => finishing.get(key),
  };
  return self;
}

/**
 * Returns the current run, including its fencing token and abort signal. Returns undefined in
 * background tasks, or if the task was invoked through `execute()`.
 *
 * @example
 * cron.schedule("0 3 * * *", (context) => report(runOf(context)?.signal), options);
 */
export function runOf(
  context: Pick<TaskContext, "task" | "date" | "execution">,
): JobRun | undefined {
  checkArgument(schema.object({ date: schema.port("a Date", "getTime") }), "context", context);
  if (context.task === undefined || context.execution?.reason === "invoked") return undefined;
  return executionsByTask.get(context.task)?.runs.get(context.date.getTime());
}

/** Tracks a task's runs on this node, keyed by due time. */
class Executions {
  readonly runs = new Map<number, JobRun>();
  readonly #task: Task;
  readonly #ends = new Map<number, PromiseWithResolvers<void>>();
  #latest: TaskContext | undefined;
  #isExhausted = false;

  constructor(task: Task) {
    this.#task = task;
    task.on("execution:started", (context) => {
      if (context.execution?.reason === "scheduled") {
        this.#latest = context;
      }
    });
    task.on("execution:finished", (context) => this.#endOf(context)?.resolve());
    task.on("execution:failed", (context) =>
      this.#endOf(context)?.reject(context.execution?.error),
    );
    task.on("task:stopped", () => this.#onStopped());
    this.#filterLog();
  }

  /** Settles once node-cron has finished this run, or once it's clear that it never will. */
  async awaitEnd(run: JobRun): Promise<void> {
    const end = Promise.withResolvers<void>();
    const { forkProcess } = this.#task;
    const onExit = () => end.reject(new Interruption("the task's child process exited"));
    forkProcess?.once("exit", onExit);
    this.#ends.set(run.dueAt, end);
    this.runs.set(run.dueAt, run);
    try {
      await end.promise;
    } finally {
      forkProcess?.off("exit", onExit);
      this.#ends.delete(run.dueAt);
      this.runs.delete(run.dueAt);
    }
  }

  /**
   * Retries an interrupted run by calling the task with the original due time as its `date`. We
   * can't use the public `execute()` method, because it would pass the current time.
   */
  async retry(run: JobRun): Promise<void> {
    const execution = { id: String(run.token), reason: "scheduled", startedAt: new Date() };
    this.runs.set(run.dueAt, run);
    try {
      await this.#task.runner?.onMatch(new Date(run.dueAt), execution);
    } finally {
      this.runs.delete(run.dueAt);
    }
  }

  setRunsLeft(runsLeft: number): void {
    this.#isExhausted ||= runsLeft === 0;
  }

  /**
   * Destroys the task once `maxExecutions` has been reached across the cluster. node-cron wouldn't
   * do this by itself, because it only counts the runs on this node.
   */
  destroyIfExhausted(): void {
    const task = this.#task;
    if (!this.#isExhausted || this.runs.size > 0 || task.getStatus() === "destroyed") return;
    if (task.runner === undefined) {
      Promise.resolve(task.destroy()).catch((error: unknown) => task.logger.error(error));
    } else {
      task.runner.onMaxExecutions(new Date());
    }
  }

  /**
   * Keeps errors caused by shutdown out of the task's log. `quietOnClose` can't catch them, because
   * node-cron invokes the task and logs its errors directly.
   */
  #filterLog(): void {
    const { logger } = this.#task;
    const error = (...logged: readonly unknown[]) => {
      if ([...this.runs.values()].some((run) => isCausedByClose(logged[0], run))) return;
      logger.error(...logged);
    };
    // Wrap the logger rather than modifying it, because it's shared with other tasks. Call its
    // methods on the original object in case they rely on `this`.
    this.#task.logger = {
      info: (...logged) => logger.info(...logged),
      warn: (...logged) => logger.warn(...logged),
      debug: (...logged) => logger.debug(...logged),
      error,
    };
  }

  /**
   * Interrupts a run if its task was stopped during the random delay. node-cron doesn't emit a
   * completion event in that case, so the run's lock would otherwise be held forever.
   */
  #onStopped(): void {
    const latest = this.#latest;
    const hasDelay = (this.#task.runner?.maxRandomDelay ?? 0) > 0;
    if (!hasDelay || latest === undefined || latest.execution?.startedAt !== undefined) return;
    this.#endOf(latest)?.reject(new Interruption("the task was stopped during its random delay"));
  }

  #endOf({ date, execution }: TaskContext): PromiseWithResolvers<void> | undefined {
    return execution?.reason === "scheduled" ? this.#ends.get(date.getTime()) : undefined;
  }
}
