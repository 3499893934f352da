// Converts the result of `StateMachine.snapshot` to chunks, or to one array of bytes. That result
// comes from a user's code, so its type is checked.

import type { SnapshotContent } from "../state-machine.ts";
import { concatBytes } from "../adapter-kit/bytes.ts";
import { bytes, check, is, type Schema } from "../adapter-kit/schema.ts";
import { ignoreRejection } from "./machine-results.ts";

const contentSchema = is(
  "a Uint8Array or an iterable of them",
  (value) => typeof value === "object" && value !== null && Symbol.iterator in value,
);

/**
 * Returns the content in chunks. A `Uint8Array` is a single chunk.
 *
 * It takes the first step at once, because a generator begins only then. If that step came later,
 * the generator would capture commands after the snapshot's index, and a restore would apply them
 * twice.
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
  // This is not a generator, because `return` must reach the source even before the first `next`.
  const chunks: IterableIterator<Uint8Array> = {
    next: () => unread.shift() ?? readNext(),
    return: () => source.return?.() ?? { done: true, value: undefined },
    [Symbol.iterator]: () => chunks,
  };
  return chunks;
}

/** Returns the whole content as one array, for tests and small states. */
export function snapshotBytes(content: SnapshotContent): Uint8Array {
  const chunks = [...snapshotChunks(content)];
  const [first] = chunks;
  return first !== undefined && chunks.length === 1 ? first : concatBytes(chunks);
}

function checkContent(expected: Schema, part: string, value: unknown): void {
  check(expected, {
    name: `${part} of the state machine's snapshot()`,
    value,
    code: "QUORATE_SNAPSHOT_FAILED",
    hint: "return bytes without async, such as new TextEncoder().encode(JSON.stringify(state))",
  });
}
