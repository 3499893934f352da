// JSON in the messages between members. A reader checks the shape, because any bytes may arrive.

import type { shape } from "@quorate/contracts/internal";

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function encodeJson(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

/** Returns undefined unless the bytes are JSON of the expected shape. */
export function decodeJson(bytes: Uint8Array, expected: shape.Shape): unknown {
  try {
    const value: unknown = JSON.parse(decoder.decode(bytes));
    return expected(value, "") === undefined ? value : undefined;
  } catch {
    return undefined;
  }
}
