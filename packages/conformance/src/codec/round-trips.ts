// Tests that every value in a message survives encoding and decoding.

import type { Envelope } from "@quorate/contracts";
import { findMalformed } from "@quorate/contracts/internal";
import { assertEqual, assertThat, forEachSeed, range } from "../harness.ts";
import { assertRoundTrip } from "./fuzz.ts";
import {
  envelopesWithId,
  mapBytes,
  randomEnvelope,
  sampleEnvelopes,
  withData,
} from "./sample-envelopes.ts";
import type { CodecSuite } from "./session.ts";

/**
 * Valid IDs that a format might mistake for another type or for its own syntax, or might reject as
 * too long.
 */
const oddIds = [
  "0",
  "007",
  "true",
  "null",
  "__proto__",
  "2027-01-01T00:00:00.000Z",
  "AAAA",
  "e\u0301",
  " a ",
  'a"\\b',
  "a,b:c|d;e=f",
  "a\nb\tc\0",
  "{}[]<&>%20",
  "n".repeat(256),
  "节".repeat(256),
];

export function declareRoundTrips({ lawOf, options, seeds }: CodecSuite): void {
  lawOf("identity")("has a name and a version of at least 1", (codec) => {
    assertThat(codec.name.length > 0, "the codec's `name` isn't empty");
    assertThat(
      Number.isSafeInteger(codec.version) && codec.version >= 1,
      "the codec's `version` is a positive integer",
    );
    for (const other of [options.makeCodec(), options.makeLimited(4096)]) {
      assertEqual(other.name, codec.name, "another instance's `name`");
      assertEqual(other.version, codec.version, "another instance's `version`");
    }
  });

  const law = lawOf("roundTrip");
  law("round-trips every message type", (codec) => {
    for (const envelope of sampleEnvelopes()) assertRoundTrip(codec, envelope);
  });

  law("round-trips random messages", async (codec) => {
    await forEachSeed(seeds, (random) => assertRoundTrip(codec, randomEnvelope(random)));
  });

  law("the suite's sample messages are well-formed", () => {
    for (const envelope of sampleEnvelopes()) {
      assertEqual(findMalformed(envelope), undefined, envelope.message.type);
    }
  });

  law("round-trips long IDs and IDs that look like numbers or syntax", (codec) => {
    for (const envelope of oddIds.flatMap(envelopesWithId)) assertRoundTrip(codec, envelope);
  });

  law("round-trips every byte value, and binary data that looks like text", (codec) => {
    const texts = ['{"a":1}', "\uFEFFa", " a\r\n", "null"];
    const contents = texts.map((text) => new TextEncoder().encode(text));
    for (const content of [Uint8Array.from(range(0, 255)), ...contents]) {
      for (const envelope of envelopesWithId("n1")) {
        const filled = mapBytes(envelope, (bytes) => (bytes.length === 0 ? bytes : content));
        assertRoundTrip(codec, filled);
      }
    }
  });

  law("accepts fields in any order and treats undefined fields as absent", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      const fields = Object.entries({ ...envelope.message, stamp: undefined }).toReversed();
      // The cast is safe because only the order of the fields has changed.
      assertRoundTrip(codec, { ...envelope, message: Object.fromEntries(fields) } as Envelope);
    }
  });

  law("encodes the same entries correctly for several different peers", (codec) => {
    const envelope = withData(64);
    for (const to of ["n2", "n3", "n4"]) {
      assertRoundTrip(codec, { ...envelope, message: { ...envelope.message, to } });
    }
  });

  law("doesn't reuse a stale encoding when an entry is replaced at the same index", (codec) => {
    for (const byte of [1, 2]) {
      const envelope = mapBytes(withData(64), (bytes) => bytes.fill(byte));
      assertRoundTrip(codec, envelope);
    }
  });
}
