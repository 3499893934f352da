// Concatenates snapshot chunks from several sources.

/**
 * Yields the chunks from each source in order. When iteration ends, it closes every source and
 * calls `onEnd` exactly once. This can't be a generator, because a generator that's closed before
 * it starts never runs its `finally` block.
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
