// JSON encoding for messages between nodes. Decoding always validates against a schema, because a
// peer could send arbitrary bytes.

import type { schema } from "@quorate/contracts/adapter-kit";

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function encodeJson(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

/** Parses the bytes as JSON. Returns undefined if they're malformed or don't match the schema. */
export function decodeJson(bytes: Uint8Array, expected: schema.Schema): unknown {
  try {
    const value: unknown = JSON.parse(decoder.decode(bytes));
    return expected(value, "") === undefined ? value : undefined;
  } catch {
    return undefined;
  }
}
