// Numbers the event loop callbacks in which this thread uses a database, so that the reads in one
// callback can share a confirmation (rule 3 in index.ts).
//
// Sharing is safe because the thread blocks while it confirms a read. Every request that it can
// handle before it returns to the event loop had therefore arrived before that confirmation.

/** Captured at load time, so that fake timers can't keep a callback from ending. */
const nextTick = process.nextTick.bind(process);

let callbackId = 0;
let isEndScheduled = false;
let isMonitoring = false;

/** Returns a number that changes before this thread starts its next event loop callback. */
export function currentCallbackId(): number {
  if (!isMonitoring) {
    isMonitoring = true;
    // After an uncaught exception, Node.js can run the next callback before any pending ticks. We
    // add this listener on first use, because an import must leave the process unchanged.
    process.on("uncaughtExceptionMonitor", endCallback);
  }
  if (!isEndScheduled) {
    isEndScheduled = true;
    // A tick that's scheduled by a microtask runs after all the other microtasks, so the callback
    // includes reads that are separated by `await`.
    void Promise.resolve().then(() => nextTick(endCallback));
  }
  return callbackId;
}

function endCallback(): void {
  callbackId += 1;
  isEndScheduled = false;
}
