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
    assertThat(codec.name.length > 0, "the codec's name is not empty");
    assertThat(
      Number.isSafeInteger(codec.version) && codec.version >= 1,
      "the version is a whole number from 1 on",
    );
    for (const other of [options.makeCodec(), options.makeLimited(4096)]) {
      assertEqual(other.name, codec.name, "the name of another instance");
      assertEqual(other.version, codec.version, "the version of another instance");
    }
  });

  const law = lawOf("roundTrip");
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

  law("carries long ids, and ids that look like numbers or syntax", (codec) => {
    for (const envelope of oddIds.flatMap(envelopesWithId)) assertRoundTrip(codec, envelope);
  });

  law("carries every byte, and bytes that look like text", (codec) => {
    const texts = ['{"a":1}', "\uFEFFa", " a\r\n", "null"];
    const contents = texts.map((text) => new TextEncoder().encode(text));
    for (const content of [Uint8Array.from(range(0, 255)), ...contents]) {
      for (const envelope of envelopesWithId("n1")) {
        const filled = mapBytes(envelope, (bytes) => (bytes.length === 0 ? bytes : content));
        assertRoundTrip(codec, filled);
      }
    }
  });

  law("encodes fields in any order, and takes an undefined field for an absent one", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      const fields = Object.entries({ ...envelope.message, stamp: undefined }).toReversed();
      // The cast is safe because only the order of the fields has changed.
      assertRoundTrip(codec, { ...envelope, message: Object.fromEntries(fields) } as Envelope);
    }
  });

  law("encodes the same list of entries correctly for every peer", (codec) => {
    const envelope = withData(64);
    for (const to of ["n2", "n3", "n4"]) {
      assertRoundTrip(codec, { ...envelope, message: { ...envelope.message, to } });
    }
  });

  law("encodes the entry that replaces another at the same index", (codec) => {
    for (const byte of [1, 2]) {
      const envelope = mapBytes(withData(64), (bytes) => bytes.fill(byte));
      assertRoundTrip(codec, envelope);
    }
  });
}
