// Tests how a codec handles large messages. If a node can build a message that it can't send, all
// writes to the cluster will stall.

import { type Codec, messageOf } from "@quorate/contracts";
import { measureCapacity } from "@quorate/contracts/internal";
import { defaultLimits } from "@quorate/core/internal";
import { assertThat, assertThrows, SeededRandom } from "../harness.ts";
import { fullMessages } from "./full-messages.ts";
import { assertRoundTrip } from "./fuzz.ts";
import { envelopeOf, mapBytes, withData } from "./sample-envelopes.ts";
import type { CodecSuite } from "./session.ts";

const DECODE_FAILED = "QUORATE_DECODE_FAILED";

export function declareSizes({ lawOf, options, seeds }: CodecSuite): void {
  const law = lawOf("limit");

  law("rejects oversized messages when encoding and decoding", (codec) => {
    const limited = options.makeLimited(4096);
    // Use random data so that the message exceeds the limit even if the codec compresses it.
    const large = mapBytes(withData(0), () => new SeededRandom(seeds.seed).bytes(4096));
    assertRoundTrip(limited, withData(128));
    assertThrows(() => limited.encode(large), "QUORATE_TOO_LARGE", "encoding an oversized message");
    const bytes = codec.encode(large);
    assertThrows(() => limited.decode(bytes), DECODE_FAILED, "decoding an oversized message");
  });

  law("rejects a message that decompresses to far more than its limit", (codec) => {
    const zeros = (length: number) => mapBytes(withData(0), () => new Uint8Array(length));
    const limitBytes = 2 ** 19;
    const isCompressed = codec.encode(zeros(limitBytes)).length < limitBytes / 64;
    if (!isCompressed) return;
    let bytes: Uint8Array;
    try {
      bytes = codec.encode(zeros(64 * limitBytes));
    } catch {
      // The codec limits the uncompressed size when encoding, so there's no way to build a message
      // to test `decode` with.
      return;
    }
    const what = "decoding data that decompresses to 64 times the limit";
    assertThrows(() => options.makeLimited(limitBytes).decode(bytes), DECODE_FAILED, what);
  });

  law("round-trips the largest messages a node can send with the default limits", (codec) => {
    const capacity = capacityOf(codec, 8 * 2 ** 20);
    const content = new SeededRandom(seeds.seed).bytes(capacity.dataBytes);
    for (const [what, message] of fullMessages(capacity, content)) {
      try {
        assertRoundTrip(codec, envelopeOf(message));
      } catch (cause) {
        throw new Error(`The codec failed to round-trip ${what}: ${messageOf(cause)}`, { cause });
      }
    }
  });

  lawOf("size")("never exceeds the message sizes that a node measures at startup", (codec) => {
    const limitBytes = 60_000;
    const capacity = capacityOf(codec, limitBytes);
    for (const [name, content] of contents(capacity.dataBytes, seeds.seed)) {
      for (const [what, message] of fullMessages(capacity, content)) {
        const sizeBytes = codec.encode(envelopeOf(message)).length;
        assertThat(
          sizeBytes <= limitBytes,
          `${what} fits in ${limitBytes} bytes, but it took ${sizeBytes} bytes when filled ` +
            `with ${name}`,
        );
      }
    }
  });
}

function capacityOf(codec: Codec, maxMessageBytes: number): ReturnType<typeof measureCapacity> {
  return measureCapacity({ codec, maxMessageBytes }, defaultLimits.maxCommandBytes);
}

/** Returns worst-case payloads for escaping, run-length encoding and compression. */
function contents(length: number, seed: number): Map<string, Uint8Array> {
  const random = new SeededRandom(seed).bytes(length);
  const repeated = (...pattern: number[]) =>
    random.map((_, position) => pattern[position % pattern.length] ?? 0);
  return new Map([
    ["random bytes", random],
    ["random ASCII", random.map((byte) => byte % 128)],
    ["random control characters", random.map((byte) => byte % 32)],
    ["zeros", repeated(0)],
    ["0xff bytes", repeated(255)],
    ["quotes and backslashes", repeated(0x22, 0x5c)],
    ["short runs of repeated bytes", repeated(1, 2, 2)],
    ["two-byte UTF-8 sequences", repeated(0xc2, 0x80)],
  ]);
}
