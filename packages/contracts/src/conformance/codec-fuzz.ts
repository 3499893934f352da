// Fuzzes codecs with invalid input. Each case has a seed of its own, so that one number reproduces a failure. The suite runs
// a few hundred cases; a separate test with a memory limit runs a million.

import type { Codec } from "../codec.ts";
import { codeOf } from "../errors.ts";
import { joined } from "../joined.ts";
import { findMalformed } from "../message.ts";
import { checkArgument } from "../shape.ts";
import * as shape from "../shape.ts";
import { sampleEnvelopes } from "./envelopes.ts";
import { assertEqual, SeededRandom } from "./harness.ts";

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
const edges: readonly number[] = [0x00, 0x01, 0x7f, 0x80, 0x81, 0xc0, 0xc1, 0xdc, 0xdd, 0xde, 0xdf, 0xfe, 0xff];

/**
 * Decodes invalid inputs: messages with changed, missing, repeated, inserted and extreme bytes, and random bytes.
 *
 * `nowMs` returns the current time, for example `() => performance.now()`. By default nothing is timed.
 *
 * @throws Error with the seed and the bytes of the first input that is neither rejected with `QUORATE_DECODE_FAILED` nor
 * decoded to a well-formed message.
 */
export function fuzzCodec(options: CodecFuzz, nowMs: () => number = () => 0): CodecFuzzReport {
  checkArgument(
    shape.object<CodecFuzz>({
      codec: shape.port("a codec", "encode", "decode"),
      runs: shape.number,
      seed: shape.number,
    }),
    "options",
    options,
  );
  const { codec, runs, seed } = options;
  const valid = sampleEnvelopes().map((envelope) => codec.encode(envelope));
  let [refused, understood, slowestMs] = [0, 0, 0];
  for (let run = seed; run < seed + runs; run += 1) {
    const bytes = hostileInput(new SeededRandom(run), valid);
    const beganMs = nowMs();
    if (isUnderstood(codec, bytes, run)) understood += 1;
    else refused += 1;
    slowestMs = Math.max(slowestMs, nowMs() - beganMs);
  }
  return { refused, understood, slowestMs };
}

function isUnderstood(codec: Codec, bytes: Uint8Array, seed: number): boolean {
  let problem: string;
  try {
    const envelope = codec.decode(bytes);
    const malformed = findMalformed(envelope);
    if (malformed === undefined) {
      // An accepted message must have the same meaning when it is written again.
      assertEqual(codec.decode(codec.encode(envelope)), envelope, "the message written and read again");
      return true;
    }
    problem = `${malformed.field} ${malformed.problem}`;
  } catch (error) {
    if (codeOf(error) === "QUORATE_DECODE_FAILED") return false;
    problem = String(error);
  }
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  throw new Error(
    `The input of seed ${seed} was neither rejected nor decoded to a well-formed message: ${problem}\n${hex}`,
  );
}

function hostileInput(random: SeededRandom, valid: readonly Uint8Array[]): Uint8Array {
  const pick = (): Uint8Array => valid[random.integer(0, valid.length - 1)] ?? new Uint8Array(0);
  const original = pick();
  const position = random.integer(0, original.length);
  switch (random.integer(0, 5)) {
    case 0: // a part is missing
      return joined([original.subarray(0, position), original.subarray(position + random.integer(0, 16))]);
    case 1: // the end of another message
      return joined([original.subarray(0, position), pick().subarray(random.integer(0, position))]);
    case 2: // a part is repeated
      return joined([original.subarray(0, position), original.subarray(random.integer(0, position))]);
    case 3: // random bytes are inserted
      return joined([original.subarray(0, position), random.bytes(random.integer(1, 12)), original.subarray(position)]);
    case 4: // only random bytes after a valid prefix
      return joined([original.subarray(0, random.integer(0, 4)), random.bytes(random.integer(0, 120))]);
    default:
      return withChangedBytes(random, original);
  }
}

function withChangedBytes(random: SeededRandom, original: Uint8Array): Uint8Array {
  const bytes = original.slice();
  for (let count = random.integer(1, 5); count > 0; count -= 1) {
    const edge = edges[random.integer(0, edges.length - 1)] ?? 0;
    // Lengths use several bytes: replace all of them.
    const width = random.integer(1, 5);
    const first = random.integer(0, bytes.length - 1);
    if (random.chance(0.5)) bytes.fill(edge, first, first + width);
    else bytes[first] = random.integer(0, 255);
  }
  return bytes;
}
