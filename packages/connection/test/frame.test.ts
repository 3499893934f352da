// Frames are validated, and are read correctly however the stream is split into chunks.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type FrameLimits, encodeFrame, FrameReader, type FrameType } from "@quorate/connection";

type Frame = { readonly type: FrameType; readonly payload: Uint8Array };

const limits: FrameLimits = { message: 100_000, ping: 0 };

function read(chunks: readonly Uint8Array[]): readonly Frame[] {
  const frames: Frame[] = [];
  const reader = new FrameReader(limits, (type, payload) => frames.push({ type, payload }));
  for (const chunk of chunks) reader.push(Buffer.from(chunk));
  return frames;
}

describe("a frame", () => {
  const payload = Uint8Array.of(1, 2, 3, 4, 5);
  const bytes = encodeFrame("message", payload);

  test("has the recorded bytes", () => {
    expect(Buffer.from(bytes).toString("hex")).toBe(
      "515246540104000000000005470b99f42f849e0d0102030405",
    );
  });

  test("is read when cut at any byte", () => {
    for (let cut = 0; cut <= bytes.length; cut += 1) {
      expect(read([bytes.subarray(0, cut), bytes.subarray(cut)])).toEqual([
        { type: "message", payload },
      ]);
    }
  });

  test("is not handed out before its last byte", () => {
    for (let cut = 0; cut < bytes.length; cut += 1) {
      expect(read([bytes.subarray(0, cut)])).toEqual([]);
    }
  });

  test("hands its payload over: later frames do not write to it", () => {
    const frames: Frame[] = [];
    const reader = new FrameReader(limits, (type, sent) => frames.push({ type, payload: sent }));
    for (let round = 0; round < 3; round += 1) {
      const bytesOfRound = encodeFrame("message", new Uint8Array(50).fill(round));
      reader.push(Buffer.from(bytesOfRound.subarray(0, 30)));
      reader.push(Buffer.from(bytesOfRound.subarray(30)));
    }
    expect(frames.map((frame) => frame.payload[49])).toEqual([0, 1, 2]);
  });

  test("is rejected if any of its bits is flipped", () => {
    for (let bit = 0; bit < bytes.length * 8; bit += 1) {
      const flipped = Uint8Array.from(bytes, (byte, index) =>
        index === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte,
      );
      expect(() => read([flipped]), `bit ${bit}`).toThrow(/Invalid frame/);
    }
  });
});

describe("a header", () => {
  function header(changes: {
    readonly offset: number;
    readonly bytes: readonly number[];
  }): Uint8Array {
    const frame = encodeFrame("message", new Uint8Array(8));
    frame.set(changes.bytes, changes.offset);
    return frame.subarray(0, 20);
  }

  /** Returns a changed header with a matching checksum, as an attacker would write it. */
  async function forged(changes: {
    readonly offset: number;
    readonly bytes: readonly number[];
  }): Promise<Uint8Array> {
    const { crc32 } = await import("node:zlib");
    const bytes = Buffer.from(header(changes));
    bytes.writeUInt32BE(crc32(bytes.subarray(0, 16)), 16);
    return bytes;
  }

  test.each([
    ["a wrong magic", { offset: 0, bytes: [0x47, 0x45, 0x54] }, /"QRFT"/],
    ["another version", { offset: 4, bytes: [2] }, /version 2 .*expected 1/],
    ["a wrong checksum", { offset: 16, bytes: [0, 0, 0, 0] }, /header checksum/],
  ])("with %s is rejected", (_what, changes, message) => {
    expect(() => read([header(changes)])).toThrow(message);
  });

  test.each([
    ["an unknown type", { offset: 5, bytes: [99] }, /unexpected frame type 99\b/],
    ["a type that is not expected now", { offset: 5, bytes: [1] }, /unexpected frame type 1\b/],
    ["reserved bytes", { offset: 6, bytes: [1] }, /reserved/],
    [
      "a payload over the limit",
      { offset: 8, bytes: [0, 1, 0x86, 0xa1] },
      /100001 bytes.* 100000\b/,
    ],
    ["a payload of 2^31 bytes", { offset: 8, bytes: [0x80, 0, 0, 0] }, /declares 2147483648 bytes/],
    [
      "a payload of 2^32 - 1 bytes",
      { offset: 8, bytes: [0xff, 0xff, 0xff, 0xff] },
      /declares 4294967295 bytes/,
    ],
  ])("with %s and a checksum that fits is rejected", async (_what, changes, message) => {
    const bytes = await forged(changes);
    expect(() => read([bytes])).toThrow(message);
  });

  test("that declares the most that is allowed allocates only for what has arrived", async () => {
    const bytes = await forged({ offset: 8, bytes: [0, 1, 0x86, 0xa0] });
    const readers = Array.from({ length: 100 }, () => new FrameReader(limits, () => {}));
    const before = process.memoryUsage().arrayBuffers;
    for (const reader of readers) {
      reader.push(Buffer.from(bytes));
      reader.push(Buffer.of(1));
    }
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1024 * 1024);
  });
});

