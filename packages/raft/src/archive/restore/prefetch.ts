// Downloads several objects at once. A day has up to 86,400 segments, and one request at a time
// would take most of an hour.

import type { Listed } from "../format/keys.ts";
import { sizeOf } from "./contents.ts";

/** Node warns of a leak if more than ten downloads listen to the caller's signal. */
const MAX_DOWNLOADS = 8;
const MAX_BYTES = 16 * 2 ** 20;

/** Yields each object with the result of `download`, in the order of `objects`. */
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
    // The rejection is thrown in its turn, and must not count as unhandled until then.
    result.catch(() => {});
    started.set(object, result);
    yield* takeWhile(
      () => started.size >= MAX_DOWNLOADS || sizeOf([...started.keys()]) > MAX_BYTES,
    );
  }
  yield* takeWhile(() => true);
}
