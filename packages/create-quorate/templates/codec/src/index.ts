// An example codec that encodes messages as JSON, using base64 for binary data. You only need to
// define the wire format, because `createCodec` adds size limits, validation and error handling.

import type { Codec, Envelope } from "@quorate/contracts";
import { type CodecOptions, createCodec, decodeFailed } from "@quorate/contracts/adapter-kit";

const version = 1;
const utf8 = new TextDecoder("utf-8", { fatal: true });

/** Creates the codec. Every node in a cluster must use the same codec. */
export function textCodec(options: CodecOptions = {}): Codec {
  return createCodec({ name: "text", version, write, read }, options);
}

function write(envelope: Envelope): Uint8Array {
  return new TextEncoder().encode(JSON.stringify([version, envelope], writeBytes));
}

/**
 * Parses a message. It's fine to throw or return garbage on malformed input, because `createCodec`
 * rejects anything that isn't a valid envelope.
 */
function read(bytes: Uint8Array): unknown {
  const text = utf8.decode(bytes);
  if (!text.startsWith(`[${version},`) || !text.endsWith("]")) {
    throw decodeFailed(`expected a JSON array that starts with version ${version}`);
  }
  return JSON.parse(text, readBytes)[1];
}

/**
 * A JSON replacer that encodes bytes as base64. It reads `this[key]` because `JSON.stringify` calls
 * a Buffer's `toJSON` method before passing it in as `value`.
 */
function writeBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array ? { base64: original.toBase64() } : value;
}

function readBytes(_key: string, value: { readonly base64?: unknown } | null): unknown {
  return typeof value?.base64 === "string" ? Uint8Array.fromBase64(value.base64) : value;
}
