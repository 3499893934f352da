// Fuzzes a codec with corrupted input. Each input has its own seed, so one number reproduces a
// failure. Run the fuzzer in a separate test with a memory limit: the codec suite tries only a few
// hundred such inputs.

import { type Codec, type Envelope, messageOf, systemClock } from "@quorate/contracts";
import { checkArgument, concatBytes, schema } from "@quorate/contracts/adapter-kit";
import { findMalformed, hex } from "@quorate/contracts/internal";
import { assertCode, assertEqual, assertThat, SeededRandom } from "../harness.ts";
import { sampleEnvelopes } from "./sample-envelopes.ts";

const { number, object, port } = schema;

export type CodecFuzz = {
  readonly codec: Codec;
  /** The number of inputs. */
  readonly runs: number;
  /** The seed of the first input. Each further input uses the next number. */
  readonly seed: number;
};

export type CodecFuzzReport = {
  /** The number of inputs that were rejected with `QUORATE_DECODE_FAILED`. */
  readonly rejected: number;
  /** The number of inputs that were decoded to a well-formed message. */
  readonly accepted: number;
  /** The longest decoding time of an input. */
  readonly slowestMs: number;
};

/** Bytes at the boundaries of length and number encodings. */
const edges: readonly number[] = [
  0x00, 0x01, 0x7f, 0x80, 0x81, 0xc0, 0xc1, 0xdc, 0xdd, 0xde, 0xdf, 0xfe, 0xff,
];

/**
 * Decodes random bytes, and valid messages with changed, missing, repeated or inserted bytes.
 *
 * @throws Error for the first input that is neither rejected with `QUORATE_DECODE_FAILED` nor
 *   decoded to a well-formed message. The error contains the seed and the bytes.
 */
export function fuzzCodec(options: CodecFuzz): CodecFuzzReport {
  checkArgument(
    object({ codec: port("a codec", "encode", "decode"), runs: number, seed: number }),
    "options",
    options,
  );
  const { codec, runs, seed } = options;
  const valid = sampleEnvelopes().map((envelope) => codec.encode(envelope));
  let accepted = 0;
  let slowestMs = 0;
  for (let run = seed; run < seed + runs; run += 1) {
    const bytes = corruptedInput(new SeededRandom(run), valid);
    const beganMs = systemClock.now();
    if (isAccepted(codec, bytes, run)) accepted += 1;
    slowestMs = Math.max(slowestMs, systemClock.now() - beganMs);
  }
  return { rejected: runs - accepted, accepted, slowestMs };
}

function isAccepted(codec: Codec, bytes: Uint8Array, seed: number): boolean {
  try {
    const envelope = decodeOrReject(codec, bytes, "the input");
    // An accepted message must survive another round trip unchanged.
    if (envelope !== undefined) assertRoundTrip(codec, envelope);
    return envelope !== undefined;
  } catch (cause) {
    const message =
      `The input of seed ${seed} was neither rejected nor decoded to a well-formed message: ` +
      `${messageOf(cause)}\n${hex(bytes)}`;
    throw new Error(message, { cause });
  }
}

/**
 * Returns the envelope, or undefined if the codec rejects the bytes. Fails if the codec throws
 * another error or returns a malformed envelope.
 */
export function decodeOrReject(
  codec: Codec,
  bytes: Uint8Array,
  what: string,
): Envelope | undefined {
  let envelope: Envelope;
  try {
    envelope = codec.decode(bytes);
  } catch (error) {
    assertCode(error, "QUORATE_DECODE_FAILED", what);
    return undefined;
  }
  const malformed = findMalformed(envelope);
  assertThat(
    malformed === undefined,
    `${what} is well-formed, but ${malformed?.field} ${malformed?.problem}`,
  );
  return envelope;
}

export function assertRoundTrip(codec: Codec, envelope: Envelope): void {
  assertEqual(codec.decode(codec.encode(envelope)), envelope, envelope.message.type);
}

/** Returns one of the valid inputs after a random kind of corruption. */
export function corruptedInput(random: SeededRandom, valid: readonly Uint8Array[]): Uint8Array {
  const original = random.pick(valid);
  const position = random.integer(0, original.length);
  switch (random.integer(0, 5)) {
    case 0: // a part is missing
      return concatBytes([
        original.subarray(0, position),
        original.subarray(position + random.integer(0, 16)),
      ]);
    case 1: // the end of another message
      return concatBytes([
        original.subarray(0, position),
        random.pick(valid).subarray(random.integer(0, position)),
      ]);
    case 2: // a part is repeated
      return concatBytes([
        original.subarray(0, position),
        original.subarray(random.integer(0, position)),
      ]);
    case 3: // random bytes are inserted
      return concatBytes([
        original.subarray(0, position),
        random.bytes(random.integer(1, 12)),
        original.subarray(position),
      ]);
    case 4: // only random bytes after a valid prefix
      return concatBytes([
        original.subarray(0, random.integer(0, 4)),
        random.bytes(random.integer(0, 120)),
      ]);
    default:
      return withChangedBytes(random, original);
  }
}

function withChangedBytes(random: SeededRandom, original: Uint8Array): Uint8Array {
  const bytes = original.slice();
  for (let count = random.integer(1, 5); count > 0; count -= 1) {
    const edge = random.pick(edges);
    // A length has several bytes, so overwrite several bytes in a row.
    const width = random.integer(1, 5);
    const first = random.integer(0, bytes.length - 1);
    if (random.chance(0.5)) bytes.fill(edge, first, first + width);
    else bytes[first] = random.integer(0, 255);
  }
  return bytes;
}
