// Turns a serialization format into a full codec by adding the size limit, envelope validation and
// error codes that the `Codec` interface requires.

import type { Codec } from "../codec.ts";
import { isQuorateError, messageOf, QuorateError } from "../errors.ts";
import { invalidOption } from "./invalid-option.ts";
import {
  check,
  checkArgument,
  codec as codecSchema,
  exactObject,
  optional,
  port,
  type Schema,
  wholeNumber,
} from "./schema.ts";
import type { Envelope } from "../message.ts";
import { asUnknownEnvelope, findMalformed, findMalformedHeader } from "./message-fields.ts";
import type { UnknownEnvelope } from "./unknown-messages.ts";

/** Options accepted by every codec built with `createCodec`. */
export type CodecOptions = {
  /**
   * The maximum size of an encoded envelope, enforced when encoding and decoding. Defaults to 8
   * MiB, and must be at least 1 KiB.
   *
   * Don't set this lower than the transport's limit on any node, or the codec will reject messages
   * from other nodes.
   */
  readonly maxBytes?: number;
};

/** Serializes and deserializes envelopes. Validation is left to `createCodec`. */
export type CodecFormat = {
  readonly name: string;
  readonly version: number;
  /** Serializes an envelope. The returned bytes must not be modified afterwards. */
  write(envelope: Envelope): Uint8Array;
  /**
   * Deserializes an envelope. There's no need to check field types, because the codec validates the
   * result. May throw any error if the bytes aren't in this format. If the message's type is
   * unknown, return the fields that all messages have, with any unused name as the `type`.
   */
  read(bytes: Uint8Array): unknown;
};

const defaultMaxBytes = 8 * 1024 * 1024;
const optionsSchema: Schema = exactObject<CodecOptions>({
  maxBytes: optional(wholeNumber({ from: 1024 })),
});

/**
 * Creates a `Codec` from a serialization format. The format must not modify its input or any bytes
 * it has already returned.
 *
 * - `encode` throws `QUORATE_TOO_LARGE` if the envelope is larger than `maxBytes`.
 * - `encode` throws `QUORATE_ARGUMENT_INVALID/notEncodable` if an ID is empty, is longer than 256
 *   characters, or contains U+FEFF, U+FFFD or an unpaired surrogate.
 * - `decode` throws `QUORATE_DECODE_FAILED` if the input isn't a well-formed envelope. The error
 *   message names the codec, and `details.field` or `details.offset` says where the problem is.
 *   If only the message's type is unknown, the reason is `unknownType`, and transports skip it.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` isn't an integer of at least 1024.
 */
export function createCodec(format: CodecFormat, options: CodecOptions = {}): Codec {
  checkArgument(port("a format", "write", "read"), "format", format);
  const hint = "Omit `maxBytes`, or set it to the transport's `maxMessageBytes`.";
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
        throw decodeFailed(`${bytes.length} bytes exceeds the ${maxBytes}-byte limit`, {
          sizeBytes: bytes.length,
        });
      }
      const envelope = read(format, bytes);
      const malformed = findMalformed(envelope);
      if (malformed !== undefined) {
        const { field, problem } = malformed;
        const unknown = asUnknownEnvelope(envelope);
        if (unknown !== undefined) throw withCodecName(format, unknownType(unknown));
        throw withCodecName(format, decodeFailed(`${field} ${problem}`, { field }));
      }
      // The cast is safe because `findMalformed` has validated every field.
      return envelope as Envelope;
    },
  };
}

/**
 * Checks that a codec can encode messages as large as the transport allows. The leader fills
 * messages up to the transport's limit, so a codec with a lower limit would block all writes.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the codec's limit is too low.
 */
export function checkCodecLimit(codec: Codec, maxMessageBytes: number): void {
  checkArgument(codecSchema, "codec", codec);
  checkArgument(wholeNumber({ from: 1 }), "maxMessageBytes", maxMessageBytes);
  const { maxBytes = maxMessageBytes } = codec;
  if (maxBytes >= maxMessageBytes) return;
  const message =
    `\`codec.maxBytes\` is ${maxBytes}, but the transport sends messages of up to ` +
    `${maxMessageBytes} bytes.`;
  const hint =
    "Raise the codec's `maxBytes` on every node. To limit the size of writes, set " +
    "`maxCommandBytes` instead.";
  throw invalidOption(message, hint);
}

type DecodeDetails = Readonly<{
  field?: string;
  offset?: number;
  sizeBytes?: number;
  cause?: unknown;
}>;

/**
 * Creates a `QUORATE_DECODE_FAILED` error for input that isn't a well-formed envelope. `problem`
 * should complete the sentence "Not a Raft message: …".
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

function unknownType(envelope: UnknownEnvelope): QuorateError {
  return new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    reason: "unknownType",
    message: "The message's type is unknown, so its sender seems to run a newer release.",
    details: { problem: "type is not a known message type", field: "type", envelope },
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
 * Adds the codec's name to a decoding error. On transports without a handshake, this error is the
 * only clue that a peer uses a different codec. The name goes first because transports truncate
 * long messages.
 */
function withCodecName({ name }: CodecFormat, error: QuorateError): QuorateError {
  const { message, hint, details, cause } = error;
  const code = "QUORATE_DECODE_FAILED";
  return new QuorateError({ code, message: `Codec "${name}": ${message}`, hint, details, cause });
}

/**
 * Validates the user-supplied IDs in an envelope. The other fields are generated by the core, so
 * they don't need checking.
 */
function checkHeader(envelope: Envelope): void {
  const malformed = findMalformedHeader(envelope);
  if (malformed === undefined) return;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    reason: "notEncodable",
    message: `Cannot encode message: \`${malformed.field}\` ${malformed.problem}.`,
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
    message: `The ${type} message is ${sizeBytes} bytes, which exceeds the ${maxBytes}-byte limit.`,
    hint: "Send fewer or smaller entries per message, or raise `maxBytes` on every node.",
    details: sizes,
  });
}
