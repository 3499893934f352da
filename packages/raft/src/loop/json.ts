// JSON in the messages between nodes. A reader validates the value, because any bytes may arrive.

import type { schema } from "@quorate/contracts/adapter-kit";

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function encodeJson(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

/** Returns undefined unless the bytes are JSON that matches the schema. */
export function decodeJson(bytes: Uint8Array, expected: schema.Schema): unknown {
  try {
    const value: unknown = JSON.parse(decoder.decode(bytes));
    return expected(value, "") === undefined ? value : undefined;
  } catch {
    return undefined;
  }
}
