// The format: one JSON object in UTF-8 for each envelope. Bytes are written as base64.

import type { Codec, Envelope } from "@quorate/contracts";
import {
  type CodecOptions,
  createCodec,
  decodeFailed,
  envelopeFields,
  type Fields,
  headerFields,
  messageFields,
  portable,
  visitFields,
} from "@quorate/contracts/adapter-kit";

/** Options of {@link jsonCodec}. As base64, the bytes of entries are a third larger. */
export type JsonCodecOptions = CodecOptions;

type Values = Readonly<Record<string, unknown>>;

/** The field `v` of every envelope. `decode` rejects other versions. */
const version = 1;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const tables: Readonly<Record<string, Fields>> = messageFields;

/**
 * Creates a codec that writes each message as one line of JSON, with the bytes of entries as
 * base64.
 *
 * `encode` throws `QUORATE_TOO_LARGE` for an envelope over `maxBytes`, and
 * `QUORATE_ARGUMENT_INVALID/notEncodable` for an id that cannot be written.
 *
 * `decode` throws `QUORATE_DECODE_FAILED` for any input that is not a well-formed envelope.
 * `details.field` names the wrong field, if there is one. The entries of a decoded message are
 * copies.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` is not a whole number of at least 1
 *   KiB.
 */
export function jsonCodec(options: JsonCodecOptions = {}): Codec {
  const origin = { meta: import.meta, file: "codec", export: "jsonCodec", options };
  return portable(createCodec({ name: "json", version, write, read }, options), origin);
}

function write(envelope: Envelope): Uint8Array {
  const { message } = envelope;
  const written = {
    v: version,
    ...convert(envelope, envelopeFields, toBase64),
    message: {
      type: message.type,
      ...convert(message, headerFields, toBase64),
      ...convert(message, messageFields[message.type], toBase64),
    },
  };
  return new TextEncoder().encode(JSON.stringify(written));
}

function read(bytes: Uint8Array): unknown {
  // JSON allows space around a value. This format does not, so that additional bytes are rejected.
  if (bytes.at(0) !== 0x7b || bytes.at(-1) !== 0x7d) {
    throw decodeFailed("does not begin with { and end with }");
  }
  const envelope: Values = JSON.parse(utf8.decode(bytes));
  if (envelope["v"] !== version) {
    throw decodeFailed(`only version ${version} is known`, { field: "v" });
  }
  return {
    ...convert(envelope, envelopeFields, fromBase64),
    message: readMessage(envelope["message"]),
  };
}

function readMessage(message: unknown): unknown {
  if (!isObject(message)) return message;
  const type = String(message["type"]);
  const fields = Object.hasOwn(tables, type) ? tables[type] : undefined;
  if (fields === undefined) return message;
  return {
    type,
    ...convert(message, headerFields, fromBase64),
    ...convert(message, fields, fromBase64),
  };
}

/**
 * Copies the known fields, and converts their bytes. Unknown fields are skipped, because a later
 * minor version may add some.
 */
function convert(
  source: object,
  fields: Fields,
  convertBytes: (value: unknown) => unknown,
): Values {
  // Any object can be read as a record of unknown values.
  const values = source as Values;
  const converted: Record<string, unknown> = {};
  visitFields(fields, (field, kind) => {
    const value = values[field];
    if (kind === "entries" && Array.isArray(value)) {
      converted[field] = value.map((entry: unknown) => {
        if (!isObject(entry)) return entry;
        return {
          index: entry["index"],
          term: entry["term"],
          kind: entry["kind"],
          data: convertBytes(entry["data"]),
        };
      });
    } else if (value !== undefined) {
      converted[field] = kind === "bytes" ? convertBytes(value) : value;
    }
    return value;
  });
  return converted;
}

function toBase64(value: unknown): unknown {
  if (!(value instanceof Uint8Array)) return value;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("base64");
}

/** Decodes canonical base64. Returns any other value unchanged, so that validation rejects it. */
function fromBase64(value: unknown): unknown {
  if (typeof value !== "string") return value;
  const bytes = Buffer.from(value, "base64");
  return bytes.toString("base64") === value ? new Uint8Array(bytes) : value;
}

function isObject(value: unknown): value is Values {
  return typeof value === "object" && value !== null;
}
