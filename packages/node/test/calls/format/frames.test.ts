// The frames of a snapshot restore its chunks from buffers of any size.
import { expect, test } from "vitest";
import { framed, FrameReader } from "../../../src/calls/format/frames.ts";
import { streamOf } from "../../support/batch-parts.ts";

const MAX_CHUNK_BYTES = 256 * 1024 * 1024;
const twoSections = [3, 0, 0, 0, 2, 10, 11, 3, 0, 0, 0, 0, 4, 0, 0, 0, 1, 12];

function readerOf(...buffers: readonly (readonly number[])[]): FrameReader {
  return new FrameReader(streamOf(buffers.map((buffer) => Uint8Array.from(buffer))));
}

function headerOf(length: number): readonly number[] {
  const header = Uint8Array.of(3, 0, 0, 0, 0);
  new DataView(header.buffer).setUint32(1, length);
  return [...header];
}

async function chunksOf(reader: FrameReader, section: number): Promise<number[][]> {
  const chunks: number[][] = [];
  for await (const chunk of reader.chunks(section)) chunks.push([...chunk]);
  return chunks;
}

test("each chunk follows its section and its length", () => {
  const buffers = [
    ...framed(3, [Uint8Array.of(10, 11), new Uint8Array(0)]),
    ...framed(4, [Uint8Array.of(12)]),
  ];
  expect(buffers.flatMap((buffer) => [...buffer])).toEqual(twoSections);
});

test.each([
  ["one buffer", [twoSections]],
  ["single bytes", twoSections.map((byte) => [byte])],
  ["buffers that end within a chunk", [twoSections.slice(0, 6), twoSections.slice(6)]],
  ["empty buffers too", [[], [], twoSections, [], []]],
])("the chunks are read section by section from %s", async (_, buffers) => {
  const reader = readerOf(...buffers);
  expect(await chunksOf(reader, 2)).toEqual([]);
  expect(await chunksOf(reader, 3)).toEqual([[10, 11], []]);
  expect(await reader.nextSection()).toBe(4);
  expect(await chunksOf(reader, 4)).toEqual([[12]]);
  expect(await reader.nextSection()).toBeUndefined();
});

test.each([
  ["a short header", [3, 0, 0, 0], "middle of a chunk"],
  ["a short chunk", [...headerOf(2), 10], "middle of a chunk"],
  ["a length at the limit and no chunk", headerOf(MAX_CHUNK_BYTES), "middle of a chunk"],
  ["a length above the limit", headerOf(MAX_CHUNK_BYTES + 1), "length of 268435457 bytes"],
])("a snapshot with %s is corrupt", async (_, bytes, problem) => {
  await expect(chunksOf(readerOf(bytes), 3)).rejects.toMatchObject({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: expect.stringContaining(problem),
    hint: expect.stringMatching(/If a majority .* aside.* Otherwise .*restore/),
  });
});

test.each([
  ["ABCDE", true],
  ["CDEAB", false],
  ["", false],
])("the bytes %j start with AB: %s", async (text, expected) => {
  const reader = readerOf([...new TextEncoder().encode(text)]);
  expect(await reader.startsWith("AB")).toBe(expected);
});

test("closing the reader ends its source", async () => {
  const source = streamOf([Uint8Array.of(1)]);
  await new FrameReader(source).close();
  expect(await source.next()).toEqual({ done: true, value: undefined });
});

test("a source needs no method to end it", async () => {
  const source = streamOf([]);
  const reader = new FrameReader({ [Symbol.asyncIterator]: () => ({ next: () => source.next() }) });
  await expect(reader.close()).resolves.toBeUndefined();
});
