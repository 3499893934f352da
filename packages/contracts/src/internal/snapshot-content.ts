// Converts the result of `StateMachine.snapshot` into chunks or a single byte array. The result
// comes from application code, so its type is checked at run time.

import type { SnapshotContent } from "../state-machine.ts";
import { concatBytes } from "../adapter-kit/bytes.ts";
import { bytes, check, is, type Schema } from "../adapter-kit/schema.ts";
import { ignoreRejection } from "./machine-results.ts";

const contentSchema = is(
  "a Uint8Array or an iterable of them",
  (value) => typeof value === "object" && value !== null && Symbol.iterator in value,
);

/**
 * Returns an iterator over the snapshot's chunks, treating a plain `Uint8Array` as a single chunk.
 *
 * The first chunk is read eagerly, because a generator doesn't run until its first `next` call. If
 * it started later, it could capture commands beyond the snapshot's index, and they would be
 * applied twice after a restore.
 */
export function snapshotChunks(content: SnapshotContent): IterableIterator<Uint8Array> {
  if (content instanceof Promise) ignoreRejection(content);
  checkContent(contentSchema, "the result", content);
  const source = (ArrayBuffer.isView(content) ? [content] : content)[Symbol.iterator]();
  const readNext = (): IteratorResult<Uint8Array> => {
    const step = source.next();
    if (step.done !== true) checkContent(bytes, "a chunk", step.value);
    return step;
  };
  const unread = [readNext()];
  // Use a hand-written iterator, because a generator wouldn't forward `return` to the source if it
  // was called before the first `next`.
  const chunks: IterableIterator<Uint8Array> = {
    next: () => unread.shift() ?? readNext(),
    return: () => source.return?.() ?? { done: true, value: undefined },
    [Symbol.iterator]: () => chunks,
  };
  return chunks;
}

/** Returns the entire snapshot as a single array. Intended for tests and small states. */
export function snapshotBytes(content: SnapshotContent): Uint8Array {
  const chunks = [...snapshotChunks(content)];
  const [first] = chunks;
  return first !== undefined && chunks.length === 1 ? first : concatBytes(chunks);
}

function checkContent(expected: Schema, part: string, value: unknown): void {
  check(expected, {
    name: `${part} of the state machine's \`snapshot()\``,
    value,
    code: "QUORATE_SNAPSHOT_FAILED",
    hint:
      "make `snapshot()` synchronous and return bytes, such as `new " +
      "TextEncoder().encode(JSON.stringify(state))`",
  });
}
