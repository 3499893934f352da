// Downloads objects concurrently. A day of history can have up to 86,400 segments, which would take
// most of an hour to fetch one at a time.

import type { Listed } from "../format/keys.ts";
import { sizeOf } from "./contents.ts";

/**
 * Kept below ten, because Node.js warns about a memory leak if more than ten listeners are added to
 * the caller's abort signal.
 */
const MAX_DOWNLOADS = 8;
const MAX_BYTES = 16 * 2 ** 20;

/** Yields each object along with its `download` result, preserving the order of `objects`. */
export async function* prefetch<Result>(
  objects: Iterable<Listed> | AsyncIterable<Listed>,
  download: (object: Listed) => Promise<Result>,
): AsyncIterable<readonly [Listed, Result]> {
  const started = new Map<Listed, Promise<Result>>();
  async function* takeWhile(isFull: () => boolean) {
    for (const [object, result] of started) {
      if (!isFull()) return;
      started.delete(object);
      yield [object, await result] as const;
    }
  }
  for await (const object of objects) {
    const result = download(object);
    // Any error is thrown when this object is yielded. Until then, don't let it be reported as an
    // unhandled rejection.
    result.catch(() => {});
    started.set(object, result);
    yield* takeWhile(
      () => started.size >= MAX_DOWNLOADS || sizeOf([...started.keys()]) > MAX_BYTES,
    );
  }
  yield* takeWhile(() => true);
}
