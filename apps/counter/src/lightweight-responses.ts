// An optimization for the `quorate-counter` executable, whose process only runs our own code.

/**
 * Replaces the global `Request` and `Response` classes with those from Hono's Node.js adapter. Its
 * `Response` doesn't create a stream until something reads the body, which saves about a sixth of
 * the CPU time for an HTTP read.
 *
 * Never call this in an application's process. It can't be undone, and it changes how other code
 * behaves: for example, the result of `fetch` is no longer an `instanceof Response`.
 */
export async function useLightweightResponses(): Promise<void> {
  // Import the adapter lazily, because this module is also loaded by commands that don't need it.
  const { getRequestListener } = await import("@hono/node-server");
  // The adapter doesn't export its classes, so the only way to install them is to create a
  // listener.
  getRequestListener(() => undefined, { overrideGlobalObjects: true });
}
