// Catches the errors that a transport leaves unhandled. Such an error ends a node's process. A test
// runner would report it without the rule, and often for another test.

import { messageOf } from "@quorate/contracts";

/** One list of errors for each test in progress. */
const watchers = new Set<unknown[]>();
let restoreListeners: readonly (() => void)[] = [];

/** Runs a test. An unhandled error fails it, and hides the failures that follow from that error. */
export async function withoutUnhandledErrors(run: () => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  if (watchers.size === 0) {
    restoreListeners = ["uncaughtException", "unhandledRejection"].map(replaceListeners);
  }
  watchers.add(errors);
  const [result] = await Promise.allSettled([run()]);
  // The errors of the last closed sockets arrive in the next turn of the event loop.
  await new Promise(setImmediate);
  watchers.delete(errors);
  if (watchers.size === 0) restoreListeners.forEach((restore) => restore());
  if (errors.length > 0) throw unhandled(errors[0]);
  if (result.status === "rejected") throw result.reason;
}

/** Takes an event of the process from the test runner. Returns a function that gives it back. */
function replaceListeners(event: string): () => void {
  const emitter: NodeJS.EventEmitter = process;
  // The list has the functions that `on` and `once` have registered.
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
    "Expected: a transport handles every error of its sockets and promises, " +
    `but this unhandled error would end the process: ${messageOf(cause)}`;
  return new Error(message, { cause });
}
