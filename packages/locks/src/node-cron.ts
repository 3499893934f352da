// The run coordinator of `node-cron`. Its keys consist of the name of a task, a colon, and the due time in ISO 8601.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { JobOptions, Locks } from "./locks.ts";

/** The interface `RunCoordinator` of node-cron. */
export type RunCoordinator = {
  shouldRun(key: string, ttlMs: number): Promise<boolean>;
  onComplete(key: string): Promise<void>;
};

const TIME_LENGTH = "2030-01-01T00:00:00.000Z".length;

/**
 * Returns a coordinator that lets one instance run each due time of a task. The task's `distributedLease` is the default of `ttlMs`.
 *
 * @example
 * cron.setRunCoordinator(coordinator(locks(node)));
 * cron.schedule("0 3 * * *", report, { name: "report", distributed: true });
 */
export function coordinator(locks: Locks, options: JobOptions = {}): RunCoordinator {
  checkArgument(shape.port("Locks", "runOnce"), "locks", locks);
  checkArgument(shape.anyObject, "options", options);
  const latestDueAt = new Map<string, number>();
  const finishers = new Map<string, () => Promise<void>>();
  return {
    shouldRun: (key, ttlMs) =>
      new Promise((resolve, reject) => {
        const [name, dueAt] = [key.slice(0, -TIME_LENGTH - 1), Date.parse(key.slice(-TIME_LENGTH))];
        const previousDueAt = latestDueAt.get(name);
        latestDueAt.set(name, dueAt);
        const task = Promise.withResolvers<void>();
        const finish = () => {
          finishers.delete(key);
          task.resolve();
          return run;
        };
        const work = () => {
          finishers.set(key, finish);
          resolve(true);
          return task.promise;
        };
        const run: Promise<void> = locks
          .runOnce(name, { ttlMs, ...options, dueAt, previousDueAt }, work)
          .then(resolve, reject);
      }),
    onComplete: async (key) => finishers.get(key)?.(),
  };
}
