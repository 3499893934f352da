// Makes a codec from a format: adds the limit on sizes, the validation of everything that was decoded, and errors with codes.

import { findMismatch } from "@quorate/core/internal";
import type { Codec } from "../codec.ts";
import { codeOf, messageOf, QuorateError } from "../errors.ts";
import {
  type Envelope,
  envelopeFields,
  findMalformed,
  headerFields,
  messageFields,
} from "../message.ts";
import {
  check,
  checkArgument,
  object,
  optional,
  port,
  type Shape,
  wholeNumber,
} from "../internal/shape.ts";

/** Options of every codec made by `createCodec`. */
export type CodecOptions = {
  /**
   * The largest envelope in bytes, for both directions. Default 8 MiB, like the limit of the
   * transports; at least 1 KiB. It must not be below the limit of the transport on any server, or
   * this one rejects what that sends.
   */
  readonly maxBytes?: number;
};

/** A way to write envelopes as bytes. */
export type Format = {
  readonly name: string;
  readonly version: number;
  /** Returns bytes that are not modified afterwards. */
  write(envelope: Envelope): Uint8Array;
  /**
   * Returns the envelope that the bytes describe. Its values may be of any type: the codec validates them. Throws any error
   * for bytes that do not have this format.
   */
  read(bytes: Uint8Array): unknown;
};

const defaultMaxBytes = 8 * 1024 * 1024;
const optionsShape: Shape = object<CodecOptions>({
  maxBytes: optional(wholeNumber({ from: 1024 })),
});

/**
 * Makes a codec that keeps the contract of `Codec` if `format` does not modify its input and its results.
 *
 * `encode` throws `QUORATE_TOO_LARGE` for an envelope over `maxBytes`, and `QUORATE_ENCODE_FAILED` for ids that are empty,
 * longer than 256 characters or not well-formed text. `decode` throws `QUORATE_DECODE_FAILED` with `details.field` or
 * `details.offset` for everything that is not a well-formed envelope.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` is not a whole number of at least 1 KiB.
 */
export function createCodec(format: Format, options: CodecOptions = {}): Codec {
  checkArgument(port("a format", "write", "read"), "format", format);
  const hint = "Omit maxBytes, or set it to the transport's maxMessageBytes.";
  check(optionsShape, { name: "", value: options, hint });
  const { maxBytes = defaultMaxBytes } = options;
  return {
    name: format.name,
    version: format.version,
    encode(envelope) {
      checkHeader(envelope);
      const bytes = format.write(envelope);
      if (bytes.length > maxBytes)
        throw tooLarge(envelope.message.type, { sizeBytes: bytes.length, maxBytes });
      return bytes;
    },
    decode(bytes) {
      if (bytes.length > maxBytes) {
        throw decodeFailed(`${bytes.length} bytes, more than the limit of ${maxBytes}`, {
          sizeBytes: bytes.length,
        });
      }
      const envelope = read(format, bytes);
      const malformed = findMalformed(envelope);
      if (malformed === undefined) return envelope as Envelope; // Just validated.
      throw decodeFailed(`${malformed.field} ${malformed.problem}`, { field: malformed.field });
    },
  };
}

type DecodeFacts = Readonly<{
  field?: string;
  offset?: number;
  sizeBytes?: number;
  cause?: unknown;
}>;

/** The error for bytes that are not a well-formed envelope. `problem` completes "Not a Raft message: …". */
export function decodeFailed(problem: string, { cause, ...place }: DecodeFacts = {}): QuorateError {
  return new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `Not a Raft message: ${problem}${place.offset === undefined ? "" : ` (at byte ${place.offset})`}.`,
    details: { problem, ...place },
    cause,
  });
}

function read(format: Format, bytes: Uint8Array): unknown {
  try {
    return format.read(bytes);
  } catch (cause) {
    if (codeOf(cause) === "QUORATE_DECODE_FAILED") throw cause;
    throw decodeFailed(`not ${format.name}: ${messageOf(cause)}`, { cause });
  }
}

/** Ids come from users, so they may be invalid. The core creates the other fields. */
function checkHeader(envelope: Envelope): void {
  const { message } = envelope;
  const malformed = Object.hasOwn(messageFields, message.type)
    ? (findMismatch(envelope, envelopeFields) ?? findMismatch(message, headerFields))
    : { field: "type", problem: "is not a known type of message" };
  if (malformed === undefined) return;
  throw new QuorateError({
    code: "QUORATE_ENCODE_FAILED",
    message: `A message cannot be written: ${malformed.field} ${malformed.problem}.`,
    details: { field: malformed.field },
  });
}

function tooLarge(
  type: string,
  sizes: { readonly sizeBytes: number; readonly maxBytes: number },
): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `A message of type ${type} has ${sizes.sizeBytes} bytes; the limit is ${sizes.maxBytes}.`,
    hint: "Send fewer or smaller entries in one message, or raise maxBytes on every server.",
    details: sizes,
  });
}
