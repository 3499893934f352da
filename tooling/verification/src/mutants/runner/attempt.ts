// Runs a test, and decides whether it has failed.

/**
 * A test hangs if the event loop has been idle for this long. Time for computing does not count,
 * because a busy machine would then make a surviving mutant look caught.
 */
const HANG_MS = 1000;

/** Returns why the action failed, or undefined. An uncaught error is a failure, as in vitest. */
export async function failureOf(action: () => Promise<unknown>): Promise<string | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const start = performance.eventLoopUtilization();
  const watchdog = setInterval(() => {
    if (performance.eventLoopUtilization(start).idle > HANG_MS) reject(new Error("It hangs."));
  }, 100);
  process.on("uncaughtException", reject).on("unhandledRejection", reject);
  try {
    // Node reports an unhandled rejection only after the current turn of the event loop.
    action().then(() => setImmediate(resolve), reject);
    await promise;
    return undefined;
  } catch (error) {
    return String(error).slice(0, 300);
  } finally {
    clearInterval(watchdog);
    process.off("uncaughtException", reject).off("unhandledRejection", reject);
  }
}
