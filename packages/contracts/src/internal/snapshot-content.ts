// Converts the result of `StateMachine.snapshot` to pieces, or to one array of bytes. That result
// comes from a user's code, so its type is checked.

import type { SnapshotContent } from "../state-machine.ts";
import { concatBytes } from "./bytes.ts";
import { bytes, checkArgument, is, listOf } from "./schema.ts";

const contentSchema = is(
  "a Uint8Array or an iterable of them",
  (value) => typeof value === "object" && value !== null && Symbol.iterator in value,
);
const piecesSchema = listOf(bytes);

/** Returns the content in pieces. A `Uint8Array` is a single piece. */
export function snapshotPieces(content: SnapshotContent): Iterable<Uint8Array> {
  checkArgument(contentSchema, "content", content);
  return content instanceof Uint8Array ? [content] : content;
}

/** Returns the whole content as one array, for tests and small states. */
export function snapshotBytes(content: SnapshotContent): Uint8Array {
  const pieces = [...snapshotPieces(content)];
  checkArgument(piecesSchema, "content", pieces);
  const [first] = pieces;
  return first !== undefined && pieces.length === 1 ? first : concatBytes(pieces);
}
