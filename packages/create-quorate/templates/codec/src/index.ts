// A codec that writes JSON, with bytes as base64. This file defines only the format. `createCodec`
// adds size limits, validation and errors.

import type { Codec, Envelope } from "@quorate/contracts";
import { type CodecOptions, createCodec, decodeFailed } from "@quorate/contracts/adapter-kit";

const version = 1;
const utf8 = new TextDecoder("utf-8", { fatal: true });

/** Creates the codec. All nodes of a cluster must use the same one. */
export function textCodec(options: CodecOptions = {}): Codec {
  return createCodec({ name: "text", version, write, read }, options);
}

function write(envelope: Envelope): Uint8Array {
  return new TextEncoder().encode(JSON.stringify([version, envelope], writeBytes));
}

/**
 * Parses the bytes. It may throw or return any value, because `createCodec` accepts only a
 * well-formed envelope.
 */
function read(bytes: Uint8Array): unknown {
  const text = utf8.decode(bytes);
  if (!text.startsWith(`[${version},`) || !text.endsWith("]")) {
    throw decodeFailed(`is not a list of version ${version}`);
  }
  return JSON.parse(text, readBytes)[1];
}

/**
 * Replaces bytes with base64. It reads `this[key]` instead of `value`, because `JSON.stringify` has
 * already converted a Buffer with its `toJSON`.
 */
function writeBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array
    ? { base64: Buffer.from(original).toString("base64") }
    : value;
}

function readBytes(_key: string, value: { readonly base64?: unknown } | null): unknown {
  return typeof value?.base64 === "string"
    ? new Uint8Array(Buffer.from(value.base64, "base64"))
    : value;
}
