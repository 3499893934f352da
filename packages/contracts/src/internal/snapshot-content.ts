// Converts a state machine's snapshot to pieces, or to one array of bytes.

import { bytes, checkArgument, is, listOf } from "./shape.ts";
import type { SnapshotContent } from "../state-machine.ts";

const contentShape = is(
  "a Uint8Array or an iterable of them",
  (value) => typeof value === "object" && value !== null && Symbol.iterator in value,
);
const partsShape = listOf(bytes);

/** Returns the content in pieces. A `Uint8Array` is a single piece. */
export function snapshotPieces(content: SnapshotContent): Iterable<Uint8Array> {
  checkArgument(contentShape, "content", content);
  return content instanceof Uint8Array ? [content] : content;
}

/** Returns the whole content as one array, for tests and small states. */
export function snapshotBytes(content: SnapshotContent): Uint8Array {
  checkArgument(contentShape, "content", content);
  if (content instanceof Uint8Array) return content;
  const pieces = [...content];
  const [first] = pieces;
  return first !== undefined && pieces.length === 1 ? first : concatBytes(pieces);
}

/** Returns a copy of all parts, one after the other. Browsers have no `Buffer.concat`. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  checkArgument(partsShape, "parts", parts);
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
