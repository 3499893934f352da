// Byte array helpers that stand in for Node.js's `Buffer`, which isn't available in browsers.

import * as schema from "./schema.ts";

const partsSchema = schema.listOf(schema.bytes);

/** Concatenates `parts` into a newly allocated array. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  schema.checkArgument(partsSchema, "parts", parts);
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
