// Catches errors that a transport leaves unhandled, which would crash a real node. Test runners
// catch these too, but they don't explain what the transport did wrong and often blame the wrong
// test.

import { messageOf } from "@quorate/contracts";

/** Holds one error list for each test that's currently running. */
const watchers = new Set<unknown[]>();
let restoreListeners: readonly (() => void)[] = [];

/**
 * Runs a test and fails it if there's an unhandled error. That error is reported in place of any
 * other failure, since it's probably the root cause.
 */
export async function withoutUnhandledErrors(run: () => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  if (watchers.size === 0) {
    restoreListeners = ["uncaughtException", "unhandledRejection"].map(replaceListeners);
  }
  watchers.add(errors);
  const [result] = await Promise.allSettled([run()]);
  // Wait one more event loop iteration to catch errors from sockets that have only just closed.
  await new Promise(setImmediate);
  watchers.delete(errors);
  if (watchers.size === 0) restoreListeners.forEach((restore) => restore());
  if (errors.length > 0) throw unhandled(errors[0]);
  if (result.status === "rejected") throw result.reason;
}

/**
 * Replaces the test runner's listeners for a process event. Returns a function that restores them.
 */
function replaceListeners(event: string): () => void {
  const emitter: NodeJS.EventEmitter = process;
  // `rawListeners` includes the wrappers added by `once`, so those listeners will still only fire
  // once after they're restored.
  const listeners = emitter.rawListeners(event) as (() => void)[];
  const record = (error: unknown) => watchers.forEach((errors) => errors.push(error));
  emitter.removeAllListeners(event).on(event, record);
  return () => {
    emitter.off(event, record);
    for (const listener of listeners) emitter.on(event, listener);
  };
}

function unhandled(cause: unknown): Error {
  const message =
    "Expected: the transport handles all socket errors and promise rejections, but this " +
    `unhandled error would have crashed the process: ${messageOf(cause)}`;
  return new Error(message, { cause });
}