describe("a stream", () => {
  test("gives the same frames however it is cut", async () => {
    const payloads = fc.array(fc.uint8Array({ maxLength: 3000 }), { maxLength: 8 });
    const cuts = fc.array(fc.nat(20_000), { maxLength: 30 });
    await fc.assert(
      fc.property(payloads, cuts, (sent, positions) => {
        const stream = Buffer.concat(sent.map((payload) => encodeFrame("message", payload)));
        const edges = [
          0,
          ...positions.map((at) => at % (stream.length + 1)).toSorted((a, b) => a - b),
          stream.length,
        ];
        const chunks = edges.slice(1).map((end, index) => stream.subarray(edges[index], end));
        expect(read(chunks).map((frame) => frame.payload)).toEqual(sent);
      }),
      { numRuns: 300 },
    );
  });
});

test("large frames arrive intact from any mixture of large and small chunks", () => {
  const payload = Uint8Array.from({ length: 200_000 }, (_, at) => at % 251);
  const stream = Buffer.concat([encodeFrame("message", payload), encodeFrame("message", payload)]);
  const differences: number[] = [];
  const reader = new FrameReader({ message: payload.length }, (_type, got) =>
    differences.push(Buffer.compare(got, payload)),
  );
  const ends = [7, 65_000, 65_001, 110_000, 150_000, 260_000, 330_000, 330_100, stream.length];
  ends.forEach((end, at) => reader.push(stream.subarray(ends[at - 1], end)));
  expect(differences).toEqual([0, 0]);
});

describe("a reader that consumes its chunks", () => {
  function consume(chunks: readonly Uint8Array[]): readonly Uint8Array[] {
    const payloads: Uint8Array[] = [];
    const reader = new FrameReader(limits, (_type, payload) => payloads.push(payload));
    for (const chunk of chunks) reader.consume(chunk);
    return payloads;
  }

  test("frees the chunks that it has copied", () => {
    const bytes = encodeFrame("message", new Uint8Array(90_000));
    const chunks = [0, 40_000, 80_000].map((at) => new Uint8Array(bytes.subarray(at, at + 40_000)));
    expect(consume(chunks).map(({ length }) => length)).toEqual([90_000]);
    expect(chunks.map(({ length }) => length)).toEqual([0, 0, 0]);
  });

  test("never frees a payload, however the stream is split", async () => {
    const sizes = fc.array(fc.constantFrom(1, 19, 3000, 33_000, 70_000), { minLength: 1 });
    const property = fc.property(sizes, sizes, (payloadSizes, chunkSizes) => {
      const payloads = payloadSizes.map((size, position) => Buffer.alloc(size, position + 1));
      let rest = Buffer.concat(payloads.map((payload) => encodeFrame("message", payload)));
      const chunks = [...chunkSizes, Infinity].map((size) => {
        const chunk = new Uint8Array(rest.subarray(0, size));
        rest = rest.subarray(chunk.length);
        return chunk;
      });
      const isIntact = consume(chunks).map((got, position) => payloads[position]?.equals(got));
      expect(isIntact).toEqual(payloads.map(() => true));
    });
    await fc.assert(property);
  });
});
