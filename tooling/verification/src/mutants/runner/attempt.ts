// Runs a single test, treating hangs and uncaught errors as failures.

/**
 * A test is considered hung once the event loop has been idle for this long. CPU time isn't
 * counted, because otherwise a slow test on an overloaded host would make a surviving mutant look
 * caught.
 */
const HANG_MS = 1000;

/**
 * Returns the reason `action` failed, or undefined if it passed. As in Vitest, an uncaught error
 * counts as a failure.
 */
export async function failureOf(action: () => Promise<unknown>): Promise<string | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const start = performance.eventLoopUtilization();
  const watchdog = setInterval(() => {
    if (performance.eventLoopUtilization(start).idle > HANG_MS) reject(new Error("The test hung."));
  }, 100);
  process.on("uncaughtException", reject).on("unhandledRejection", reject);
  try {
    // Wait one more turn of the event loop, so that Node.js can report unhandled rejections.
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
