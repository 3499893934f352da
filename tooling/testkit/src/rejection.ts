// Turns a promise rejection into a value that a test can inspect.

/**
 * Resolves to the error that `promise` rejects with. The handler is attached immediately, so that
 * an early rejection isn't reported as unhandled.
 */
export function rejectionOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => Promise.reject(new Error("expected the promise to reject, but it resolved")),
    (error: unknown) => error,
  );
}
