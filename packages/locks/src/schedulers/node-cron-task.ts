// Helpers that node-cron.ts uses to find a node-cron task and read its options.
//
// node-cron only passes a name and a due time to its coordinator, and tasks don't expose their
// options publicly. We therefore have to search the task registry and read fields that aren't in
// node-cron's type declarations.

import { createRequire } from "node:module";
import { invalidOption, schema } from "@quorate/contracts/adapter-kit";
import { getTasks, type ScheduledTask } from "node-cron";

/** The signature of node-cron's `getTasks` function. */
export type GetTasks = () => ReadonlyMap<string, object>;

export type Settings = {
  readonly noOverlap?: boolean;
  readonly maxExecutions?: number;
  readonly maxRandomDelay?: number;
};

/** A node-cron task, including the internal fields that its type declarations omit. */
export type Task = ScheduledTask & {
  readonly timeMatcher: { getNextMatch(after: Date): Date };
  logger: Record<"info" | "warn" | "error" | "debug", (...logged: readonly unknown[]) => void>;
  /** Only set for tasks that run a function rather than a file. */
  readonly runner?: Settings & {
    readonly runCoordinator: unknown;
    onMatch(date: Date, execution: object): unknown;
    onMaxExecutions(date: Date): void;
  };
  /** Options for a background task, which runs a file in a child process. */
  readonly options?: Settings;
  /** The run coordinator, for background tasks. */
  readonly runCoordinator?: unknown;
  /** The child process, for background tasks. */
  readonly forkProcess?: Record<"once" | "off", (event: "exit", listener: () => void) => void>;
};

const hasCalendar = schema.object({ timeMatcher: schema.port("a TimeMatcher", "getNextMatch") });

/**
 * Finds a task by name. If several tasks share the name, the one that uses `coordinator` is
 * preferred. Throws `QUORATE_OPTIONS_INVALID` if there's no match.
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
  const message = `can't run task "${name}" because its options couldn't be read`;
  const hint = "Use node-cron 4.6. If it's bundled or installed twice, pass the `getTasks` option.";
  throw invalidOption(message, hint);
}

/** Returns a task's options. Throws `QUORATE_OPTIONS_INVALID` if they can't be supported. */
export function settingsOf(task: Task, { maxAttempts = 1 }: { maxAttempts?: number | undefined }) {
  if (task.runner !== undefined) return task.runner;
  const settings = task.options ?? {};
  const hint = "Remove the option, or schedule a function instead of a file.";
  const reject = (option: string, reason: string) =>
    invalidOption(`background task "${task.name}" can't use \`${option}\`: ${reason}`, hint);
  if ((settings.maxRandomDelay ?? 0) > 0) {
    throw reject(
      "maxRandomDelay",
      "its lock would never be released if the task were stopped during the delay",
    );
  }
  if (maxAttempts > 1) {
    throw reject("maxAttempts", "a background task can't be started for a past due time");
  }
  return settings;
}

/**
 * Returns the `getTasks` function from every copy of node-cron in the `require` cache. This is
 * needed because `require` and `import` load separate copies, each with its own task registry.
 */
function requiredRegistries(): GetTasks[] {
  const { cache } = createRequire(process.execPath);
  return Object.keys(cache)
    .filter((path) => path.endsWith("node-cron.cjs"))
    .map((path) => cache[path]?.exports as { getTasks?: GetTasks } | undefined) // entry point
    .flatMap((exports) => exports?.getTasks ?? []);
}
