// Tests that a codec rejects invalid input.

import type { Codec } from "@quorate/contracts";
import { assertThrows, forEachSeed, range, withFlippedBit } from "../harness.ts";
import { corruptedInput, decodeOrReject } from "./fuzz.ts";
import { randomEnvelope, sampleEnvelopes, withData } from "./sample-envelopes.ts";
import type { CodecSuite } from "./session.ts";

export function declareRejections({ lawOf, seeds }: CodecSuite): void {
  const law = lawOf("rejection");
  /** Registers a test that runs `check` on every encoded sample message. */
  const sampleLaw = (
    title: string,
    check: (codec: Codec, bytes: Uint8Array, type: string) => void,
  ): void =>
    law(title, (codec) =>
      sampleEnvelopes().forEach((one) => check(codec, codec.encode(one), one.message.type)),
    );

  law("rejects empty input", (codec) =>
    assertRejected(codec, new Uint8Array(0), "decoding nothing"),
  );

  sampleLaw("rejects a message truncated at any byte", (codec, bytes, type) => {
    for (const length of bytes.keys()) {
      assertRejected(
        codec,
        bytes.subarray(0, length),
        `${type} cut to ${length} of ${bytes.length} bytes`,
      );
    }
  });

  sampleLaw("rejects trailing bytes", (codec, bytes, type) => {
    for (const extra of [0x00, 0x91, 0xc0, 0xff]) {
      assertRejected(
        codec,
        Uint8Array.of(...bytes, extra),
        `${type} with the byte ${extra} after it`,
      );
    }
  });

  sampleLaw(
    "rejects a message with one flipped bit, or decodes it to a well-formed message",
    (codec, bytes, type) => {
      for (const bit of range(0, bytes.length * 8 - 1)) {
        decodeOrReject(codec, withFlippedBit(bytes, bit), `${type} with bit ${bit} flipped`);
      }
    },
  );

  law("rejects random bytes, or decodes them to a well-formed message", async (codec) => {
    await forEachSeed(seeds, (random) => {
      decodeOrReject(codec, random.bytes(random.integer(0, 200)), "random bytes");
      decodeOrReject(
        codec,
        corruptedInput(random, [codec.encode(randomEnvelope(random))]),
        "a mutated message",
      );
    });
  });

  law(
    "rejects a long run of the same byte after any valid prefix, at any nesting depth",
    (codec) => {
      const beginning = codec.encode(withData(40));
      for (const kept of range(0, 4)) {
        for (const byte of range(0, 255)) {
          const bytes = new Uint8Array(100_000).fill(byte);
          bytes.set(beginning.subarray(0, kept));
          assertRejected(codec, bytes, `${kept} valid bytes, then byte ${byte} without end`);
        }
      }
    },
  );
}

function assertRejected(codec: Codec, bytes: Uint8Array, what: string): void {
  assertThrows(() => codec.decode(bytes), "QUORATE_DECODE_FAILED", what);
}
