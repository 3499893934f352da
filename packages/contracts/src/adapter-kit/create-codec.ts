// Builds a codec from a format. It adds the size limit, the validation of decoded envelopes, and
// the error codes that the port requires.

import type { Codec } from "../codec.ts";
import { isQuorateError, messageOf, QuorateError } from "../errors.ts";
import {
  check,
  checkArgument,
  exactObject,
  optional,
  port,
  type Schema,
  wholeNumber,
} from "./schema.ts";
import type { Envelope } from "../message.ts";
import { findMalformed, findMalformedHeader } from "./message-fields.ts";

/** The options of every codec that `createCodec` builds. */
export type CodecOptions = {
  /**
   * The size of the largest envelope that is encoded or decoded. Default 8 MiB, at least 1 KiB.
   *
   * It must not be lower than the transport's limit on any node. Otherwise this codec rejects
   * messages that other nodes send.
   */
  readonly maxBytes?: number;
};

/** Converts envelopes to bytes and back, without validation. */
export type CodecFormat = {
  readonly name: string;
  readonly version: number;
  /** Returns bytes that are not modified afterwards. */
  write(envelope: Envelope): Uint8Array;
  /**
   * Returns the envelope that the bytes describe. Its values may have any type, because the codec
   * validates them. May throw any error if the bytes have another format.
   */
  read(bytes: Uint8Array): unknown;
};

const defaultMaxBytes = 8 * 1024 * 1024;
const optionsSchema: Schema = exactObject<CodecOptions>({
  maxBytes: optional(wholeNumber({ from: 1024 })),
});

/**
 * Builds a `Codec`. The format must modify neither its input nor the bytes that it has returned.
 *
 * - `encode` throws `QUORATE_TOO_LARGE` for an envelope larger than `maxBytes`.
 * - `encode` throws `QUORATE_ARGUMENT_INVALID/notEncodable` for an id that is empty, is longer than
 *   256 characters, or has U+FEFF, U+FFFD or half a surrogate pair.
 * - `decode` throws `QUORATE_DECODE_FAILED` for any input that is not a well-formed envelope.
 *   Its message names the codec. `details.field` or `details.offset` locates the problem.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` is not a whole number of at
 *   least 1024.
 */
export function createCodec(format: CodecFormat, options: CodecOptions = {}): Codec {
  checkArgument(port("a format", "write", "read"), "format", format);
  const hint = "Omit maxBytes, or set it to the transport's maxMessageBytes.";
  check(optionsSchema, { name: "", value: options, hint });
  const { maxBytes = defaultMaxBytes } = options;
  return {
    name: format.name,
    version: format.version,
    maxBytes,
    encode(envelope) {
      checkHeader(envelope);
      const bytes = format.write(envelope);
      if (bytes.length > maxBytes) {
        throw tooLarge(envelope.message.type, { sizeBytes: bytes.length, maxBytes });
      }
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
      if (malformed !== undefined) {
        const { field, problem } = malformed;
        throw withCodecName(format, decodeFailed(`${field} ${problem}`, { field }));
      }
      // `findMalformed` has checked every field.
      return envelope as Envelope;
    },
  };
}

/**
 * Checks that a codec can encode the largest message of a transport. A leader fills its messages to
 * that size, so a codec that rejects one of them would stop all writes.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID`
 */
export function checkCodecLimit(codec: Codec, maxMessageBytes: number): void {
  checkArgument(port("a codec", "encode", "decode"), "codec", codec);
  checkArgument(wholeNumber({ from: 1 }), "maxMessageBytes", maxMessageBytes);
  const { maxBytes = maxMessageBytes } = codec;
  if (maxBytes >= maxMessageBytes) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `codec.maxBytes is ${maxBytes}, but the transport sends up to ${maxMessageBytes} bytes.`,
    hint: "Raise maxBytes of the codec on every node. To limit a write, set maxCommandBytes.",
  });
}

type DecodeDetails = Readonly<{
  field?: string;
  offset?: number;
  sizeBytes?: number;
  cause?: unknown;
}>;

/**
 * Creates `QUORATE_DECODE_FAILED`, for bytes that are not a well-formed envelope. `problem`
 * completes the sentence "Not a Raft message: …".
 */
export function decodeFailed(
  problem: string,
  { cause, ...place }: DecodeDetails = {},
): QuorateError {
  const offset = place.offset === undefined ? "" : ` (at byte ${place.offset})`;
  return new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `Not a Raft message: ${problem}${offset}.`,
    details: { problem, ...place },
    cause,
  });
}

function read(format: CodecFormat, bytes: Uint8Array): unknown {
  try {
    return format.read(bytes);
  } catch (cause) {
    const isCoded = isQuorateError(cause) && cause.code === "QUORATE_DECODE_FAILED";
    throw withCodecName(format, isCoded ? cause : decodeFailed(messageOf(cause), { cause }));
  }
}

/**
 * Without a handshake, this error is the only sign that a peer uses another codec. The name comes
 * first, because transports truncate the message.
 */
function withCodecName({ name }: CodecFormat, error: QuorateError): QuorateError {
  const { message, details, cause } = error;
  const code = "QUORATE_DECODE_FAILED";
  return new QuorateError({ code, message: `Codec ${name}: ${message}`, details, cause });
}

/** Checks the ids of an envelope, which come from users. The core creates all other fields. */
function checkHeader(envelope: Envelope): void {
  const malformed = findMalformedHeader(envelope);
  if (malformed === undefined) return;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    reason: "notEncodable",
    message: `A message cannot be written: ${malformed.field} ${malformed.problem}.`,
    details: { field: malformed.field },
  });
}

function tooLarge(
  type: string,
  sizes: { readonly sizeBytes: number; readonly maxBytes: number },
): QuorateError {
  const { sizeBytes, maxBytes } = sizes;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `A message of type ${type} has ${sizeBytes} bytes; the limit is ${maxBytes}.`,
    hint: "Send fewer or smaller entries in one message, or raise maxBytes on every node.",
    details: sizes,
  });
}
