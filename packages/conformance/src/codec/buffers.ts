// Tests how a codec handles buffers. Encoded messages sit in transport queues and decoded entries
// stay in the log, so their memory must not be reused. Codecs must also accept views, because
// sockets and storage adapters pass in slices of their own buffers.

import type { Envelope } from "@quorate/contracts";
import { assertEqual, assertThat, range, SeededRandom } from "../harness.ts";
import { asBuffer } from "../node-buffer.ts";
import { assertRoundTrip } from "./fuzz.ts";
import { mapBytes, sampleEnvelopes, withData } from "./sample-envelopes.ts";
import { type CodecSuite, copyOf } from "./session.ts";

export function declareBuffers(suite: CodecSuite): void {
  declareOwnership(suite);
  declareViews(suite);
}

function declareOwnership({ lawOf, options, seeds }: CodecSuite): void {
  const law = lawOf("ownership");

  law("doesn't overwrite bytes that it has already returned", (codec) => {
    const results = sampleEnvelopes().map((envelope) => {
      const bytes = codec.encode(envelope);
      return { bytes, copy: copyOf(bytes) };
    });
    for (const envelope of laterTraffic(seeds.seed)) codec.encode(envelope);
    for (const { bytes, copy } of results) assertEqual(bytes, copy, "previously encoded bytes");
  });

  law("doesn't modify envelopes that it has already decoded", (codec) => {
    const sender = options.makeCodec();
    const receive = (envelope: Envelope) => codec.decode(copyOf(sender.encode(envelope)));
    const results = sampleEnvelopes().map(receive);
    const copies = results.map((envelope) => mapBytes(envelope, copyOf));
    for (const envelope of laterTraffic(seeds.seed)) receive(envelope);
    assertEqual(results, copies, "previously decoded envelopes");
    assertEqual(results, sampleEnvelopes(), "previously decoded envelopes");
  });

  law("isn't affected if the caller overwrites the encoded bytes", (codec) => {
    const envelope = withData(40);
    codec.encode(envelope).fill(0xff);
    assertRoundTrip(codec, envelope);
    assertEqual(envelope, withData(40), "the envelope passed to `encode`");
  });

  law("encode() doesn't modify its input", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      // Pass the codec a copy, because the sample envelopes share their byte arrays.
      const input = mapBytes(envelope, copyOf);
      codec.encode(input);
      assertEqual(input, envelope, "the envelope passed to `encode`");
    }
  });

  law(
    "decode() doesn't modify its input, and returns the same result when called again",
    (codec) => {
      const bytes = codec.encode(withData(40));
      const copy = copyOf(bytes);
      const first = codec.decode(bytes);
      assertEqual(bytes, copy, "the bytes passed to `decode`");
      assertEqual(codec.decode(bytes), first, "the result of the second `decode`");
    },
  );
}

function declareViews({ lawOf }: CodecSuite): void {
  const law = lawOf("views");

  law("decodes a view into a larger buffer", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      const bytes = codec.encode(envelope);
      for (const offset of range(0, 8)) {
        assertEqual(
          codec.decode(viewOf(bytes, offset)),
          envelope,
          `the envelope decoded at offset ${offset}`,
        );
      }
    }
  });

  law("decodes successive messages from a reused buffer", (codec) => {
    const envelopes = [1, 2].map((byte) => mapBytes(withData(40), (data) => data.fill(byte)));
    const buffer = new Uint8Array(65_536);
    // Reuse the same view for messages of equal length, to catch codecs that cache by object
    // identity.
    const views = new Map<number, Uint8Array>();
    for (const envelope of [...envelopes, ...sampleEnvelopes()]) {
      const bytes = codec.encode(envelope);
      const view = views.get(bytes.length) ?? buffer.subarray(0, bytes.length);
      views.set(bytes.length, view);
      view.set(bytes);
      assertEqual(codec.decode(view), envelope, "the envelope decoded from a reused buffer");
    }
  });

  law("encodes data held in a Buffer or in a view into a larger buffer", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      for (const convert of [(data: Uint8Array) => viewOf(data, 3), asBuffer]) {
        const bytes = codec.encode(mapBytes(envelope, convert));
        assertEqual(codec.decode(bytes), envelope, envelope.message.type);
      }
    }
  });

  law("decodes entry data as a plain Uint8Array", (codec) => {
    for (const envelope of sampleEnvelopes()) {
      const bytes = codec.encode(envelope);
      for (const input of [copyOf(bytes), asBuffer(bytes)]) {
        mapBytes(codec.decode(input), assertPlain);
      }
    }
  });
}

/**
 * Yields 9 MiB of small and large messages, which is enough to wrap a ring buffer sized for the
 * default `maxBytes`.
 */
function* laterTraffic(seed: number): Generator<Envelope> {
  const samples = sampleEnvelopes();
  const data = new SeededRandom(seed).bytes(2 ** 18);
  const large = mapBytes(withData(0), () => data);
  for (let round = 0; round < 36; round += 1) yield* [...samples, large];
}

function viewOf(bytes: Uint8Array, offset: number): Uint8Array {
  const larger = new Uint8Array(bytes.length + 20).fill(0x5b);
  larger.set(bytes, offset);
  return larger.subarray(offset, offset + bytes.length);
}

/**
 * Rejects subclasses such as `Buffer`, whose `slice` method doesn't copy. That difference could
 * make a follower apply an entry differently from the leader.
 */
function assertPlain(data: Uint8Array): Uint8Array {
  assertThat(
    data.constructor === Uint8Array,
    "decoded data is a plain `Uint8Array`, not a subclass such as `Buffer`",
  );
  return data;
}
