// The conformance suite for codecs.

import type { Codec, Envelope } from "@quorate/contracts";
import { findMalformed } from "@quorate/contracts/internal";
import {
  assertEqual,
  assertThat,
  assertThrows,
  type Check,
  declareSuite,
  forEachSeed,
  range,
  type Suite,
  type TestFramework,
  withFlippedBit,
} from "../harness.ts";
import { assertRoundTrip, corruptedInput, decodeOrReject } from "./fuzz.ts";
import { appendRequest, randomEnvelope, sampleEnvelopes } from "./sample-envelopes.ts";

export type CodecConformance = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Creates a codec; called once for each test. */
  readonly makeCodec: () => Codec;
  /** Creates a codec that accepts messages of at most `maxBytes`, which is 4096 or more. */
  readonly makeLimited: (maxBytes: number) => Codec;
  /** The first seed of the random tests. Default 1. */
  readonly seed?: number;
  /** The number of envelopes in each random test. Default 300. */
  readonly runs?: number;
};

/**
 * Declares the tests that every `Codec` must pass.
 *
 * @example
 * codecConformance({ describe, test }, {
 *   name: "my codec",
 *   makeCodec: () => myCodec(),
 *   makeLimited: (maxBytes) => myCodec({ maxBytes }),
 * });
 */
export function codecConformance(framework: TestFramework, options: CodecConformance): void {
  const inSession = (check: Check<Codec>) => check(options.makeCodec());
  declareSuite(framework, { port: "codec", options, inSession }, (suite) => {
    const seeds = { seed: options.seed ?? 1, runs: options.runs ?? 300 };
    declareRoundTrips(suite, seeds);
    declareRejections(suite, seeds);
  });
}

type Seeds = { readonly seed: number; readonly runs: number };

function declareRoundTrips({ law }: Suite<CodecConformance, Codec>, seeds: Seeds): void {
  law("has a name and a version of at least 1", (codec) => {
    assertThat(codec.name.length > 0, "the codec's name is not empty");
    assertThat(
      Number.isSafeInteger(codec.version) && codec.version >= 1,
      "the version is a whole number from 1 on",
    );
  });

  law("decodes every kind of message to what was encoded", (codec) => {
    for (const envelope of sampleEnvelopes()) assertRoundTrip(codec, envelope);
  });

  law("decodes random messages to what was encoded", async (codec) => {
    await forEachSeed(seeds, (random) => assertRoundTrip(codec, randomEnvelope(random)));
  });

  law("accepts its own samples as well-formed", () => {
    for (const envelope of sampleEnvelopes()) {
      assertEqual(findMalformed(envelope), undefined, envelope.message.type);
    }
  });

  law("does not write again to bytes that it returned", (codec) => {
    const results = sampleEnvelopes().map((envelope) => {
      const bytes = codec.encode(envelope);
      return { bytes, copy: bytes.slice() };
    });
    for (let round = 0; round < 50; round += 1) {
      sampleEnvelopes().forEach((one) => codec.encode(one));
    }
    for (const { bytes, copy } of results) assertEqual(bytes, copy, "bytes returned earlier");
  });

  law("encodes the same list of entries correctly for every peer", (codec) => {
    const envelope = withData(64);
    for (const to of ["n2", "n3", "n4"]) {
      assertRoundTrip(codec, { ...envelope, message: { ...envelope.message, to } });
    }
  });

  law("is not changed by a caller that overwrites the bytes it got", (codec) => {
    const envelope = withData(40);
    codec.encode(envelope).fill(0xff);
    assertRoundTrip(codec, envelope);
    assertEqual(envelope, withData(40), "the envelope that was encoded");
  });

  law("leaves the input of decode as it was, and reads it the same way twice", (codec) => {
    const bytes = codec.encode(withData(40));
    const copy = bytes.slice();
    assertEqual(codec.decode(bytes), codec.decode(bytes), "the second decoding");
    assertEqual(bytes, copy, "the input");
  });

  law("reads bytes that are a part of a larger buffer", (codec) => {
    const bytes = codec.encode(withData(40));
    const larger = new Uint8Array(bytes.length + 20).fill(0x5b);
    larger.set(bytes, 7);
    assertEqual(
      codec.decode(larger.subarray(7, 7 + bytes.length)),
      withData(40),
      "the message inside a larger buffer",
    );
  });

  law("returns the bytes of entries as plain Uint8Array", (codec) => {
    const { message } = codec.decode(codec.encode(withData(40)));
    assertThat(message.type === "appendRequest", "the message is an append request");
    assertThat(
      message.entries[0]?.data.constructor === Uint8Array,
      "entry data is a Uint8Array and not a subclass",
    );
  });
}

function declareRejections({ law, options }: Suite<CodecConformance, Codec>, seeds: Seeds): void {
  /** Declares a test that runs `check` on the encoding of every sample. */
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

  law("rejects messages over its limit, in both directions", (codec) => {
    const limited = options.makeLimited(4096);
    assertRoundTrip(limited, withData(1024));
    assertThrows(
      () => limited.encode(withData(4096)),
      "QUORATE_TOO_LARGE",
      "encoding over the limit",
    );
    assertRejected(limited, codec.encode(withData(4096)), "decoding over the limit");
  });
}

function assertRejected(codec: Codec, bytes: Uint8Array, what: string): void {
  assertThrows(() => codec.decode(bytes), "QUORATE_DECODE_FAILED", what);
}

function withData(dataBytes: number): Envelope {
  return { clusterName: "c-1", incarnation: "i-1", message: appendRequest(dataBytes) };
}
