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
    assertRejected(codec, new Uint8Array(0), "decoding empty input"),
  );

  sampleLaw("rejects a message truncated at any byte", (codec, bytes, type) => {
    for (const length of bytes.keys()) {
      assertRejected(
        codec,
        bytes.subarray(0, length),
        `decoding ${type} truncated to ${length} of ${bytes.length} bytes`,
      );
    }
  });

  sampleLaw("rejects trailing bytes", (codec, bytes, type) => {
    for (const extra of [0x00, 0x91, 0xc0, 0xff]) {
      assertRejected(
        codec,
        Uint8Array.of(...bytes, extra),
        `decoding ${type} with trailing byte ${extra}`,
      );
    }
  });

  sampleLaw(
    "either rejects a message with a flipped bit or decodes it to a well-formed message",
    (codec, bytes, type) => {
      for (const bit of range(0, bytes.length * 8 - 1)) {
        decodeOrReject(
          codec,
          withFlippedBit(bytes, bit),
          `decoding ${type} with bit ${bit} flipped`,
        );
      }
    },
  );

  law("either rejects random bytes or decodes them to a well-formed message", async (codec) => {
    await forEachSeed(seeds, (random) => {
      decodeOrReject(codec, random.bytes(random.integer(0, 200)), "decoding random bytes");
      decodeOrReject(
        codec,
        corruptedInput(random, [codec.encode(randomEnvelope(random))]),
        "decoding a corrupted message",
      );
    });
  });

  law(
    "rejects a valid prefix followed by a long run of one byte, however deeply it nests",
    (codec) => {
      const beginning = codec.encode(withData(40));
      for (const kept of range(0, 4)) {
        for (const byte of range(0, 255)) {
          const bytes = new Uint8Array(100_000).fill(byte);
          bytes.set(beginning.subarray(0, kept));
          assertRejected(
            codec,
            bytes,
            `decoding ${kept} valid bytes followed by a long run of byte ${byte}`,
          );
        }
      }
    },
  );
}

function assertRejected(codec: Codec, bytes: Uint8Array, what: string): void {
  assertThrows(() => codec.decode(bytes), "QUORATE_DECODE_FAILED", what);
}
