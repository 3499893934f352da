// Encodes each envelope as a UTF-8 JSON object, using base64 for binary data.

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

/**
 * Options for {@link jsonCodec}. When choosing a size limit, remember that base64 makes entry data
 * a third larger.
 */
export type JsonCodecOptions = CodecOptions;

type Values = Readonly<Record<string, unknown>>;

/** The format version, stored in each envelope's `v` field. `decode` rejects any other version. */
const version = 1;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const tables: Readonly<Record<string, Fields>> = messageFields;

/**
 * Creates a codec that encodes each message as a single line of JSON, with entry data in base64.
 *
 * `encode` throws `QUORATE_TOO_LARGE` if an envelope exceeds `maxBytes`, or
 * `QUORATE_ARGUMENT_INVALID/notEncodable` if an ID can't be encoded.
 *
 * `decode` throws `QUORATE_DECODE_FAILED` if the input isn't a well-formed envelope. When a
 * specific field is at fault, its name is in `details.field`. Decoded entries are copies, so they
 * don't share memory with the input.
 *
 * @category Start here
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` isn't an integer of at least 1 KiB.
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
  // Unlike `JSON.parse`, don't allow leading or trailing whitespace, so that any stray bytes around
  // an envelope are rejected.
  if (bytes.at(0) !== 0x7b || bytes.at(-1) !== 0x7d) {
    throw decodeFailed('input must start with "{" and end with "}"');
  }
  const envelope: Values = JSON.parse(utf8.decode(bytes));
  if (envelope["v"] !== version) {
    throw decodeFailed(`only format version ${version} is supported`, { field: "v" });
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
 * Copies the known fields, passing binary data through `convertBytes`. Unknown fields are ignored
 * so that a later minor version can add more.
 */
function convert(
  source: object,
  fields: Fields,
  convertBytes: (value: unknown) => unknown,
): Values {
  // The cast is safe because any object can be read as a record of unknown values.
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
  return value instanceof Uint8Array ? value.toBase64() : value;
}

/**
 * Decodes canonical base64. Anything else is returned unchanged, so that it fails validation later.
 */
function fromBase64(value: unknown): unknown {
  if (typeof value !== "string") return value;
  const bytes = Buffer.from(value, "base64");
  return bytes.toString("base64") === value ? new Uint8Array(bytes) : value;
}

function isObject(value: unknown): value is Values {
  return typeof value === "object" && value !== null;
}
