// Catches a signal without adding a listener for it. Applications and libraries such as signal-exit
// count a signal's listeners to decide whether it's their job to end the process, and they may do
// so at any time. If they found one of ours, they'd leave the process running.
//
// Node.js starts catching a signal when `process` emits `newListener` for it, and stops when it
// emits `removeListener` and no listeners are left. We emit those events ourselves.

const emitter: NodeJS.EventEmitter = process;

/**
 * Calls `onUnhandled` instead of the default action if `signal` arrives and has no listeners.
 * Calling this function has no effect if the signal already has listeners. Node.js also removes the
 * trap when the last listener is removed, so call this again after each removal.
 */
export function trapSignal(signal: NodeJS.Signals, onUnhandled: () => void): void {
  const ownEmit = Object.getOwnPropertyDescriptor(process, "emit");
  const emit = emitter.emit.bind(process);
  // Node.js saves `process.emit` when it starts catching a signal, and delivers the signal to that.
  emitter.emit = (event, ...args) => {
    if (event === signal && process.listenerCount(signal) === 0) onUnhandled();
    return emit(event, ...args);
  };
  try {
    emit("newListener", signal, onUnhandled);
  } finally {
    if (ownEmit === undefined) Reflect.deleteProperty(process, "emit");
    else Object.defineProperty(process, "emit", ownEmit);
  }
}

/** Removes the signal's listeners and its trap, so that it terminates even a blocked process. */
export function restoreDefaultAction(signal: NodeJS.Signals): void {
  emitter.removeAllListeners(signal);
  emitter.emit("removeListener", signal, () => {});
}
