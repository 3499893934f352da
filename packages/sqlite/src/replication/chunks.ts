// Joins the chunks of several sources of a snapshot.

/**
 * Yields the chunks of all sources in order. When the iteration ends, it ends all sources and calls
 * `onEnd` once. A generator could not do that, because it runs no `finally` unless it has started.
 */
export function concatenated(
  sources: readonly Iterable<Uint8Array>[],
  onEnd?: () => void,
): IterableIterator<Uint8Array> {
  const remaining = sources.map((source) => source[Symbol.iterator]());
  let hasEnded = false;
  const end = (): IteratorReturnResult<undefined> => {
    for (const source of remaining.splice(0)) source.return?.();
    if (!hasEnded) onEnd?.();
    hasEnded = true;
    return { done: true, value: undefined };
  };
  const next = (): IteratorResult<Uint8Array> => {
    const step = remaining[0]?.next();
    if (step === undefined) return end();
    if (step.done !== true) return step;
    remaining.shift();
    return next();
  };
  const chunks = { next, return: end, [Symbol.iterator]: () => chunks };
  return chunks;
}
