// Turns the rejection of a promise into a value that a test can examine.

/**
 * The error that a promise ends with. Attached at once, so that an early rejection is not called
 * unhandled.
 */
export function rejectionOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => Promise.reject(new Error("resolved, but a rejection was expected")),
    (error: unknown) => error,
  );
}
