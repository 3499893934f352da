// Fuzzes a codec with corrupted input. Each input is generated from its own seed, so the seed alone
// is enough to reproduce a failure. The codec suite only tries a few hundred of these inputs, so
// you should also run the fuzzer in a separate test with a memory limit.

import { type Codec, type Envelope, messageOf, systemClock } from "@quorate/contracts";
import { checkArgument, concatBytes, schema } from "@quorate/contracts/adapter-kit";
import { findMalformed } from "@quorate/contracts/internal";
import { assertCode, assertEqual, assertThat, SeededRandom } from "../harness.ts";
import { sampleEnvelopes } from "./sample-envelopes.ts";

const { number, object, port } = schema;

export type CodecFuzz = {
  readonly codec: Codec;
  /** The number of inputs to try. */
  readonly runs: number;
  /** The seed for the first input. It's incremented for each subsequent input. */
  readonly seed: number;
};

export type CodecFuzzReport = {
  /** The number of inputs that the codec rejected with `QUORATE_DECODE_FAILED`. */
  readonly rejected: number;
  /** The number of inputs that decoded to a well-formed message. */
  readonly accepted: number;
  /** The longest time taken to decode a single input. */
  readonly slowestMs: number;
};

/** Byte values that tend to be edge cases in length and number encodings. */
const edges: readonly number[] = [
  0x00, 0x01, 0x7f, 0x80, 0x81, 0xc0, 0xc1, 0xdc, 0xdd, 0xde, 0xdf, 0xfe, 0xff,
];

/**
 * Feeds the codec random bytes, as well as valid messages in which bytes have been changed,
 * removed, repeated or inserted.
 *
 * @throws Error if an input is neither rejected with `QUORATE_DECODE_FAILED` nor decoded to a
 *   well-formed message. The error message includes the seed and the input bytes.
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
    const envelope = decodeOrReject(codec, bytes, "decoding the input");
    // If the codec accepted the input, the resulting message must round-trip unchanged.
    if (envelope !== undefined) assertRoundTrip(codec, envelope);
    return envelope !== undefined;
  } catch (cause) {
    const message =
      `The input for seed ${seed} was neither rejected nor decoded to a well-formed message: ` +
      `${messageOf(cause)}\n${bytes.toHex()}`;
    throw new Error(message, { cause });
  }
}

/**
 * Returns the decoded envelope, or undefined if the codec throws `QUORATE_DECODE_FAILED`. Any other
 * error, or a malformed envelope, fails the test.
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
    `${what} either fails or returns a well-formed envelope, but ${malformed?.field} ` +
      `${malformed?.problem}`,
  );
  return envelope;
}

export function assertRoundTrip(codec: Codec, envelope: Envelope): void {
  assertEqual(codec.decode(codec.encode(envelope)), envelope, envelope.message.type);
}

/** Picks one of the valid inputs and corrupts it in a random way. */
export function corruptedInput(random: SeededRandom, valid: readonly Uint8Array[]): Uint8Array {
  const original = random.pick(valid);
  const position = random.integer(0, original.length);
  switch (random.integer(0, 5)) {
    case 0: // Delete a range of bytes.
      return concatBytes([
        original.subarray(0, position),
        original.subarray(position + random.integer(0, 16)),
      ]);
    case 1: // Splice in the tail of another message.
      return concatBytes([
        original.subarray(0, position),
        random.pick(valid).subarray(random.integer(0, position)),
      ]);
    case 2: // Repeat a range of bytes.
      return concatBytes([
        original.subarray(0, position),
        original.subarray(random.integer(0, position)),
      ]);
    case 3: // Insert random bytes.
      return concatBytes([
        original.subarray(0, position),
        random.bytes(random.integer(1, 12)),
        original.subarray(position),
      ]);
    case 4: // Follow a valid prefix with random bytes.
      return concatBytes([
        original.subarray(0, random.integer(0, 4)),
        random.bytes(random.integer(0, 120)),
      ]);
    default:
      return withChangedBytes(random, original);
  }
}

function withChangedBytes(random: SeededRandom, original: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(original);
  for (let count = random.integer(1, 5); count > 0; count -= 1) {
    const edge = random.pick(edges);
    // Length fields can span several bytes, so overwrite a run of them.
    const width = random.integer(1, 5);
    const first = random.integer(0, bytes.length - 1);
    if (random.chance(0.5)) bytes.fill(edge, first, first + width);
    else bytes[first] = random.integer(0, 255);
  }
  return bytes;
}
