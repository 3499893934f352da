// Finds a task of node-cron and reads its options, for node-cron.ts.
//
// node-cron passes only a name and a due time to its coordinator, and a task has no public access
// to its options. So this file searches the registry of tasks, and reads fields that node-cron
// does not declare.

import { createRequire } from "node:module";
import { QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import { getTasks, type ScheduledTask } from "node-cron";

/** The function `getTasks` of node-cron. */
export type GetTasks = () => ReadonlyMap<string, object>;

export type Settings = {
  readonly noOverlap?: boolean;
  readonly maxExecutions?: number;
  readonly maxRandomDelay?: number;
};

/** A task, with the fields that node-cron does not declare. */
export type Task = ScheduledTask & {
  readonly timeMatcher: { getNextMatch(after: Date): Date };
  logger: Record<"info" | "warn" | "error" | "debug", (...logged: readonly unknown[]) => void>;
  /** Present if the task is a function. */
  readonly runner?: Settings & {
    readonly runCoordinator: unknown;
    onMatch(date: Date, execution: object): unknown;
    onMaxExecutions(date: Date): void;
  };
  /** The options of a background task, which is a file that runs in a child process. */
  readonly options?: Settings;
  /** The coordinator of a background task. */
  readonly runCoordinator?: unknown;
  /** The child process of a background task. */
  readonly forkProcess?: Record<"once" | "off", (event: "exit", listener: () => void) => void>;
};

const hasCalendar = schema.object({ timeMatcher: schema.port("TimeMatcher", "getNextMatch") });

/**
 * Returns the task with this name. If several tasks have the name, it prefers the task that uses
 * `coordinator`. Throws `QUORATE_OPTIONS_INVALID` if there is no such task.
 */
export function findTask(
  name: string,
  {
    coordinator,
    registry,
  }: { readonly coordinator: object; readonly registry?: GetTasks | undefined },
): Task {
  const registries = registry === undefined ? [getTasks, ...requiredRegistries()] : [registry];
  const tasks = registries
    .flatMap((each) => [...each().values()])
    .filter((task): task is Task => hasCalendar(task, "") === undefined)
    .filter((task) => task.name === name && (task.runner ?? task.options) !== undefined);
  const usesCoordinator = (task: Task) => (task.runner ?? task).runCoordinator === coordinator;
  const found = tasks.find(usesCoordinator) ?? tasks[0];
  if (found !== undefined) return found;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `the options of the task "${name}" cannot be read, so it does not run`,
    hint: "Use node-cron 4.6. If it is bundled or installed twice, pass the option getTasks.",
  });
}

/** Returns the options of a task. Throws `QUORATE_OPTIONS_INVALID` if they cannot be honoured. */
export function settingsOf(task: Task, { maxAttempts = 1 }: { maxAttempts?: number | undefined }) {
  if (task.runner !== undefined) return task.runner;
  const settings = task.options ?? {};
  const reject = (option: string, reason: string) =>
    new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `the background task "${task.name}" cannot have ${option}: ${reason}`,
      hint: "Remove the option, or schedule a function instead of a file.",
    });
  if ((settings.maxRandomDelay ?? 0) > 0) {
    throw reject("maxRandomDelay", "a stop during the delay would never release its lock");
  }
  if (maxAttempts > 1) throw reject("maxAttempts", "it cannot be started for a past due time");
  return settings;
}

/**
 * Returns the `getTasks` of each copy of node-cron that `require` has loaded. `require` and
 * `import` load different copies, and each copy has its own tasks.
 */
function requiredRegistries(): GetTasks[] {
  const { cache } = createRequire(process.execPath);
  return Object.keys(cache)
    .filter((path) => path.endsWith("node-cron.cjs"))
    .map((path) => cache[path]?.exports as { getTasks?: GetTasks } | undefined) // its entry point
    .flatMap((exports) => exports?.getTasks ?? []);
}
