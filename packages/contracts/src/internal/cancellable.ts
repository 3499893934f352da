// Lets a consumer cancel an async generator at once. A plain generator queues `return()` behind a
// pending `next()`, so one that's waiting for a value would hold on to its resources until the
// value arrives, which may be never. It also skips its `finally` block if it hasn't started yet.

/**
 * Returns the generator that `start` creates, changed so that `return()` and `throw()` first abort
 * the `cancelled` signal. When that happens, the generator must stop waiting and finish.
 */
export function cancellable<Item>(
  start: (cancelled: AbortSignal) => AsyncGenerator<Item, void, undefined>,
): AsyncGenerator<Item, void, undefined> {
  const controller = new AbortController();
  const generator = start(controller.signal);
  const finish = generator.return.bind(generator);
  generator.return = (value) => {
    // Pass a reason, because the default one captures a stack trace.
    controller.abort("cancelled");
    return finish(value);
  };
  generator.throw = async (error: unknown) => {
    await generator.return();
    throw error;
  };
  return generator;
}
