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

  law("rejects messages over its limit, in both directions", (codec) => {
    const limited = options.makeLimited(4096);
    // Use random data so that the message exceeds the limit even if the codec compresses it.
    const large = mapBytes(withData(0), () => new SeededRandom(seeds.seed).bytes(4096));
    assertRoundTrip(limited, withData(128));
    assertThrows(() => limited.encode(large), "QUORATE_TOO_LARGE", "encoding over the limit");
    const bytes = codec.encode(large);
    assertThrows(() => limited.decode(bytes), DECODE_FAILED, "decoding over the limit");
  });

  law("rejects a message that expands far beyond its limit", (codec) => {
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
    const what = "decoding compressed data of 64 times the limit";
    assertThrows(() => options.makeLimited(limitBytes).decode(bytes), DECODE_FAILED, what);
  });

  law("carries the largest messages of a node with the default limits", (codec) => {
    const capacity = capacityOf(codec, 8 * 2 ** 20);
    const content = new SeededRandom(seeds.seed).bytes(capacity.dataBytes);
    for (const [what, message] of fullMessages(capacity, content)) {
      try {
        assertRoundTrip(codec, envelopeOf(message));
      } catch (cause) {
        throw new Error(`The codec fails for ${what}: ${messageOf(cause)}`, { cause });
      }
    }
  });

  lawOf("size")("encodes no message larger than a node has measured", (codec) => {
    const limitBytes = 60_000;
    const capacity = capacityOf(codec, limitBytes);
    for (const [name, content] of contents(capacity.dataBytes, seeds.seed)) {
      for (const [what, message] of fullMessages(capacity, content)) {
        const sizeBytes = codec.encode(envelopeOf(message)).length;
        assertThat(
          sizeBytes <= limitBytes,
          `${what} fits into ${limitBytes} bytes, but with ${name} it has ${sizeBytes}`,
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
    ["bytes of 255", repeated(255)],
    ["quotes and backslashes", repeated(0x22, 0x5c)],
    ["short runs", repeated(1, 2, 2)],
    ["UTF-8 of two bytes", repeated(0xc2, 0x80)],
  ]);
}
