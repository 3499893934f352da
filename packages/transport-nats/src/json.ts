// Encodes the transport's own messages, as opposed to the Raft messages that go through the codec.

import type { schema } from "@quorate/contracts/adapter-kit";

const MAX_BYTES = 8192;

export function encodeJson(value: object): Uint8Array {
  return Buffer.from(JSON.stringify(value));
}

/** Parses a message, or returns undefined if it's invalid or doesn't match the schema. */
export function decodeJson(expected: schema.Schema, data: Uint8Array): unknown {
  if (data.length > MAX_BYTES) return undefined;
  try {
    const value: unknown = JSON.parse(Buffer.from(data).toString());
    return expected(value, "") === undefined ? value : undefined;
  } catch {
    return undefined;
  }
}
