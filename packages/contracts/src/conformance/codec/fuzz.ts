// Fuzzes codecs with invalid input. Each case has a seed of its own, so that one number reproduces a failure. The suite
// does not run these cases: a million of them need a separate test with a memory limit.

import { hex } from "../../internal/apply-batch.ts";
import { systemClock } from "../../clock.ts";
import type { Codec } from "../../codec.ts";
import { messageOf } from "../../errors.ts";
import { type Envelope, findMalformed } from "../../message.ts";
import { checkArgument, number, object, port } from "../../internal/shape.ts";
import { concatBytes } from "../../internal/snapshot-content.ts";
import { sampleEnvelopes } from "./sample-envelopes.ts";
import { assertCode, assertEqual, assertThat, SeededRandom } from "../harness.ts";

export type CodecFuzz = {
  readonly codec: Codec;
  /** Number of invalid inputs. */
  readonly runs: number;
  /** Seed of the first; the others follow. */
  readonly seed: number;
};

export type CodecFuzzReport = {
  readonly refused: number;
  /** Number of inputs that were decoded to a well-formed message. */
  readonly understood: number;
  /** The longest decoding time of an input. */
  readonly slowestMs: number;
};

/** Bytes at the boundaries of length and number encodings. */
const edges: readonly number[] = [
  0x00, 0x01, 0x7f, 0x80, 0x81, 0xc0, 0xc1, 0xdc, 0xdd, 0xde, 0xdf, 0xfe, 0xff,
];

/**
 * Decodes invalid inputs: messages with changed, missing, repeated, inserted and extreme bytes, and random bytes.
 *
 * @throws Error with the seed and the bytes of the first input that is neither rejected with `QUORATE_DECODE_FAILED` nor
 * decoded to a well-formed message.
 */
export function fuzzCodec(options: CodecFuzz): CodecFuzzReport {
  checkArgument(
    object({ codec: port("a codec", "encode", "decode"), runs: number, seed: number }),
    "options",
    options,
  );
  const { codec, runs, seed } = options;
  const valid = sampleEnvelopes().map((envelope) => codec.encode(envelope));
  let understood = 0;
  let slowestMs = 0;
  for (let run = seed; run < seed + runs; run += 1) {
    const bytes = hostileInput(new SeededRandom(run), valid);
    const beganMs = systemClock.now();
    if (isUnderstood(codec, bytes, run)) understood += 1;
    slowestMs = Math.max(slowestMs, systemClock.now() - beganMs);
  }
  return { refused: runs - understood, understood, slowestMs };
}

function isUnderstood(codec: Codec, bytes: Uint8Array, seed: number): boolean {
  try {
    const envelope = decodeOrRefuse(codec, bytes, "the input");
    // An accepted message must have the same meaning when it is written again.
    if (envelope !== undefined) assertRoundTrip(codec, envelope);
    return envelope !== undefined;
  } catch (cause) {
    const problem = `was neither rejected nor decoded to a well-formed message: ${messageOf(cause)}`;
    throw new Error(`The input of seed ${seed} ${problem}\n${hex(bytes)}`, { cause });
  }
}

/** Returns the envelope, or undefined if the codec rejects the bytes. Fails on another error, or a malformed envelope. */
export function decodeOrRefuse(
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

/** Returns one of the valid inputs after a random kind of damage. */
export function hostileInput(random: SeededRandom, valid: readonly Uint8Array[]): Uint8Array {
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
    // Lengths use several bytes: replace all of them.
    const width = random.integer(1, 5);
    const first = random.integer(0, bytes.length - 1);
    if (random.chance(0.5)) bytes.fill(edge, first, first + width);
    else bytes[first] = random.integer(0, 255);
  }
  return bytes;
}
